/**
 * Checks the ARN that resources name as their `ServiceToken`. It must never change, and must outlive them.
 */
import {
  Annotations,
  Aws,
  CfnParameter,
  CfnResource,
  IResolvable,
  Reference,
  Stack,
  Token,
  Tokenization,
} from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { areKnownToDiffer, misuse, spelled } from '../checks';

/**
 * `arn:<partition>:lambda:<region>:<account>:function:<name>[:<qualifier>]` or
 * `arn:<partition>:sns:<region>:<account>:<topic>`
 */
const SERVICE_TOKEN = /^arn:[^:]+:(?:lambda:([^:]+):[^:]+:function:[^:]+(?::[^:]+)?|sns:([^:]+):[^:]+:[^:]+)$/;

/** Throws for an ARN that CloudFormation would refuse. Warns of a token whose value may change. */
export function checkServiceToken(scope: IConstruct, serviceToken: string): void {
  if (Token.isUnresolved(serviceToken)) {
    const constant = [Aws.PARTITION, Aws.REGION, Aws.ACCOUNT_ID];
    const others = constant.reduce((text, token) => text.replaceAll(token, ''), serviceToken);
    if (Tokenization.reverseString(others).tokens.some(mayChange)) warn(scope);
    return;
  }
  const name = spelled('serviceToken');
  const match = SERVICE_TOKEN.exec(serviceToken);
  if (match === null) {
    const allowed = 'the ARN of a Lambda function or an SNS topic';
    throw misuse(scope, `${name} must be ${allowed}, got ${JSON.stringify(serviceToken)}; correct it`);
  }
  if (serviceToken.endsWith('.fifo')) {
    const fix = 'CloudFormation publishes to none, so pass a standard one';
    throw misuse(scope, `${name} must not be a FIFO topic, got ${serviceToken}; ${fix}`);
  }
  const region = match[1] ?? match[2] ?? '';
  const ofStack = Stack.of(scope).region;
  if (!areKnownToDiffer(region, ofStack)) return;
  throw misuse(
    scope,
    `${name} must be in the stack's own region ${ofStack}, got ${serviceToken}; ` +
      `CloudFormation calls no provider elsewhere, so deploy one in ${ofStack}`,
  );
}

/**
 * Lets CloudFormation refuse to delete a function or topic that resources of other stacks name. Without it,
 * nobody could delete those resources any more.
 *
 * By default, CloudFormation refuses that anyway. But apps can choose references that do not keep a stack
 * from being deleted, and new apps of `cdk init` do so.
 *
 * @param named a function, an alias or a topic; nothing happens if it is imported, or if aws-cdk-lib is too
 * old to know such references
 */
export function keepWhileNamed(named: IConstruct): void {
  const resource = named.node.defaultChild;
  if (!CfnResource.isCfnResource(resource)) return;
  const chooseReferences: unknown = Reflect.get(resource, 'applyCrossStackReferenceStrength');
  if (typeof chooseReferences === 'function') chooseReferences.call(resource, 'strong');
}

/**
 * Whether a token may get another value: parameters, imports and lookups at deployment may, resources of the
 * app do not.
 */
function mayChange(token: IResolvable): boolean {
  return !Reference.isReference(token) || token.target instanceof CfnParameter;
}

function warn(scope: IConstruct): void {
  Annotations.of(scope).addWarningV2(
    'cdk-custom-resource-kit:serviceTokenMayChange',
    'serviceToken is only known at deployment: when its value changes, CloudFormation refuses to update ' +
      'every resource that uses it ' +
      '("Modifying service token is not allowed"); pass a literal ARN',
  );
}
