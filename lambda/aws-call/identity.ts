/**
 * Decides whether an Update replaces the thing.
 *
 * The runtime replaces a thing when its property `thing` changes, and recognizes the rollback of a failed
 * replacement. But `thing` in the template also changes with the `replaceOn` list, and it lacks the region
 * and the account. So `prepareUpdate` compares the calls themselves, and then sets the two values of `thing`.
 */
import { findPlace, hasNewFixedId, isSameRequest, isSameValue } from './compare';
import { mayDeleteSameThing } from './deletion';
import { parseOldCalls } from './properties';
import { isRollingBack } from './rollback';
import type { Run } from './send';
import { parsePlaceholderId, stripIdSuffix } from '../../src/wire';
import type { SentCalls } from '../../src/wire/aws-call';
import { isRecord, toRecord } from '../shared/values';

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
  /** `create` must reject it, because deleting one of the two things may delete the other. */
  readonly isUnsafe: boolean;
}

export interface PreparedUpdate extends Pick<UpdateEvent, 'properties' | 'oldProperties'> {
  readonly replacement?: Replacement;
}

/** Returns the properties that the runtime is to compare. */
export function prepareUpdate(event: UpdateEvent): PreparedUpdate {
  const { stackId, logicalId, physicalId, properties, oldProperties } = event;
  // The Create has failed, so there is no thing to replace.
  if (parsePlaceholderId(physicalId, stackId, logicalId) !== undefined) return { properties, oldProperties };
  const [calls, before] = [readIdentity(properties), readIdentity(oldProperties)];
  const [place, oldPlace] = [calls, before].map(({ create, update }) => findPlace(create ?? update, stackId));
  const isMoved = !isSameValue(place, oldPlace);
  const currentId = stripIdSuffix(physicalId);
  const verdict = decide(calls, before, { stackId, isMoved, id: currentId });
  if (verdict === 'in place') {
    return { properties, oldProperties: { ...oldProperties, thing: properties.thing } };
  }
  const describe = ({ thing, create, update }: SentCalls, where: unknown): Identity => ({
    thing: isMoved ? { thing, where } : thing,
    id: (create ?? update)?.physicalResourceId,
  });
  const [next, old] = [describe(calls, place), describe(before, oldPlace)];
  const hasOnDelete = (before.delete ?? calls.delete) !== undefined;
  return {
    properties: { ...properties, thing: next.thing },
    oldProperties: { ...oldProperties, thing: old.thing },
    replacement: { currentId, old, next, hasOnDelete, isUnsafe: verdict === 'fails' },
  };
}

/** Takes only what decides the identity, because flags are still strings in CloudFormation's request. */
function readIdentity({ thing, create, update, delete: remove }: Sent): SentCalls {
  const strip = (call: unknown): unknown => call && { ...toRecord(call), waitFor: undefined, expect: undefined };
  return parseOldCalls({ thing, create: strip(create), update: strip(update), delete: strip(remove) });
}

interface Context {
  readonly stackId: string;
  readonly isMoved: boolean;
  readonly id: string;
}

type Verdict = 'in place' | 'replaces' | 'fails';

/**
 * | what changes              | if an `onDelete` may hit the other thing           | otherwise |
 * |---------------------------|----------------------------------------------------|-----------|
 * | a value in `replaceOn`    | in place if `onUpdate` creates, else fails         | replaces  |
 * | the region or the account | in place if there is `onUpdate`, else fails        | replaces  |
 * | one fixed ID to another   | the same, but in place if the request is unchanged | replaces  |
 *
 * "Fails" is a replacement that `create` rejects before it sends anything, so that its rollback succeeds.
 */
function decide(calls: SentCalls, before: SentCalls, { stackId, isMoved, id }: Context): Verdict {
  const [call, oldCall] = [calls, before].map(({ create, update }) => create ?? update);
  if (call === undefined || oldCall === undefined) return 'in place';
  const hasNewValue = listReplaceOn(calls).some(
    (name) => !isSameValue(call.parameters?.[name], oldCall.parameters?.[name]),
  );
  if (!hasNewValue && !hasNewFixedId(call, oldCall) && !isMoved) return 'in place';

  const next = { calls, id: call.physicalResourceId ?? FUTURE_ID };
  if (!mayDeleteSameThing({ calls: before, id: toThingId(id) }, next, stackId)) return 'replaces';
  if (hasNewValue) return calls.create === undefined ? 'in place' : 'fails';
  return calls.update !== undefined || isSameRequest(call, oldCall, stackId) ? 'in place' : 'fails';
}

/** Stands for an ID that the service or the runtime has yet to choose. */
const FUTURE_ID = 'FutureId';

/** `thing` also holds the fixed ID, as `id`, unless that is the name of a listed parameter. */
function listReplaceOn({ thing, update, create = update }: SentCalls): string[] {
  if (!isRecord(thing)) return [];
  return Object.keys(thing).filter((name) => name !== 'id' || isSameValue(thing.id, create?.parameters?.id));
}

/**
 * Distinguishes a new thing from an old one that has the same ID, as in another region. The stack never sees it,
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
  { old, next, hasOnDelete }: Replacement,
  stackId: string,
  run: Run,
): Promise<unknown> {
  const named = [old, next].filter(({ id }) => id === run.id);
  if (named.length === 1) return named[0]?.thing;
  const isRollback = await isRollingBack(stackId, run);
  // Without a Delete, a wrong guess repeats the creation, but loses nothing.
  if (isRollback !== undefined || !hasOnDelete) return isRollback ? next.thing : old.thing;
  throw new Error(
    'Cannot tell a replacement from its rollback, because cloudformation:DescribeStacks did ' +
      'not return the status of this stack. Nothing was changed. Let the function reach CloudFormation.',
  );
}
