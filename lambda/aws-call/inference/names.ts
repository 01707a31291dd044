/**
 * Finds the evidence that an Update renames the thing.
 *
 * A name is a parameter by which an API addresses a thing, such as `SecretId` in DeleteSecret. What is inside a
 * payload, a statement or a message is never one: there, a tenant's name and its quota look alike.
 *
 * The examples show the calls before and after an Update. A parameter without a value is the same in both.
 */
import { ID_REFERENCE, type SentCall, type SentCalls } from '../../../src/wire/aws-call';
import { findPlace, isSameValue } from '../compare';
import {
  deletesById,
  findCreation,
  findFixedId,
  listLeaves,
  listVersions,
  type Change,
  type Version,
} from '../update/change';
import { contains, listChangedPaths, listWords, maySpellSameName, RUNS } from '../update/deletion';

/** Actions that take only what identifies their target, and a few options. */
const REMOVES =
  /^(?:Admin|Batch)?(?:Cancel|De(?:activate|lete|register|tach)|Dis|Re(?:lease|move|set|voke)|Terminate|Un)/i;

/** How AWS's APIs name the parameters that identify something. */
const IDENTIFIER = /(?:Alias|Arn|Bucket|Id|Identifier|Identity|Key|Name|Resource|Url)s?$/i;

/** The values that a removal may have to repeat, although they do not identify its target. */
const SETTING = /(?:Description|Value)s?$/i;

/** A time in seconds or milliseconds, a date, or a time of day. It is new in every deployment, and renames nothing. */
const TIME = /\b(?:\d{10}|\d{13})\b|\d{4}-\d\d-\d\d|\b\d\d:\d\d:\d\d/;

export interface Rename {
  /** The parameter of the creation that has the name. Undefined if it refers to the physical ID for that. */
  readonly parameter?: string;
  readonly from: string;
  readonly to: string;
}

/**
 * Lists the names that change both in the creation and in `onDelete`, or in the creation if there is no `onDelete`.
 *
 *     before  CreateSecret { Name: 'blue' }, DeleteSecret { SecretId: 'blue' }
 *     after   CreateSecret { Name: 'green' }, DeleteSecret { SecretId: 'green' }
 *     result  [{ parameter: 'Name', from: 'blue', to: 'green' }]
 */
export function listRenames(old: Version, next: Version, listLeavesToCompare = listNames): Rename[] {
  const hasOnDelete = old.calls.delete !== undefined && next.calls.delete !== undefined;
  const [before, after] = [old, next].map(({ calls, id }) => {
    const call = hasOnDelete ? calls.delete : findCreation(calls);
    return call && groupByPath(call, listLeavesToCompare(call, hasOnDelete), id);
  });

  return [...(after ?? [])].flatMap(([path, values]) => {
    const oldValues = before?.get(path) ?? [];
    const [[from], [to]] = [oldValues, values];
    if (from === undefined || to === undefined) return [];
    if (values.some((value) => oldValues.some((oldValue) => maySpellSameName(value, oldValue)))) return [];
    return findOrigin(old, next, { from, to }) ?? [];
  });
}

/**
 * Whether `onDelete` goes to another thing, given that a new ID announces one. Then a value of a removal counts as a
 * name if the ID has it, such as the CIDR in RevokeSecurityGroupIngress. A number is an option, except for a port.
 *
 *     before  Authorize… and RevokeSecurityGroupIngress { GroupId, CidrIp: '10.0.0.0/16' }, ID 'allow-10.0.0.0/16'
 *     after   Authorize… and RevokeSecurityGroupIngress { GroupId, CidrIp: '10.1.0.0/16' }, ID 'allow-10.1.0.0/16'
 *     result  true, but false with the IDs 'v1' and 'v2'
 */
