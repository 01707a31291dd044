/** Computes the logical IDs that constructs had under another path, and keeps them. */
import { CfnElement, Names, Stack } from 'aws-cdk-lib';
import { Construct, IConstruct } from 'constructs';
import { describeValue, misuse, spellName } from '../../private/checks';

/** The keys of a scope's old path, and of a stack that looks for them. Every copy of this package reads both. */
const OLD_PATH = Symbol.for('cdk-custom-resource-kit.oldPath');
const KEEPS_IDS = Symbol.for('cdk-custom-resource-kit.keepsLogicalIds');

export function keepLogicalIds(scope: IConstruct, path: string): void {
  // aws-cdk-lib declares a nested stack's resource beside it, as `<id>.NestedStack/<id>.NestedStackResource`.
  const nested = Stack.isStack(scope) ? scope.nestedStackResource : undefined;
  const holder = nested ?? scope;
  const ids = splitPath(holder, path);
  if (nested) ids.push(...ids.splice(-1).flatMap((id) => [`${id}.NestedStack`, `${id}.NestedStackResource`]));

  if (OLD_PATH in holder) {
    throw misuse(scope, `${spellName('keepLogicalIds')} is called twice. Keep the call with the oldest path.`);
  }
  Reflect.set(holder, OLD_PATH, ids);
  allocateByOldPaths(Stack.of(holder));
}

/** @throws if the path may begin with the stack's, as in `aws:cdk:path`. Every logical ID would then change */
export function splitPath(scope: IConstruct, path: unknown): string[] {
  if (typeof path !== 'string') throw misuse(scope, `The old path must be a string, but it is ${describeValue(path)}.`);

  const stack = Stack.of(scope).node;
  const prefix = [stack.path, stack.id].find((one) => `${path}/`.startsWith(`${one}/`) || path.startsWith(`/${one}/`));
  if (prefix === undefined) return path.split('/').filter((id) => id !== '' && id !== '.');
  throw misuse(
    scope,
    `The old path is relative to its stack, so remove "${prefix}" from ${JSON.stringify(path)}. If a construct had ` +
      'the same ID as the stack, begin the path with "./".',
  );
}

/** Returns the ID that the CDK gives an element below a scope, if that scope has this path in its stack. */
export function toLogicalId(element: IConstruct, scope: IConstruct, path: readonly string[]): string {
  const below = element.node.scopes.slice(scope.node.scopes.length).map(({ node }) => node.id);
  const root: Construct = Reflect.construct(Construct, [undefined, '']);
  return Names.uniqueId([...path, ...below].reduce((parent, id) => new Construct(parent, id), root));
}

/**
 * Extends the stack's naming scheme. An aspect would come too late for whatever reads an ID during the aspects, and
 * would not know which IDs the app has overridden.
 */
function allocateByOldPaths(stack: Stack): void {
  if (KEEPS_IDS in stack) return;
  Reflect.set(stack, KEEPS_IDS, true);

  const allocate: (element: CfnElement) => string = Reflect.get(stack, 'allocateLogicalId').bind(stack);
  Reflect.set(stack, 'allocateLogicalId', (element: CfnElement): string => {
    const inStack = element.node.scopes.slice(stack.node.scopes.length - 1);
    const scope = inStack.reverse().find((one): boolean => OLD_PATH in one);
    if (scope === undefined) return allocate(element);
    if (allocate(element) === toLogicalId(element, stack, [])) {
      return toLogicalId(element, scope, Reflect.get(scope, OLD_PATH));
    }

    const fix = `Call ${spellName('overrideLogicalId')} on each resource instead.`;
    throw misuse(scope, `${spellName('keepLogicalIds')} does not know this stack's own scheme of logical IDs. ${fix}`);
  });
}
