/** Computes the logical IDs that constructs had under another path, and keeps them. */
import { CfnElement, Names, Stack } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { checkIs, misuse, spellNames } from '../../private/checks';
import { createStandIn, keepPath } from '../../private/kept-paths';

/** The keys of a scope's old path, and of a stack that looks for them. Every copy of this package reads both. */
const OLD_PATH = Symbol.for('cdk-custom-resource-kit.oldPath');
const KEEPS_IDS = Symbol.for('cdk-custom-resource-kit.keepsLogicalIds');

const OWN_SCHEME = spellNames(
  "keepLogicalIds does not know this stack's own scheme of logical IDs. Call overrideLogicalId on each resource instead.",
);

export function keepLogicalIds(scope: IConstruct, path: string): void {
  const holder = Stack.isStack(scope) ? scope.nestedStackResource : scope;
  if (holder === undefined) {
    throw misuse(
      scope,
      spellNames('keepLogicalIds needs a construct in a stack. For a renamed stack, call movedFrom.'),
    );
  }
  if (Reflect.has(holder, OLD_PATH)) {
    throw misuse(scope, spellNames('keepLogicalIds is called twice. Keep the call with the oldest path.'));
  }

  // With a path from `aws:cdk:path`, every logical ID would change.
  const stack = Stack.of(holder);
  const ids = splitPath(scope, path);
  if (stack.node.scopes.some(({ node }) => node.id === ids[0]) && !path.startsWith('./')) {
    const fix = `Remove "${stack.node.path}" from it. If a construct had the ID ${ids[0]}, begin the path with "./".`;
    throw misuse(scope, `The old path must be relative to the stack, but it is ${JSON.stringify(path)}. ${fix}`);
  }

  keepPath(scope, ids);

  // aws-cdk-lib declares a nested stack's resource beside it.
  const last =
    holder === scope ? [] : ids.splice(-1).flatMap((id) => [`${id}.NestedStack`, `${id}.NestedStackResource`]);
  Reflect.set(holder, OLD_PATH, [...ids, ...last]);
  allocateByOldPaths(stack);
}

export function splitPath(scope: IConstruct, path: string): string[] {
  checkIs(scope, path, {
    name: 'The old path',
    member: 'split',
    allowed: 'a string',
    fix: "Pass one like 'Users/Bob'.",
  });
  return path.split('/').filter((id) => id !== '' && id !== '.');
}

/** Returns the ID that the CDK gives an element below a scope, if that scope has this path in its stack. */
export function toLogicalId(element: IConstruct, scope: IConstruct, path: readonly string[]): string {
  const below = element.node.scopes.slice(scope.node.scopes.length).map(({ node }) => node.id);
  return Names.uniqueId(createStandIn([...path, ...below]));
}

/**
 * Extends the stack's naming scheme. An aspect would come too late for whatever reads an ID during the aspects, and
 * would not know which IDs the app has overridden.
 */
function allocateByOldPaths(stack: Stack): void {
  if (Reflect.has(stack, KEEPS_IDS)) return;
  Reflect.set(stack, KEEPS_IDS, true);

  const allocate: (element: CfnElement) => string = Reflect.get(stack, 'allocateLogicalId').bind(stack);
  const isSet = Reflect.set(stack, 'allocateLogicalId', (element: CfnElement): string => {
    const inStack = element.node.scopes.slice(stack.node.scopes.length - 1);
    const scope = inStack.reverse().find((one) => Reflect.has(one, OLD_PATH));
    if (scope === undefined) return allocate(element);

    if (allocate(element) !== toLogicalId(element, stack, [])) throw misuse(stack, OWN_SCHEME);
    return toLogicalId(element, scope, Reflect.get(scope, OLD_PATH));
  });

  // jsii makes the override of another language read-only.
  if (!isSet) throw misuse(stack, OWN_SCHEME);
}