export function removesAnotherThing(old: Version, next: Version): boolean {
  const isTarget = ({ keys, value }: Leaf): boolean =>
    /^\d+$/.test(value) ? /Port$/i.test(keys.join('.')) : !SETTING.test(keys.join('.'));
  const listTargets = (call: SentCall): Leaf[] => (REMOVES.test(call.action) ? listValues(call).filter(isTarget) : []);
  const oldId = old.calls.update?.physicalResourceId ?? old.id;
  const isInIds = ({ from, to }: Rename): boolean => contains(oldId, from) && contains(next.id, to);
  return listRenames(old, next).length > 0 || listRenames(old, next, listTargets).some(isInIds);
}

/**
 * Whether the fixed ID changes with the thing's name: it has the name, or the word in which the two names differ.
 *
 *     before  CreateSecret { Name: 'shop-blue' }, ID 'secret-blue'
 *     after   CreateSecret { Name: 'shop-green' }, ID 'secret-green'
 *     result  true, but false with the IDs 'v1' and 'v2'
 */
export function isRenamedWithId(change: Change): boolean {
  const [id, oldId] = [findFixedId(change.calls), findFixedId(change.before)];
  if (id === undefined || oldId === undefined || id === oldId) return false;

  const hasOwnWord = ([ownId, name]: readonly [string, string], others: readonly string[]): boolean =>
    listWords(name).some((word) => contains(ownId, word) && !others.some((other) => contains(other, word)));
  return listRenames(...listVersions(change)).some(
    ({ from, to }) =>
      (overlaps(oldId, from) && overlaps(id, to)) ||
      (hasOwnWord([oldId, from], [id, to]) && hasOwnWord([id, to], [oldId, from])),
  );
}

/**
 * For a resource that has only `onCreate`, lists the parameters with a value that changes together with the fixed ID.
 * `isWhole` is false if the value is only a part of the parameter.
 *
 *     before  PutItem { TableName, Item: { id: { S: 'blue' } } }, ID 'seed-blue'
 *     after   PutItem { TableName, Item: { id: { S: 'green' } } }, ID 'seed-green'
 *     result  [{ parameter: 'Item', isWhole: false }]
 */
export function listParametersInId({ calls, before }: Change): { parameter: string; isWhole: boolean }[] {
  if ([calls, before].some((sent) => (sent.update ?? sent.delete) !== undefined)) return [];
  const [id, oldId] = [findFixedId(calls), findFixedId(before)];
  const { create } = calls;
  if (create === undefined || id === undefined || oldId === undefined || id === oldId || TIME.test(id)) return [];

  return Object.entries(create.parameters ?? {}).flatMap(([parameter, value]) => {
    const old = before.create?.parameters?.[parameter];
    if (isSameValue(value, old) || selectsRunner(create, parameter)) return [];

    const isIn = (candidate: unknown, ownId: string): boolean =>
      typeof candidate === 'string' && contains(ownId, candidate);
    if (isIn(value, id) && isIn(old, oldId)) return { parameter, isWhole: true };

    const [words, oldWords] = [value, old].map((argument) =>
      listLeaves(argument).flatMap((leaf) => listWords(leaf.value)),
    );
    const isNew = (word: string): boolean => !oldWords?.includes(word) && contains(id, word) && !contains(oldId, word);
    return words?.some(isNew) ? { parameter, isWhole: false } : [];
  });
}

/**
 * Returns the parameters of the creation whose change may also point `onDelete` at something else.
 *
 *     before  PutItem { TableName, Item: { id: { S: 'blue' } } }
 *             DeleteItem { TableName, Key: { id: { S: 'blue' } } }
 *     after   PutItem { TableName, Item: { id: { S: 'green' } } }
 *             DeleteItem { TableName, Key: { id: { S: 'green' } } }
 *     result  ['Item']
 */
export function listChangedParameters(old: Version, next: Version, stackId: string): string[] {
  const creation = findCreation(next.calls);
  if (creation === undefined || next.calls.delete === undefined) return [];
  const parameters = listChangedPaths(old, next, stackId).flatMap(
    (path) => /^parameters\.([^.]+)/.exec(path)?.[1] ?? [],
  );
  return [...new Set(parameters)].filter((parameter) => !selectsRunner(creation, parameter));
}

