/** Finds secrets in properties, which CloudFormation would store and display. */
import { CfnDynamicReference, CfnParameter, CfnStack, SecretValue, Stack, Token, Tokenization } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { addWarning } from './warnings';

/**
 * A reference to a secret in the template.
 *
 * "Dynamic references for secure values, such as ssm-secure and secretsmanager, aren't currently supported in custom
 * resources."
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/dynamic-references.html
 */
const SECRET_REFERENCE = /\{\{resolve:(?:secretsmanager|ssm-secure):/;

const FIX = "Pass the secret's name or ARN instead, and read it in the handler.";

/** The error for a secret. It follows the path of the property. */
export const SECRET_MESSAGE =
  "must not refer to a secret, because CloudFormation shows properties in the stack's events. " + FIX;

/** Whether `value` refers to a secret, as far as can be determined before synthesis. */
export function isSecret(scope: IConstruct, value: unknown): boolean {
  if (SecretValue.isSecretValue(value)) return true;
  if (value instanceof CfnDynamicReference) return containsSecret(Stack.of(scope).resolve(value));
  if (typeof value !== 'string') return false;
  if (!Token.isUnresolved(value)) return containsSecret(value);
  const { tokens } = Tokenization.reverseString(value);
  return (
    containsSecret(value) || tokens.some((token) => token instanceof CfnDynamicReference && isSecret(scope, token))
  );
}

/**
 * Returns errors for secrets that only appear once everything is resolved, such as those in joins, splits and lazy
 * values. Also warns about parameters that contain secrets.
 */
export function validateResolvedSecrets(scope: IConstruct, properties: Record<string, unknown>): string[] {
  const leaves = listLeaves(Stack.of(scope).resolve(properties), 'properties');
  const functions = leaves.filter(({ value }) => typeof value === 'object');
  // Only intrinsic functions can refer to parameters. If there are none, skip the search of the whole stack.
  if (functions.length > 0) warnOfParameters(scope, functions);
  return leaves.filter(({ value }) => containsSecret(value)).map(({ path }) => `${path} ${SECRET_MESSAGE}`);
}

/** Warns about `NoEcho` parameters and secrets passed to a nested stack, which the function receives in plain text. */
function warnOfParameters(scope: IConstruct, functions: readonly Leaf[]): void {
  const parameters = findSecretParameters(Stack.of(scope));
  for (const { path, value } of functions) {
    const secret = findParameter(value, parameters);
    if (secret === undefined) continue;
    addWarning(
      scope,
      'noEchoParameterInProperties',
      `${path} refers to ${secret}, which the handler receives in plain text. ${FIX}`,
    );
  }
}

/** Describes each of a stack's parameters whose value is a secret, by logical ID. */
function findSecretParameters(stack: Stack): Map<string, string> {
  const found = new Map<string, string>();
  const inParent = stack.nestedStackParent === undefined ? found : findSecretParameters(stack.nestedStackParent);
  for (const [name, value] of listNestedStackParameters(stack)) {
    const secret = containsSecret(value) ? 'a secret' : findParameter(value, inParent);
    if (secret !== undefined) found.set(name, `${secret} of the parent stack (passed as parameter ${name})`);
  }

  for (const child of stack.node.findAll()) {
    if (child instanceof CfnParameter && child.noEcho && Stack.of(child) === stack) {
      found.set(stack.resolve(child.logicalId), `the NoEcho parameter ${child.node.id}`);
    }
  }
  return found;
}

/**
 * Lists the parameters that a nested stack receives from its parent, including those that the CDK creates for
 * references.
 */
export function listNestedStackParameters({
  nestedStackParent: parent,
  nestedStackResource: resource,
}: Stack): [string, unknown][] {
  return parent !== undefined && resource instanceof CfnStack
    ? Object.entries(parent.resolve(resource.parameters) ?? {})
    : [];
}

/** Returns the description of the first of these parameters that a resolved value refers to. */
function findParameter(value: unknown, parameters: ReadonlyMap<string, string>): string | undefined {
  const json = JSON.stringify(value);
  return [...parameters].find(([name]) => json.includes(JSON.stringify({ Ref: name })))?.[1];
}

export function containsSecret(value: unknown): boolean {
  return SECRET_REFERENCE.test(typeof value === 'string' ? value : JSON.stringify(value));
}

/** A resolved value and its path. An intrinsic function counts as one value. */
interface Leaf {
  readonly path: string;
  readonly value: unknown;
}

function listLeaves(value: unknown, path: string): Leaf[] {
  if (Array.isArray(value)) return value.flatMap((element, index) => listLeaves(element, `${path}[${index}]`));
  if (typeof value !== 'object' || value === null || isIntrinsic(value)) return [{ path, value }];
  return Object.entries(value).flatMap(([key, member]) => listLeaves(member, `${path}.${key}`));
}

/** Whether a value is an intrinsic function, which CloudFormation evaluates. */
export function isIntrinsic(value: unknown): boolean {
  const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
  return keys.length === 1 && /^(?:Ref|Fn::.*)$/.test(keys[0] ?? '');
}
