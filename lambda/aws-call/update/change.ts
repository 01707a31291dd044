/** The two sets of calls in an Update, and what differs between them. */
import type { SentCall, SentCalls, SentCreate } from '../../../src/wire/aws-call';
import { ID_REFERENCE, isClientToken, isLookup, TOKEN_REFERENCE } from '../../../src/wire/aws-call';
import { isRecord, toRecord } from '../../shared/values';
import { isSameTypedRequest, isSameValue } from '../compare';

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
const CONDITIONS = ['ConditionExpression', 'ConditionalOperator', 'Expected', 'IfMatch', 'IfNoneMatch', 'Overwrite'];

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

/** Whether `onCreate` has an edit that needs an `onUpdate`. Without `onDelete`, it is a seed, which runs once. */
export function needsUpdate({ calls: { create, identity, delete: remove }, before }: Change): boolean {
  if (!create || !identity || !remove || isLookup(create) || !findCreation(before)) return false;

  const isSent = (old?: SentCall) => old?.action === create.action && !differs(create.parameters, old.parameters);
  return !isSent(before.create) && !isSent(before.update);
}

/** Whether parameters differ in more than the conditions and client tokens that `mayTakeOver` asks for. */
function differs(value: unknown, old: unknown, exempt = CONDITIONS): boolean {
  const [own = {}, other = {}] = [value, old].map((one) => toRecord(Array.isArray(one) ? { ...one } : one));
  const names = Object.keys({ ...own, ...other });
  if (names.length === 0) return !isSameValue(value, old) && ![value, old].includes(TOKEN_REFERENCE);

  // DynamoDB's condition has placeholders. With a new one, `UpdateItem` also begins to set the token.
  const conditions = [own.ConditionExpression, other.ConditionExpression];
  const isWritten = (name: string) =>
    [own, other].every((one) => listPlaceholders(one.UpdateExpression).includes(name));
  const placeholders = listPlaceholders(conditions).filter((name) => !isWritten(name));
  const skip = [...exempt, ...placeholders, ...(conditions[0] === conditions[1] ? [] : ['UpdateExpression'])];

  // A row's attribute may have any name, but is never a plain string.
  const isToken = (name: string): boolean => isClientToken(name) && typeof (own[name] ?? other[name]) === 'string';
  const compared = names.filter((name) => !skip.includes(name) && !isToken(name));
  return compared.some((name) => differs(own[name], other[name], name === 'Item' ? [] : skip));
}

const listPlaceholders = (expression: unknown): string[] => String(expression).match(/[#:]\w+/g) ?? [];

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