/**
 * Whether an ID that the service has returned, such as an ARN, has the old name, region or account, and no new one.
 * This never holds both for an Update and for its rollback.
 *
 *     before  CreateTopic { Name: 'blue' }, ID from the response
 *     after   CreateTopic { Name: 'green' }, ID from the response
 *     result  true if the current ID is 'arn:aws:sns:…:blue', but false if it is 'arn:aws:sns:…:green'
 */
export function hasOldThingInId({ calls, before, id, stackId }: Change): boolean {
  if (before.create?.physicalResourceIdPath === undefined) return false;
  const toVersion = (sent: SentCalls): Version => ({
    calls: deletesById(sent) ? { ...sent, delete: undefined } : sent,
    id,
  });
  const [old, next] = [before, calls].map((sent) => findPlace(findCreation(sent), stackId));

  const signs = [
    ...listRenames(toVersion(before), toVersion(calls)),
    { from: old?.region, to: next?.region },
    { from: old?.account, to: next?.account },
  ].map(({ from = '', to = '' }) => Number(contains(id, from)) - Number(contains(id, to)));
  return signs.includes(1) && !signs.includes(-1);
}

/**
 * Whether an `onUpdate` sends both the old and the new name, as UpdateUser does.
 *
 *     before  CreateUser { UserName: 'ann' }
 *     after   CreateUser { UserName: 'bob' }, UpdateUser { UserName: 'ann', NewUserName: 'bob' }
 *     result  true, but false with UpdateUser { UserName: 'bob' }
 */
export function canRenameInPlace(old: Version, next: Version): boolean {
  const sends = ({ update }: SentCalls, own: string, other: string): boolean => {
    const values = listLeaves(update?.parameters).map(({ value }) => value);
    // With an ID of its own, the reference would name the new thing, as it does for `AwsCustomResource`.
    const refersToOld = values.includes(ID_REFERENCE) && update?.physicalResourceId === undefined;
    return values.includes(own) && (values.includes(other) || refersToOld);
  };
  return listRenames(old, next).some(({ from, to }) => sends(next.calls, to, from) || sends(old.calls, from, to));
}

/**
 * Whether each ID contains a value that changes in `onDelete`, and none that stays. In `blue-large`, the part that
 * stays may be the name, and the other a setting. A number is more often a size or a version than a name.
 *
 *     before  onDelete Invoke { FunctionName, Payload: '{"name":"blue","size":"small"}' }, ID 'blue-small'
 *     after   onDelete Invoke { FunctionName, Payload: '{"name":"blue","size":"large"}' }, ID 'blue-large'
 *     result  false, but true with the IDs 'small' and 'large'
 */
