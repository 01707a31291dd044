/** Finds the stack and the logical IDs that a call of `movedFrom` names. */
import { CfnResource, Stack, Stage } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { createAppCache } from '../../packaging/shared/once-per-app';
import { areKnownToDiffer } from '../../private/checks';
import { findRootStack, listResources } from '../../private/dependencies';

/** One call of `movedFrom`. */
export interface Move {
  readonly scope: IConstruct;
  readonly from: OldStack;
  /** Returns the logical ID that a resource below the scope had. */
  readonly findOldId: (resource: CfnResource) => string;
}

export interface OldStack {
  readonly name: string;
  /** Undefined unless it is in the app. */
  readonly stack?: Stack;
  /** Its resources, by logical ID. */
  readonly resources: ReadonlyMap<string, CfnResource>;
}

/** The scopes with a call of `movedFrom`. */
export const movedScopes = new WeakSet<IConstruct>();

const getOldStack = createAppCache<OldStack>();

/** Returns the innermost scope with a call, which supersedes those around it. */
export function findMovedScope({ node }: IConstruct): IConstruct | undefined {
  return node.scopes.filter((scope) => movedScopes.has(scope)).pop();
}

export function findOldStack(scope: IConstruct, name: string): OldStack {
  const own = findRootStack(scope);
  return getOldStack(own, [own.node.path, name], () => describeOldStack(own, name));
}

/** A stack's construct ID counts, too, because a stage puts a prefix before its name. */
function describeOldStack(own: Stack, name: string): OldStack {
  const isNear = ({ account, region }: Stack): boolean =>
    !areKnownToDiffer(account, own.account) && !areKnownToDiffer(region, own.region);

  const stacks = own.node.root.node.findAll().filter(Stack.isStack).filter(isNear);
  const siblings = stacks.filter((one) => Stage.of(one) === Stage.of(own));
  const stack =
    [...siblings, ...stacks].find((one) => one.stackName === name) ??
    siblings.find((one) => one !== own && one.node.id === name);

  const resources = listResources(stack ? [stack] : []).filter((resource) => resource.stack === stack);
  return { name, stack, resources: new Map(resources.map((one) => [String(one.stack.resolve(one.logicalId)), one])) };
}
