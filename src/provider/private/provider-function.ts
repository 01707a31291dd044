/** A provider's function and its destinations. */
import { Duration } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { Construct, IConstruct } from 'constructs';
import { misuse, spellNames } from '../../private/checks';
import { SETTINGS_ID } from '../../private/template-graph';
import { DELIVERY_RETURN, DELIVERY_VARIABLE } from '../../wire';
import { applyFunctionBlueprint, OUTSIDE_VPC } from '../function/blueprints';
import { createHandlerFunction } from '../function/handler-function';
import { PASSED_ON } from '../function/options';
import { ResourceProviderProps } from '../resource-provider-props';
import { listResponderPolicies } from '../responder';

const DEFAULT_DESCRIPTION = 'Handles custom resources (cdk-custom-resource-kit)';

/** In MB. With 256 instead of 128, a handler that loads an SDK client starts in half the time. */
const DEFAULT_MEMORY_SIZE = 256;

/** The function's settings that the provider creates or computes. */
export interface FunctionParts {
  readonly role: iam.IRole;
  readonly logGroup: logs.ILogGroup;
  readonly timeout: Duration;
}

/** Returns the props of the function that runs the handler, including those from the app's blueprint. */
export function resolveFunctionProps(
  scope: Construct,
  props: ResourceProviderProps,
  parts: FunctionParts,
): lambda.FunctionProps {
  const handler = props.handler._bind(scope, {
    runtime: props.runtime,
    hasLayers: (props.layers ?? []).length > 0,
    isPolled: props.totalTimeout !== undefined,
  });

  return applyFunctionBlueprint(scope, {
    ...('vpc' in props && props.vpc === undefined && OUTSIDE_VPC),
    ...props.functionOptions,
    ...Object.fromEntries(PASSED_ON.filter((name) => name in props).map((name) => [name, props[name]])),
    ...handler,
    ...parts,
    // Even if it is undefined, because a default name would change the `ServiceToken` of deployed resources.
    functionName: props.functionName,
    description: props.description ?? DEFAULT_DESCRIPTION,
    memorySize: props.memorySize ?? DEFAULT_MEMORY_SIZE,
    ...toLoggingProps(props),
  });
}

/** Creates the function that runs the handler. */
export function createProviderFunction(scope: Construct, props: lambda.FunctionProps): lambda.Function {
  const handlerFunction = createHandlerFunction(scope, props);
  // In a VPC, the responder delivers the function's responses, because the VPC may have no route to Amazon S3.
  if (handlerFunction.isBoundToVpc) handlerFunction.addEnvironment(DELIVERY_VARIABLE, DELIVERY_RETURN);
  return handlerFunction;
}

/** Also sets the log format to JSON, because Lambda can only filter JSON logs by level. */
function toLoggingProps(
  props: ResourceProviderProps,
): Pick<lambda.FunctionProps, 'applicationLogLevelV2' | 'loggingFormat'> {
  if (props.applicationLogLevel === undefined) return {};
  return { applicationLogLevelV2: props.applicationLogLevel, loggingFormat: lambda.LoggingFormat.JSON };
}

/**
 * Configures Lambda to send a record of every invocation to the responder, and never to retry the function.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html
 */
export function configureDestinations(
  handlerFunction: lambda.IFunction,
  responder: lambda.IFunction,
  maxEventAge: Duration,
): IConstruct {
  // The destination classes of aws-cdk-lib would add a policy for a permission that the role already has.
  const destination: lambda.IDestination = { bind: () => ({ destination: responder.functionArn }) };
  handlerFunction.configureAsyncInvoke({ onSuccess: destination, onFailure: destination, retryAttempts: 0 });

  // Older versions of aws-cdk-lib reject a token as `maxEventAge`, but the `CfnResource` accepts it.
  const settings = handlerFunction.node.findChild(SETTINGS_ID);
  settings.node.addDependency(...listResponderPolicies(responder));
  const resource = settings.node.defaultChild;
  if (resource instanceof lambda.CfnEventInvokeConfig) {
    resource.maximumEventAgeInSeconds = maxEventAge.toSeconds();
  }
  return settings;
}

/** Returns the hash of the function's code, as it appears in the template. */
export function readCodeHash(handlerFunction: lambda.Function): string {
  const asset = handlerFunction.node.tryFindChild('Code');
  if (asset instanceof Asset) return asset.assetHash;
  throw misuse(
    handlerFunction,
    spellNames("The function's code is not an asset. Use ProviderHandler.fromEntry or ProviderHandler.fromAsset."),
  );
}