export function spellsWhatChanges(old: Version, next: Version): boolean {
  const spells = (own: Version, other: Version): boolean => {
    const [values, otherValues] = [listContent(own.calls.delete), listContent(other.calls.delete)];
    const split = (all: string[]): string[] => all.flatMap((value) => value.match(/[^\s"'`,;()]+/g) ?? []);
    const known = split(otherValues);

    const changed = split(values).filter((part) => !known.includes(part) && contains(own.id, part));
    const rest = changed.reduce((id, part) => id.replace(part, ' '), own.id);
    const hasUnchanged = values.some((value) => otherValues.includes(value) && contains(rest, value));
    return changed.some((part) => /\p{L}/u.test(part)) && !hasUnchanged;
  };

  return spells(old, next) && spells(next, old);
}

/**
 * Whether `onDelete` still sends the unchanged fixed ID, as a value of its own.
 *
 *     before  onDelete Invoke { FunctionName, Payload: '{"name":"blue","size":"small"}' }, ID 'blue'
 *     after   onDelete Invoke { FunctionName, Payload: '{"name":"blue","size":"large"}' }, ID 'blue'
 *     result  true, but false if the ID is 'tenant-blue' in both
 */
export function stillSendsId({ calls, before }: Change): boolean {
  const id = findFixedId(calls);
  return id !== undefined && id === findFixedId(before) && listContent(calls.delete).includes(id);
}

/** Whether a parameter only selects what the call runs, as `FunctionName` does. */
function selectsRunner({ action }: SentCall, parameter: string): boolean {
  return RUNS.test(action) && (IDENTIFIER.test(parameter) || /^(?:Qualifier|taskDefinition)$/.test(parameter));
}

type Leaf = ReturnType<typeof listLeaves>[number];

const listValues = ({ parameters }: SentCall): Leaf[] =>
  listLeaves(parameters).filter(({ keys }) => !/Token$/i.test(keys.join('.')));

function listNames(call: SentCall, isOnDelete: boolean): Leaf[] {
  if (RUNS.test(call.action)) return [];

  const leaves = listValues(call);
  const identifiers = leaves.filter(({ keys }) => keys.some((key) => IDENTIFIER.test(key)));
  if (REMOVES.test(call.action)) return leaves.length === 1 ? leaves : identifiers;

  // Other actions also take settings that are identifiers, such as a role or a key.
  const outer = identifiers.filter(({ keys }) => keys.length === 1);
  // ChangeResourceRecordSets has the name of the record inside the change.
  const inner = isOnDelete ? identifiers.filter(({ keys }) => keys.length > 1 && keys.at(-1) === 'Name') : [];
  return [...outer.filter(({ keys }) => outer.length === 1 || isOwnName(call, keys.join(''))), ...inner];
}

function groupByPath({ service, action }: SentCall, leaves: readonly Leaf[], id: string): Map<string, string[]> {
  const values = new Map<string, string[]>();
  for (const { keys, value } of leaves) {
    const path = [service, action.toLowerCase(), ...keys].join('.');
    values.set(path, [...(values.get(path) ?? []), value.replaceAll(ID_REFERENCE, () => id)]);
  }
  return values;
}

/** `Name`, an object's `Key`, or the name of what the action ends with, such as `PolicyName` in PutRolePolicy. */
function isOwnName({ action }: SentCall, parameter: string): boolean {
  const noun = /^(\w*)name$/.exec(parameter.toLowerCase())?.[1];
  return parameter === 'Key' || (noun !== undefined && action.toLowerCase().endsWith(noun));
}

/** Finds where the creation has the old name and the new one. */
function findOrigin(old: Version, next: Version, { from, to }: Rename): Rename | undefined {
  const [before = {}, after = {}] = [old, next].map(({ calls }) => findCreation(calls)?.parameters);
  const has = (value: unknown, name: string): boolean => listLeaves(value).some((leaf) => overlaps(leaf.value, name));
  const parameter = Object.keys(after).find(
    (key) => !isSameValue(before[key], after[key]) && has(before[key], from) && has(after[key], to),
  );
  if (parameter !== undefined) return { parameter, from, to };
  const isNamedById = JSON.stringify(after).includes(ID_REFERENCE) && overlaps(old.id, from) && overlaps(next.id, to);
  return isNamedById ? { from, to } : undefined;
}

/** Lists what a call sends, including the values in JSON strings, but not what it runs. */
function listContent(call: SentCall | undefined): string[] {
  const unpack = (value: string): string[] => {
    try {
      return /^\s*[[{]/.test(value) ? listLeaves(JSON.parse(value)).flatMap((leaf) => unpack(leaf.value)) : [value];
    } catch {
      return [value];
    }
  };

  return listLeaves(call?.parameters)
    .filter(({ keys: [parameter = '', ...inner] }) => inner.length > 0 || !(call && selectsRunner(call, parameter)))
    .flatMap(({ value }) => unpack(value));
}

const overlaps = (one: string, other: string): boolean => contains(one, other) || contains(other, one);
