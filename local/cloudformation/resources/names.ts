/** Names and ARNs of AWS resources, in the forms that CloudFormation and the services generate. */
import { readPartition } from '../../shared/partitions';
import { StackIdentity } from '../template/template-scope';
import { ValueObject } from '../template/value';

/** The maximum name length of functions, roles and most other resources. */
const MAX_NAME_LENGTH = 64;

/**
 * Generates a name of the form `<stack name>-<logical ID>-<12 letters or digits>`.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-name.html
 */
export function generateName(stack: StackIdentity, logicalId: string, suffix: string): string {
  const room = MAX_NAME_LENGTH - suffix.length - 2;
  const stackName = stack.stackName.slice(0, Math.max(room - logicalId.length, Math.floor(room / 2)));
  return `${stackName}-${logicalId.slice(0, room - stackName.length)}-${suffix}`;
}

/** Returns the name in the template: `<Kind>Name`, such as a function's `FunctionName`, or else `Name`. */
export function findGivenName(type: string, properties: ValueObject): string | undefined {
  const kind = type === 'AWS::DynamoDB::GlobalTable' ? 'Table' : type.split('::').at(-1);
  return [properties[`${kind}Name`], properties.Name].find((value) => typeof value === 'string');
}

/**
 * The types whose `Ref` is an ARN, each with the prefix of the ARN's resource part.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-ref.html
 */
const REF_IS_ARN: Readonly<Record<string, string>> = {
  'AWS::IAM::ManagedPolicy': 'policy/',
  'AWS::KMS::Alias': 'alias/',
  'AWS::SecretsManager::Secret': 'secret:',
  'AWS::SNS::Topic': '',
  'AWS::StepFunctions::StateMachine': 'stateMachine:',
};

/** The prefix of the ARN's resource part, for types that do not use `<kind>/<name>`. */
const ARN_RESOURCES: Readonly<Record<string, string>> = {
  ...REF_IS_ARN,
  'AWS::ECS::TaskDefinition': 'task-definition/',
  'AWS::Lambda::Function': 'function:',
  'AWS::Lambda::LayerVersion': 'layer:',
  'AWS::Logs::LogGroup': 'log-group:',
  'AWS::S3::Bucket': '',
  'AWS::SQS::Queue': '',
};

/** Returns the value of `Ref` for a thing with that name. */
export function toRef(type: string, name: string, stack: StackIdentity): string {
  return Object.hasOwn(REF_IS_ARN, type) ? arn(type, name, stack) : name;
}

export function arn(type: string, name: string, { stackId, region, accountId }: StackIdentity): string {
  if (name.startsWith('arn:')) return name;
  const [, service = 'service', kind = 'Resource'] = type.split('::');
  const resource = ARN_RESOURCES[type] ?? `${kind.charAt(0).toLowerCase()}${kind.slice(1)}/`;
  const place = service === 'S3' ? ':' : `${service === 'IAM' ? '' : region}:${accountId}`;
  const serviceName = service === 'StepFunctions' ? 'states' : service.toLowerCase();
  return `arn:${readPartition(stackId)}:${serviceName}:${place}:${resource}${name}`;
}

/**
 * Returns the ARN of a function.
 *
 * @param name any form that Lambda accepts: https://docs.aws.amazon.com/lambda/latest/api/API_GetFunction.html
 */
export function functionArn(name: string, stack: StackIdentity): string {
  const unqualified = name.startsWith('arn:') ? name : (name.split(':function:').at(-1) ?? name);
  return arn('AWS::Lambda::Function', unqualified, stack);
}
