/** Names and ARNs of AWS's own resources, as CloudFormation and the services make them. */
import { partition, StackIdentity } from '../stack/template-scope';
import { ValueObject } from '../template/value';

/** Longest name of a function, a role and most other things. */
const MAX_NAME_LENGTH = 64;

/**
 * `<stack name>-<logical id>-<12 letters or digits>`
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-name.html
 */
export function generatedName(stack: StackIdentity, logicalId: string, suffix: string): string {
  const room = MAX_NAME_LENGTH - suffix.length - 2;
  const stackName = stack.stackName.slice(0, Math.max(room - logicalId.length, Math.floor(room / 2)));
  return `${stackName}-${logicalId.slice(0, room - stackName.length)}-${suffix}`;
}

/** The name that a template gives the thing: `FunctionName` of an `AWS::Lambda::Function`, `Name` of others. */
export function givenName(type: string, properties: ValueObject): string | undefined {
  const kind = type.split('::').at(-1) ?? type;
  return [properties[`${kind}Name`], properties.Name].find((value) => typeof value === 'string');
}

/**
 * Types whose `Ref` is an ARN, with the resource part of it.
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

/** Resource part of the ARN of types that are not `<kind>/<name>`. */
const ARN_RESOURCES: Readonly<Record<string, string>> = {
  ...REF_IS_ARN,
  'AWS::Lambda::Function': 'function:',
  'AWS::Logs::LogGroup': 'log-group:',
  'AWS::S3::Bucket': '',
  'AWS::SQS::Queue': '',
};

/** What `Ref` gives of a thing with that name. */
export function refOf(type: string, name: string, stack: StackIdentity): string {
  return Object.hasOwn(REF_IS_ARN, type) ? arn(type, name, stack) : name;
}

export function arn(type: string, name: string, { region, accountId }: StackIdentity): string {
  if (name.startsWith('arn:')) return name;
  const [, service = 'service', kind = 'Resource'] = type.split('::');
  const resource = ARN_RESOURCES[type] ?? `${kind.charAt(0).toLowerCase()}${kind.slice(1)}/`;
  const place = service === 'S3' ? ':' : `${service === 'IAM' ? '' : region}:${accountId}`;
  const serviceName = service === 'StepFunctions' ? 'states' : service.toLowerCase();
  return `arn:${partition(region)}:${serviceName}:${place}:${resource}${name}`;
}

/**
 * ARN of a function.
 *
 * @param name any that Lambda takes: https://docs.aws.amazon.com/lambda/latest/api/API_GetFunction.html
 */
export function functionArn(name: string, stack: StackIdentity): string {
  const unqualified = name.startsWith('arn:') ? name : (name.split(':function:').at(-1) ?? name);
  return arn('AWS::Lambda::Function', unqualified, stack);
}
