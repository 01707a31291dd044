/** The provider whose function sends the calls. */
import * as path from 'path';
import { Duration } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { serveRemainingResources, SINGLETON_LOGICAL_ID, takeOverRole } from './migration';
import { ProviderHandler } from '../../packaging/provider-handler';
import { setRequestSizeLimit } from '../../private/request-size';
import { setMarkRule } from '../../private/secret-marks';
import { ResourceProvider } from '../../provider/resource-provider';
import { SharedFunctionProps } from '../../provider/shared-functions';
import { getSharedProvider } from '../../provider/shared-provider';
import { LONGEST_WAIT } from '../../provider/times';
import { KEPT_OUTPUT_TYPE } from '../../wire/aws-call';
import { AwsCallProps } from '../aws-call-props';

/** Where `projen bundle` puts the handler's code: next to lib/ (published) and src/ (tests). */
const CODE_FOLDER = path.join(__dirname, '..', '..', '..', 'assets', 'aws-call');

export interface AwsCallProviderProps
  extends SharedFunctionProps,
    Pick<AwsCallProps, 'migratedFromAwsCustomResource' | 'serviceTokenLogicalId'> {
  /** Whether a request of this resource can outlast one invocation, and so needs the stack's state machine. */
  readonly waits: boolean;
}

/** Returns the provider for a resource, and creates it for the first one. */
export function getAwsCallProvider(scope: Construct, props: AwsCallProviderProps): ResourceProvider {
  const { migratedFromAwsCustomResource: isMigrated } = props;
  const { serviceTokenLogicalId = isMigrated ? SINGLETON_LOGICAL_ID : undefined } = props;
  const provider = getSharedProvider(
    scope,
    {
      // Migrated resources have their own function, because the stack's other AwsCalls may be deployed already.
      name: isMigrated ? 'MigratedAwsCall' : 'AwsCall',
      handler: ProviderHandler.fromAsset(CODE_FOLDER, 'index.handler'),
      description: 'Sends the calls of AwsCall resources (cdk-custom-resource-kit)',
      timeout: Duration.minutes(15),
      serviceTimeout: LONGEST_WAIT,
      // Loading a client is bound by the processor, which grows with memory.
      memorySize: 512,
    },
    { ...props, serviceTokenLogicalId },
  );

  if (props.waits) provider._enablePolling({ totalTimeout: LONGEST_WAIT });
  // The limit does not depend on `waits`, so that one resource that starts to wait cannot put another over it.
  setRequestSizeLimit(provider, { isPolled: true });
  // Without `onRead`, an Update can return secret outputs only by repeating the call.
  setMarkRule(provider, ({ resourceType, properties }) => resourceType !== KEPT_OUTPUT_TYPE && !properties?.noEcho);

  if (isMigrated) takeOverRole(provider);
  if (serviceTokenLogicalId === SINGLETON_LOGICAL_ID) serveRemainingResources(provider);
  return provider;
}
