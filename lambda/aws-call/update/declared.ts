/**
 * Plans the Update of an `AwsCall` that declares its `identity`.
 *
 * | what changes                                            | what happens                                               |
 * |---------------------------------------------------------|------------------------------------------------------------|
 * | the number of values, if planners.ts sends it here      | the Update fails before any call                           |
 * | a value of `identity`, or the thing's region or account | `onCreate`, and `onDelete` for the old thing               |
 * | anything else                                           | `onUpdate`, if it, its request, its ID or `rerunOn` is new |
 *
 * No fixed ID causes a replacement, and the guess from words (deletion.ts) can only fail one.
 */
import { deletesById, listLeaves, listVersions, type Change } from './change';
import {
  ADDED_UPDATE,
  DELETES_BY_ID,
  INVALID_CALL,
  LOOKUP,
  NEW_CHECK,
  NEW_OUTPUT,
  NEW_REQUEST,
  RERUN,
  SECRETS_UNAVAILABLE,
  UNSAFE_DELETE,
  updateIf,
} from './common-rules';
import { contains, mayDeleteSameThing, maySpellSameName, omitFunctionVersion, RUNS } from './deletion';
import { ASK, inDeployment, NO_CALL, type Planner } from './facts';
import { CANNOT_ASK, MAY_BE_SAME_NAME, MAY_BE_SAME_PLACE, MAY_DELETE_BOTH, OTHER_LENGTH } from './reasons';
import type { SentCall, SentCalls } from '../../../src/wire/aws-call';
import type { Properties } from '../../runtime';
import { findPlace, hasNewFixedId, isSameRequest, isSameValue } from '../compare';
import { hasOneEndpoint } from '../sdk';

/** Whether both sides of an Update declare values that can be compared. */
export const isDeclared = ({ calls, before }: Change): boolean =>
  calls.identity !== undefined && calls.identity.length === before.identity?.length;

/** Frozen, because the physical IDs of deployed things hold its fingerprint. */
export const identifyDeclared = (calls: SentCalls, stackId: string): Properties => ({
  ...Object.fromEntries((calls.identity ?? []).entries()),
  ...findPlace(findMainCall(calls), stackId),
});

export const DECLARED: Planner = {
  identify: (calls, { stackId }) => identifyDeclared(calls, stackId),

  keepOrReplace: {
    rules: [
      { name: 'other-length', decide: (change) => (isDeclared(change) ? undefined : { fail: OTHER_LENGTH }) },
      {
        name: 'same-identity',
        decide: (change) => (listNewValues(change).length > 0 || isMoved(change) ? undefined : 'keep'),
      },
      {
        name: 'may-be-same-name',
        decide: (change) => {
          const isRespelled = listNewValues(change).every(([from, to]) => maySpellSameName(from, to));
          const deletes = (change.before.delete ?? change.calls.delete) !== undefined;
          return isRespelled && deletes && !isMoved(change) ? { fail: MAY_BE_SAME_NAME } : undefined;
        },
      },
      {
        // Any other difference between the two `onDelete`s may be a setting.
        name: 'delete-ignores-identity',
        decide: (change) => (isMoved(change) || followsIdentity(change) ? undefined : { fail: MAY_DELETE_BOTH }),
      },
      {
        name: 'may-delete-both',
        decide: (change) => {
          if (renamesArgument(change)) return undefined;
          // The thing keeps its ID when a fixed ID changes, so that of the old calls may never have been used.
          const [old, next] = listVersions(change);
          if (!mayDeleteSameThing({ ...old, id: change.id }, next, change.stackId)) return undefined;
          return { fail: listNewValues(change).length > 0 ? MAY_DELETE_BOTH : MAY_BE_SAME_PLACE };
        },
      },
    ],
    otherwise: { name: 'new-identity', decide: () => 'replace' },
  },

  // No fingerprint fits a thing that was created before the declaration.
  createOrUpdate: {
    rules: [
      { name: 'deployment', decide: (facts) => inDeployment(facts, 'create') },
      { name: 'rollback', decide: ({ direction }) => (direction === 'rollback' ? 'update' : undefined) },
      {
        name: 'id-is-a-value',
        decide: (facts) => {
          const [isOld, isNew] = [0, 1].map((side) => listNewValues(facts).some((pair) => pair[side] === facts.id));
          if (isOld === isNew || !isDeclared(facts)) return undefined;
          return isOld ? 'create' : 'update';
        },
      },
    ],
    // Success would skip the replacement. The runtime's note lets the rollback of this failure succeed.
    otherwise: { name: 'cannot-ask', decide: () => ({ fail: CANNOT_ASK }) },
  },

  chooseCall: {
    rules: [
      INVALID_CALL,
      SECRETS_UNAVAILABLE,
      LOOKUP,
      {
        // The failed replacement never touched the thing. Only secret outputs need a call, because nothing keeps them.
        name: 'replacement-failed',
        decide: (facts) => {
          const {
            calls: { create, update, noEcho },
            skipsReplacement,
            isReused,
            stackId,
            direction,
          } = facts;

          const mayCreate = create === undefined || isSameRequest(create, update, stackId);
          if (!skipsReplacement || isReused || (noEcho && !mayCreate)) return undefined;
          if (isDeclared(facts)) return NO_CALL;
          // The fingerprint also fits a deployment that returns to the length with which the thing was created.
          if (direction === undefined) return ASK;
          return direction === 'deployment' ? undefined : NO_CALL;
        },
      },
      NEW_REQUEST,
      RERUN,
      // `AwsCustomResource` has no `rerunOn`, so apps put the hash of a script into the ID.
      updateIf('new-id', (update, { calls, before }) => {
        const isTimed = changesWithTime(update.physicalResourceId, before.update?.physicalResourceId);
        return hasNewFixedId(update, before.update) && calls.rerunOn === undefined && !isTimed;
      }),
      NEW_OUTPUT,
      ADDED_UPDATE,
      NEW_CHECK,
    ],
    otherwise: { name: 'nothing-to-send', decide: () => NO_CALL },
  },

  keepOrChangeId: {
    rules: [UNSAFE_DELETE, DELETES_BY_ID],
    otherwise: { name: 'deletes-by-identity', decide: () => 'keep' },
  },
};

