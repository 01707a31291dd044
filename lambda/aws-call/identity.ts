/**
 * Decides whether an Update replaces the thing.
 *
 * The runtime replaces a thing when its property `thing` changes, and recognizes the rollback of a failed
 * replacement. But `thing` in the template also changes with the `replaceOn` list, and it lacks the region
 * and the account. So `prepareUpdate` compares the calls themselves, and then sets the two values of `thing`.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { findPlace, hasNewFixedId, isSameValue, mayDeleteSameThing } from './compare';
import { findFields } from './fields';
import { parseOldCalls } from './properties';
import { send, type Run } from './send';
import type { SentCalls } from '../../src/aws-call/wire';
import { fateOf, handlersId } from '../../src/wire';
import { isRecord, membersOf } from '../runtime/text/values';

type Sent = Readonly<Record<string, unknown>>;

export interface UpdateEvent {
  readonly stackId: string;
  readonly logicalId: string;
  readonly physicalId: string;
  readonly properties: Sent;
  readonly oldProperties: Sent;
}

/** What `thing` and the fixed ID are in one set of properties. */
interface Identity {
  readonly thing: unknown;
  readonly id?: string;
}

export interface Replacement {
  /** The runtime's ID of the current thing. */
  readonly currentId: string;
  readonly old: Identity;
  readonly next: Identity;
  readonly hasOnDelete: boolean;
}

/**
 * The replacement that the running request asks for, if any. It is not passed in the properties, because the
 * runtime recognizes a rollback by their digest.
 */
export const replacements = new AsyncLocalStorage<Replacement | undefined>();

export interface PreparedUpdate extends Pick<UpdateEvent, 'properties' | 'oldProperties'> {
  readonly replacement?: Replacement;
}

/** Returns the properties that the runtime is to compare. */
export function prepareUpdate(event: UpdateEvent): PreparedUpdate {
  const { stackId, logicalId, physicalId, properties, oldProperties } = event;
  // The Create has failed, so there is no thing to replace.
  if (fateOf(physicalId, stackId, logicalId) !== undefined) return { properties, oldProperties };
  const [calls, before] = [readIdentity(properties), readIdentity(oldProperties)];
  const [place, oldPlace] = [calls, before].map(({ create, update }) => findPlace(create ?? update, stackId));
  const isMoved = !isSameValue(place, oldPlace);
  const currentId = handlersId(physicalId);
  if (!isReplacement(calls, before, { stackId, isMoved, id: currentId })) {
    return { properties, oldProperties: { ...oldProperties, thing: properties.thing } };
  }
  const describe = ({ thing, create, update }: SentCalls, where: unknown): Identity =>
    ({ thing: isMoved ? { thing, where } : thing, id: (create ?? update)?.physicalResourceId });
  const [next, old] = [describe(calls, place), describe(before, oldPlace)];
  return {
    properties: { ...properties, thing: next.thing },
    oldProperties: { ...oldProperties, thing: old.thing },
    replacement: { currentId, old, next, hasOnDelete: before.delete !== undefined },
  };
}

/** Takes only what decides the identity, because flags are still strings in CloudFormation's request. */
function readIdentity({ thing, create, update, delete: remove }: Sent): SentCalls {
  const strip = (call: unknown): unknown =>
    call && { ...membersOf(call), waitFor: undefined, expect: undefined };
  return parseOldCalls({ thing, create: strip(create), update: strip(update), delete: strip(remove) });
}

interface Context {
  readonly stackId: string;
  readonly isMoved: boolean;
  readonly id: string;
}

/**
 * | what changes              | if the old `onDelete` may hit the new thing | otherwise |
 * |---------------------------|---------------------------------------------|-----------|
 * | a value in `replaceOn`    | in place if `onUpdate` creates, else fails  | replaces  |
 * | the region or the account | in place if there is `onUpdate`, else fails | replaces  |
 * | one fixed ID to another   | in place                                    | replaces  |
 *
 * "Fails" is a replacement that `create` rejects before it sends anything, so that its rollback succeeds.
 */
function isReplacement(calls: SentCalls, before: SentCalls, { stackId, isMoved, id }: Context): boolean {
  const [call, oldCall] = [calls, before].map(({ create, update }) => create ?? update);
  if (call === undefined || oldCall === undefined) return false;
  const hasNewValue = listReplaceOn(calls)
    .some((name) => !isSameValue(call.parameters?.[name], oldCall.parameters?.[name]));
  if (!hasNewValue && !hasNewFixedId(call, oldCall) && !isMoved) return false;

  const next = { call: calls.delete, id: call.physicalResourceId ?? `not ${id}` };
  if (!mayDeleteSameThing({ call: before.delete, id: toThingId(id) }, next, stackId)) return true;
  return hasNewValue ? calls.create !== undefined : isMoved && calls.update === undefined;
}

/** `thing` also holds the fixed ID, as `id`, unless that is the name of a listed parameter. */
function listReplaceOn({ thing, update, create = update }: SentCalls): string[] {
  if (!isRecord(thing)) return [];
  return Object.keys(thing).filter((name) => name !== 'id' || isSameValue(thing.id, create?.parameters?.id));
}

/**
 * Tells a new thing from an old one that has the same ID, as in another region. The stack never sees it,
 * because `ref` cuts the physical ID off at the first "~~", and the runtime appends that.
 */
const TWIN = '~';

/** The ID that the runtime gets for a new thing. */
export const toRuntimeId = (id: string, currentId?: string): string => (id === currentId ? id + TWIN : id);

/** The ID that calls refer to. */
export const toThingId = (id: string): string => (id.endsWith(TWIN) ? id.slice(0, -TWIN.length) : id);

/**
 * Returns the `thing` that the current thing really has: the old one, unless this Update rolls back a
 * replacement that failed.
 *
 * The runtime asks only if the physical ID does not show it: after an edit of `replaceOn`, a migration, or a
 * move to another region or account.
 */
export async function findCurrentIdentity(
  { old, next, hasOnDelete }: Replacement, stackId: string, run: Run,
): Promise<unknown> {
  const named = [old, next].filter(({ id }) => id === run.id);
  if (named.length === 1) return named[0]?.thing;
  // Without a Delete, nothing can be lost.
  if (!hasOnDelete) return old.thing;
  const parameters = { StackName: stackId };
  const response = await send({ service: 'cloudformation', action: 'DescribeStacks', parameters }, run);
  const [status] = findFields(response, 'Stacks.0.StackStatus');
  if (status === 'UPDATE_IN_PROGRESS') return old.thing;
  if (status === 'UPDATE_ROLLBACK_IN_PROGRESS') return next.thing;
  throw new Error(`Cannot tell a replacement from its rollback, because the stack's status is ${status}.`);
}
