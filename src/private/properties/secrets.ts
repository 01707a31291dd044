/** Finds secrets in properties, because CloudFormation would store and show them. */
import {
  Annotations,
  CfnDynamicReference,
  CfnParameter,
  CfnStack,
  SecretValue,
  Stack,
  Token,
  Tokenization,
} from 'aws-cdk-lib';
import { IConstruct } from 'constructs';

/**
 * A reference to a secret in the template.
 *
 * "Dynamic references for secure values, such as ssm-secure and secretsmanager, aren't currently supported in
 * custom resources."
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/dynamic-references.html
 */
const SECRET_REFERENCE = /\{\{resolve:(?:secretsmanager|ssm-secure):/;

const FIX = 'pass the name or ARN of the secret and read it in the handler';

/** The error about a secret, after the path of the property. */
export const SECRET_MESSAGE =
  "must not be a secret, since CloudFormation shows properties in the stack's events, got a reference to " +
  `one; ${FIX}`;

/** Whether `value` refers to a secret, as far as that is known before synthesis. */
export function isSecret(scope: IConstruct, value: unknown): boolean {
  if (SecretValue.isSecretValue(value)) return true;
  if (value instanceof CfnDynamicReference) return holdsSecret(Stack.of(scope).resolve(value));
  if (typeof value !== 'string') return false;
  if (!Token.isUnresolved(value)) return holdsSecret(value);
  const { tokens } = Tokenization.reverseString(value);
  return holdsSecret(value) || tokens.some((token) => token instanceof CfnDynamicReference && isSecret(scope, token));
}

/**
 * The errors about secrets that show only when everything is resolved, such as those inside joins, splits and
 * lazy values. Warns of parameters that hold secrets.
 */
export function secretsInResolved(scope: IConstruct, properties: Record<string, unknown>): string[] {
  const leaves = leavesOf(Stack.of(scope).resolve(properties), 'properties');
  const functions = leaves.filter(({ value }) => typeof value === 'object');
  // Only functions refer to parameters. Without any, there is no need to look through the whole stack.
  if (functions.length > 0) warnOfParameters(scope, functions);
  return leaves.filter(({ value }) => holdsSecret(value)).map(({ path }) => `${path} ${SECRET_MESSAGE}`);
}

/**
 * Warns of parameters with `NoEcho` or with a secret for a nested stack, because the function gets them in
 * plain text.
 */
function warnOfParameters(scope: IConstruct, functions: readonly Leaf[]): void {
  const parameters = secretParameters(Stack.of(scope));
  for (const { path, value } of functions) {
    const secret = parameterIn(value, parameters);
    if (secret === undefined) continue;
    Annotations.of(scope).addWarningV2(
      'cdk-custom-resource-kit:noEchoParameterInProperties',
      `${path} holds ${secret}, which the handler gets in plain text; ${FIX}`,
    );
  }
}

/** The parameters of a stack whose values are secrets: a description of each, by logical id. */
function secretParameters(stack: Stack): Map<string, string> {
  const found = new Map<string, string>();
  const around = stack.nestedStackParent === undefined ? found : secretParameters(stack.nestedStackParent);
  for (const [name, value] of parametersGivenTo(stack)) {
    const secret = holdsSecret(value) ? 'a secret' : parameterIn(value, around);
    if (secret !== undefined) found.set(name, `${secret} of the stack around it, as parameter ${name}`);
  }
  for (const child of stack.node.findAll()) {
    if (child instanceof CfnParameter && child.noEcho && Stack.of(child) === stack) {
      found.set(stack.resolve(child.logicalId), `the NoEcho parameter ${child.node.id}`);
    }
  }
  return found;
}

/**
 * The parameters that a nested stack gets from the stack around it, with those that the CDK makes for
 * references.
 */
export function parametersGivenTo({
  nestedStackParent: parent,
  nestedStackResource: resource,
}: Stack): [string, unknown][] {
  return parent !== undefined && resource instanceof CfnStack
    ? Object.entries(parent.resolve(resource.parameters) ?? {})
    : [];
}

/** The description of the first of these parameters to which a resolved value refers. */
function parameterIn(value: unknown, parameters: ReadonlyMap<string, string>): string | undefined {
  const text = JSON.stringify(value);
  return [...parameters].find(([name]) => text.includes(JSON.stringify({ Ref: name })))?.[1];
}

function holdsSecret(value: unknown): boolean {
  return SECRET_REFERENCE.test(typeof value === 'string' ? value : JSON.stringify(value));
}

/** A resolved value and its path. An intrinsic function counts as one value. */
interface Leaf {
  readonly path: string;
  readonly value: unknown;
}

function leavesOf(value: unknown, path: string): Leaf[] {
  if (Array.isArray(value)) return value.flatMap((element, index) => leavesOf(element, `${path}[${index}]`));
  if (typeof value !== 'object' || value === null || isIntrinsic(value)) return [{ path, value }];
  return Object.entries(value).flatMap(([key, member]) => leavesOf(member, `${path}.${key}`));
}

/** Whether a value is an intrinsic function, which CloudFormation evaluates. */
export function isIntrinsic(value: unknown): boolean {
  const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
  return keys.length === 1 && /^(?:Ref|Fn::.*)$/.test(keys[0] ?? '');
}