/** The time since 1970 in seconds or a fraction of them, a date, or a time of day. */
const TIME =
  /(?<!\d)1[5-9]\d{8}(?:\d{3}){0,3}(?!\d)|\d{4}-\d\d-\d\d(?:[T _-]\d\d(?:[-:_.]?\d\d){1,2}(?![\da-f]))?|\d\d?:\d\d:\d\d/g;

/** A time without separators. The names of migrations begin with one, too. */
const COMPACT_TIME = /20\d\d[01]\d[0-3]\d[T_-]?\d{4,}/;

/** The digits of a hash or a UUID may look like a time. But a time may also follow a word such as `seed`. */
const HASH = /(?![a-f]+1[5-9]\d{11}(?![\da-f]))(?=\d*[a-f])[\da-f]{16,}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;

/** Such an ID is new in every deployment, although the app has not changed. A time that stays is only a name. */
function changesWithTime(id = '', oldId = ''): boolean {
  const ids = [id, oldId];
  const [times, oldTimes] = ids.map((fixedId) => String(fixedId.replace(HASH, ' ').match(TIME)));
  if (times !== oldTimes) return true;
  return new Set(ids.map((fixedId) => fixedId.replace(COMPACT_TIME, ''))).size === 1;
}

const findMainCall = (calls: SentCalls): SentCall | undefined => calls.create ?? calls.update ?? calls.delete;

/** Lists the old and the new form of each value that changes. */
function listNewValues({ calls, before }: Change): [from: string, to: string][] {
  const toString = (value: unknown): string => (typeof value === 'object' ? JSON.stringify(value) : String(value));
  return (calls.identity ?? []).flatMap((value, index): [string, string][] => {
    const old = before.identity?.[index];
    return isSameValue(old, value) ? [] : [[toString(old), toString(value)]];
  });
}

/** All versions and aliases of a function act on the same things, so those are not listed. */
const listDeleteValues = ({ delete: remove }: SentCalls): string[] =>
  listLeaves(remove && omitFunctionVersion(remove)).map(({ value }) => value);

/**
 * Whether `onDelete` refers to the physical ID, or changes with a value of `identity`: it has that value, or a part of
 * it, as a role's name is a part of its ARN.
 */
function followsIdentity(change: Change): boolean {
  const follows = (calls: SentCalls, value: string, other: string): boolean => {
    const [own, others] = [value.toLowerCase(), other.toLowerCase()];
    const sent = listDeleteValues(calls).map((argument) => argument.toLowerCase());
    const hasWhole =
      JSON.stringify(calls.delete?.parameters ?? {})
        .toLowerCase()
        .includes(own) || contains(sent.join(' '), own);
    const hasPart = sent.some((argument) => contains(own, argument) && !contains(others, argument));
    return calls.delete === undefined || deletesById(calls) || hasWhole || hasPart;
  };

  return listNewValues(change).some(
    ([from, to]) => follows(change.before, from, to) && follows(change.calls, to, from),
  );
}

/**
 * Whether `onDelete` runs something, and one of its arguments changes exactly as a value of `identity` does. A list
 * such as `['drop', name]` is a command there, although it overlaps the next one as a list of things would.
 */
function renamesArgument(change: Change): boolean {
  const { calls, before } = change;
  const [oldValues, values] = [listDeleteValues(before), listDeleteValues(calls)];
  if (!RUNS.test(calls.delete?.action ?? '') || oldValues.length !== values.length) return false;

  const pairs = listNewValues(change);
  // A value with a separator may itself be a list, which overlaps the next one.
  if (pairs.flat().some((value) => /[\s,;|]/.test(value))) return false;
  // In a list of things, a value may only have moved to another position.
  if (pairs.some(([from, to]) => values.includes(from) || oldValues.includes(to))) return false;

  return pairs.some(([from, to]) =>
    oldValues.some((value, index) => value.includes(from) && value.split(from).join(to) === values[index]),
  );
}

/** The name of a bucket means the same in every region and account. A global service has no regions. */
function isMoved({ calls, before, stackId }: Change): boolean {
  const [old, next] = [findMainCall(before), findMainCall(calls)];
  if (old === undefined || next === undefined || next.service === 's3') return false;
  const [from, to] = [findPlace(old, stackId), findPlace(next, stackId)];
  if (from.account !== to.account) return true;
  return from.region !== to.region && hasOneEndpoint(next.service, from.region, to.region) !== true;
}
