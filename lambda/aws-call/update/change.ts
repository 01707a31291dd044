/** The two sets of calls in an Update, and what differs between them. */
import { ID_REFERENCE, isLookup, type SentCall, type SentCalls, type SentCreate } from '../../../src/wire/aws-call';
import { isRecord } from '../../shared/values';
import { isSameTypedRequest } from '../compare';

export interface Change {
  readonly calls: SentCalls;
  readonly before: SentCalls;
  readonly stackId: string;
  /** The physical ID of the current thing, as calls refer to it. */
  readonly id: string;
}

/** The calls of one deployment, and the physical ID that they refer to. */
export interface Version {
  readonly calls: SentCalls;
  readonly id: string;
}

/** Stands for an ID that the service or the runtime has yet to choose. */
const FUTURE_ID = 'FutureId';

export const findCreation = ({ create, update }: SentCalls): SentCreate | undefined => create ?? update;

/** Whether there is no call other than `onRead`. Then there is no thing to create, orphan or restore. */
export const onlyReads = (calls: SentCalls): boolean => (findCreation(calls) ?? calls.delete) === undefined;

/** See gates.ts. */
export function isGate({ calls, before, stackId }: Change): boolean {
  const call = calls.update ?? calls.create;
  if (call === undefined || calls.delete !== undefined) return false;

  const isRepeated = calls.update !== undefined && isSameTypedRequest(calls.update, before.update, stackId);
  return isLookup(call) || isRepeated;
}

export const findFixedId = ({ create, update }: SentCalls): string | undefined =>
  create?.physicalResourceId ?? update?.physicalResourceId;

/**
 * Returns the old and the new version of a replacement. A fixed ID counts as the template has it, so that a
 * replacement and its rollback look the same.
 */
export function listVersions({ calls, before, id }: Change): [Version, Version] {
  return [
    { calls: before, id: findCreation(before)?.physicalResourceId ?? id },
    { calls, id: findCreation(calls)?.physicalResourceId ?? FUTURE_ID },
  ];
}

/** Returns the old and the new version of an update in place, which may give the thing a new ID. */
export const listVersionsById = ({ calls, before, id }: Change, newId = id): [Version, Version] => [
  { calls: before, id },
  { calls, id: newId },
];

export const refersToId = (call?: SentCall): boolean => JSON.stringify(call?.parameters ?? {}).includes(ID_REFERENCE);

export const deletesById = (calls: SentCalls): boolean => refersToId(calls.delete);

/** Lists the strings and numbers in a value, at any depth, with the keys that lead to them. */
export function listLeaves(value: unknown, keys: readonly string[] = []): { keys: readonly string[]; value: string }[] {
  if (Array.isArray(value)) return value.flatMap((element) => listLeaves(element, keys));
  if (isRecord(value)) return Object.entries(value).flatMap(([key, member]) => listLeaves(member, [...keys, key]));
  return typeof value === 'string' || typeof value === 'number' ? [{ keys, value: String(value) }] : [];
}
