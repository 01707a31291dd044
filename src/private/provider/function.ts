/** A provider's function and its destinations. */
import { Duration, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { Construct, IConstruct } from 'constructs';
import { checkEnvironmentSize } from './checks';
import { misuse } from '../checks';
import { isTraced } from './role';
import { ResourceProviderProps } from '../../resource-provider-props';
import { DELIVERY_RETURN, DELIVERY_VARIABLE } from '../../wire';

const DEFAULT_DESCRIPTION = 'Handles custom resources (cdk-custom-resource-kit)';

/** In MB. With 256 instead of 128, a handler that loads an SDK client starts in half the time. */
const DEFAULT_MEMORY_SIZE = 256;

/** Parts of the function that are no props. */
export interface FunctionParts {
  readonly role: iam.IRole;
  readonly logGroup: logs.ILogGroup;
  readonly timeout: Duration;
}

/** The function that runs the handler. */
export function providerFunction(
  scope: Construct,
  props: ResourceProviderProps,
  parts: FunctionParts,
): lambda.Function {
  const handler = props.handler._bind(scope, {
    runtime: props.runtime,
    hasLayers: (props.layers ?? []).length > 0,
    isPolled: props.totalTimeout !== undefined,
  });
  const handlerFunction = new lambda.Function(scope, 'Function', {
    ...props.functionOptions,
    ...handler,
    ...parts,
    functionName: props.functionName,
    description: props.description ?? DEFAULT_DESCRIPTION,
    memorySize: props.memorySize ?? DEFAULT_MEMORY_SIZE,
    ephemeralStorageSize: props.ephemeralStorageSize,
    architecture: props.architecture,
    // The responder delivers the answers of a function in a VPC, because the VPC may have no route to Amazon
    // S3.
    environment: { ...props.environment, ...(props.vpc && { [DELIVERY_VARIABLE]: DELIVERY_RETURN }) },
    environmentEncryption: props.environmentEncryption,
    vpc: props.vpc,
    vpcSubnets: props.vpcSubnets,
    securityGroups: props.securityGroups,
    allowAllOutbound: props.allowAllOutbound,
    reservedConcurrentExecutions: props.reservedConcurrentExecutions,
    layers: props.layers,
    ...logLevel(props),
  });
  checkEnvironmentSize(handlerFunction);
  if (isTraced(props)) trace(handlerFunction, props.tracing);
  return handlerFunction;
}

/**
 * Lets CloudFormation make the policies before the function, because Lambda checks that its role may reach
 * the VPC and the destination.
 *
 * Security groups wait for the policies, too, so that CloudFormation deletes the groups first. A group can
 * only be deleted when Lambda has deleted the function's network interfaces. Lambda does so some minutes
 * after the function has left the VPC, and needs the policies for it:
 * https://github.com/aws/aws-cdk/issues/34400
 */
export function waitForPolicies(
  handlerFunction: lambda.Function,
  policies: iam.Policy[],
  { securityGroups = [] }: ResourceProviderProps,
): void {
  const own = securityGroups.filter((group) => Stack.of(group) === Stack.of(handlerFunction));
  for (const dependent of [handlerFunction, ...own]) dependent.node.addDependency(...policies);
}

/** Sets the log format to JSON as well, because Lambda filters lines by level in no other one. */
function logLevel(props: ResourceProviderProps): Pick<lambda.FunctionProps, 'applicationLogLevelV2' | 'loggingFormat'> {
  if (props.applicationLogLevel === undefined) return {};
  return { applicationLogLevelV2: props.applicationLogLevel, loggingFormat: lambda.LoggingFormat.JSON };
}

/**
 * Turns tracing on. The prop of aws-cdk-lib would also add a policy, for a right that the role has already.
 */
function trace(handlerFunction: lambda.Function, mode: lambda.Tracing | undefined): void {
  const resource = handlerFunction.node.defaultChild;
  if (resource instanceof lambda.CfnFunction) resource.tracingConfig = { mode };
}

/** Id of the construct in which aws-cdk-lib keeps the asynchronous settings of a function. */
export const SETTINGS_ID = 'EventInvokeConfig';

/**
 * Has Lambda send the record of every invocation to the responder, and never call the function twice.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html
 */
export function configureDestinations(
  handlerFunction: lambda.IFunction,
  responder: lambda.IFunction,
  maxEventAge: Duration,
): IConstruct {
  // The destinations of aws-cdk-lib would add a policy for a right that the role has already.
  const destination: lambda.IDestination = { bind: () => ({ destination: responder.functionArn }) };
  handlerFunction.configureAsyncInvoke({ onSuccess: destination, onFailure: destination, retryAttempts: 0 });
  // Older versions of aws-cdk-lib refuse a token as `maxEventAge`. The resource accepts it.
  const settings = handlerFunction.node.findChild(SETTINGS_ID);
  const resource = settings.node.defaultChild;
  if (resource instanceof lambda.CfnEventInvokeConfig) {
    resource.maximumEventAgeInSeconds = maxEventAge.toSeconds();
  }
  return settings;
}

/** The hash of the function's code in the template. */
export function codeHashOf(handlerFunction: lambda.Function): string {
  const asset = handlerFunction.node.tryFindChild('Code');
  if (asset instanceof Asset) return asset.assetHash;
  throw misuse(
    handlerFunction,
    'code must be an asset, got something else; use ProviderHandler.fromEntry or fromAsset',
  );
}
