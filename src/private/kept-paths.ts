/** Remembers where `keepLogicalIds` says that a construct was, so that this library's own names stay as they are. */
import { Lazy, Stack } from 'aws-cdk-lib';
import { Construct, IConstruct } from 'constructs';

/** Every copy of this package reads this key. */
const KEPT_PATH = Symbol.for('cdk-custom-resource-kit.keptPath');

/** @param ids the old path, relative to the stack around the scope */
export function keepPath(scope: IConstruct, ids: readonly string[]): void {
  Reflect.set(scope, KEPT_PATH, [...ids]);
}

/** Returns a stand-in that has the construct's old path in the app, or its own path if it has not been renamed. */
export function placeAtKeptPath(construct: IConstruct): IConstruct {
  return createStandIn(listKeptIds(construct));
}

/** Returns a part of the old `node.addr`. It is a token, because `keepLogicalIds` may follow. */
export function sliceKeptAddress(construct: IConstruct, start: number, end?: number): string {
  return Lazy.uncachedString({ produce: () => placeAtKeptPath(construct).node.addr.slice(start, end) });
}

/** The CDK computes names only for constructs, so this creates one in a tree of its own. */
export function createStandIn(ids: readonly string[]): IConstruct {
  const root: Construct = Reflect.construct(Construct, [undefined, '']);
  return ids.reduce((parent, id) => new Construct(parent, id), root);
}

function listKeptIds(construct: IConstruct): string[] {
  const { scope, id } = construct.node;
  if (scope === undefined) return [];

  const kept: string[] | undefined = Reflect.get(construct, KEPT_PATH);
  return kept === undefined ? [...listKeptIds(scope), id] : [...listKeptIds(Stack.of(scope)), ...kept];
}
