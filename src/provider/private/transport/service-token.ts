/** Validates the ARN that resources use as their `ServiceToken`. It must never change, and must outlive them. */
import { Aws, CfnParameter, CfnResource, IResolvable, Reference, Stack, Token, Tokenization } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { areKnownToDiffer, misuse, spellName } from '../../../private/checks';
import { addWarning } from '../../../private/warnings';

/**
 * `arn:<partition>:lambda:<region>:<account>:function:<name>[:<qualifier>]` or
 * `arn:<partition>:sns:<region>:<account>:<topic>`
 */
const SERVICE_TOKEN = /^arn:[^:]+:(?:lambda:([^:]+):[^:]+:function:[^:]+(?::[^:]+)?|sns:([^:]+):[^:]+:[^:]+)$/;

/** Throws for an ARN that CloudFormation would reject, and warns about a token whose value may change. */
export function checkServiceToken(scope: IConstruct, serviceToken: string): void {
  if (Token.isUnresolved(serviceToken)) {
    const constant = [Aws.PARTITION, Aws.REGION, Aws.ACCOUNT_ID];
    const others = constant.reduce((rest, token) => rest.replaceAll(token, ''), serviceToken);
    if (Tokenization.reverseString(others).tokens.some(mayChange)) warn(scope);
    return;
  }

  const name = spellName('serviceToken');
  const match = SERVICE_TOKEN.exec(serviceToken);
  if (match === null) {
    throw misuse(
      scope,
      `${name} must be the ARN of a Lambda function or an SNS topic, but it is ${JSON.stringify(serviceToken)}. ` +
        "Pass the provider's full ARN.",
    );
  }
  if (serviceToken.endsWith('.fifo')) {
    throw misuse(
      scope,
      `${name} is the FIFO topic ${serviceToken}, which CloudFormation cannot publish to. Use a standard topic.`,
    );
  }

  const region = match[1] ?? match[2] ?? '';
  const stackRegion = Stack.of(scope).region;
  if (!areKnownToDiffer(region, stackRegion)) return;
  throw misuse(
    scope,
    `${name} must be in the stack's region (${stackRegion}), but it is ${serviceToken}. CloudFormation does not ` +
      `call providers across regions, so deploy one in ${stackRegion}.`,
  );
}

/**
 * Prevents CloudFormation from deleting a function or topic that resources in other stacks use. Those resources could
 * no longer be deleted without it.
 *
 * That is CloudFormation's default behavior. However, apps can choose weak references, which do not block the deletion
 * of a stack, and apps created by `cdk init` do.
 *
 * @param tokenOwner a function, alias or topic. The call has no effect if it is imported, or if aws-cdk-lib is too old
 * to support weak references
 */
export function protectWhileReferenced(tokenOwner: IConstruct): void {
  const resource = tokenOwner.node.defaultChild;
  if (!CfnResource.isCfnResource(resource)) return;
  const chooseReferences: unknown = Reflect.get(resource, 'applyCrossStackReferenceStrength');
  if (typeof chooseReferences === 'function') chooseReferences.call(resource, 'strong');
}

/**
 * Whether a token's value can change. Parameters, imports and deploy-time lookups can, but the app's resources cannot.
 */
function mayChange(token: IResolvable): boolean {
  return !Reference.isReference(token) || token.target instanceof CfnParameter;
}

function warn(scope: IConstruct): void {
  addWarning(
    scope,
    'serviceTokenMayChange',
    `${spellName('serviceToken')} is only known at deployment. If its value changes, every resource that uses it ` +
      'fails to update with "Modifying service token is not allowed". Pass a literal ARN.',
  );
}
