/** Lists the calls of a resource, checks each, and converts it to the form that the function receives. */
import { Token } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { checkWithInstalledSdk } from './installed-sdk';
import { isPlain, toMembers, MAX_DEPTH } from '../../contract/values';
import { misuse, spellName, spellNames } from '../../private/checks';
import { PASS_A_STRING, warnOfJsonBytes } from '../../private/json-bytes';
import { warnOfLostTokens } from '../../private/lost-tokens';
import { BINARY_PREFIX, MAP_ENTRIES, SentCheck, SentCreate, SentLook } from '../../wire/aws-call';
import { AwsApiCall, AwsChangeCall, AwsStateCall } from '../aws-api-call';
import { AwsCallProps } from '../aws-call-props';
import { joinWords, normalizeAction, normalizeService } from '../model/names';
import { suggest } from '../model/near-names';

/** Any call of an `AwsCall`. */
type AnyCall = AwsStateCall & AwsChangeCall;

/** Any call may have the options of aws-cdk-lib's `AwsSdkCall`. */
const OPTIONS =
  'service action parameters resources iamActions ignoreErrorCodesMatching retryErrorCodesMatching region ' +
  'assumedRoleArn externalId physicalResourceId outputPaths logging apiVersion';
const CHANGE_OPTIONS = `${OPTIONS} expect waitFor`.split(' ');
const STATE_OPTIONS = `${OPTIONS} path values failureValues pendingValues untilGone reasonPath waiter`.split(' ');

/** Returns each call of a resource, with the prop that holds it. */
export function listCalls(props: AwsCallProps): [string, AwsApiCall][] {
  const calls = (['onCreate', 'onUpdate', 'onDelete'] as const).flatMap((name) => [
    { where: spellName(name), call: props[name] },
    { where: `${spellName(name)}.${spellName('waitFor')}`, call: props[name]?.waitFor },
  ]);
  return [...calls, { where: spellName('onRead'), call: props.onRead }].flatMap(
    ({ where, call }): [string, AwsApiCall][] => (call === undefined ? [] : [[where, call]]),
  );
}

/**
 * @param where the prop that holds the call
 * @throws for the first problem
 */
export function renderCall(scope: Construct, where: string, call: AnyCall): SentLook & SentCreate {
  const isState = [spellName('onRead'), spellName('waitFor')].some((name) => where.endsWith(name));
  const unknown = findUnknownOption(call, isState ? STATE_OPTIONS : CHANGE_OPTIONS);
  if (unknown !== undefined) throw misuse(scope, `${where}.${unknown}`);

  const { physicalResourceId, waitFor, iamActions, resources, outputPaths, logging, apiVersion, ...others } = call;
  const service = normalizeService(call.service);
  const sent = {
    ...others,
    service,
    action: normalizeAction(service, call.action),
    waiter: call.waiter && joinWords(call.waiter),
    parameters: encodeParameters(call.parameters),
    waitFor: waitFor && renderCall(scope, `${where}.${spellName('waitFor')}`, waitFor),
    physicalResourceId: physicalResourceId?.id,
    physicalResourceIdPath: physicalResourceId?.responsePath,
  };

  const problem = findProblem(sent) ?? checkWithInstalledSdk(sent)[0];
  if (problem !== undefined) throw misuse(scope, `${where}.${problem}`);
  warnOfJsonBytes(scope, `${where}.parameters`, call.parameters, PASS_A_STRING);
  warnOfLostTokens(scope, { ...others, physicalResourceId: physicalResourceId?.id }, `${where}.`);

  return { ...sent, parameters: sent.parameters && toMembers(mapDeeply(sent.parameters, encodeTokenKeys)) };
}

/** Returns parameters as JSON can hold them. Tokens stay. */
export function encodeParameters(parameters: object | undefined): Record<string, unknown> | undefined {
  return parameters && toMembers(mapDeeply(parameters, encodeScalar));
}

function findProblem(call: SentLook & SentCreate): string | undefined {
  const listGiven = (...names: (keyof typeof call)[]): string[] =>
    names.filter((name) => call[name] !== undefined).map(spellName);

  // JavaScript does not check types.
  if (call.parameters && typeof call.parameters !== 'object') {
    return 'parameters must be an object. Pass the parameters by name, and not as a string of JSON.';
  }
  for (const name of ['ignoreErrorCodesMatching', 'retryErrorCodesMatching'] as const) {
    if (!isPattern(call[name])) return `${spellName(name)} is not a regular expression: ${call[name]}`;
  }

  const [besideWaiter] = listGiven('path', 'values', 'pendingValues', 'untilGone');
  if (call.waiter !== undefined && besideWaiter !== undefined) {
    return `waiter cannot be combined with ${besideWaiter}. Remove one of them.`;
  }
  const [needsPath] = listGiven('values', 'pendingValues');
  if (call.path === undefined && needsPath !== undefined) return `${needsPath} requires path.`;
  if (call.pendingValues !== undefined && call.values === undefined && !call.untilGone) {
    return `${spellName('pendingValues')} requires values or ${spellName('untilGone')}.`;
  }

  return findInvalidCheck(call.expect);
}

/** @param checks the `expect` of a call or a job */
export function findInvalidCheck(checks: readonly SentCheck[] = []): string | undefined {
  if (!Array.isArray(checks) || checks.some((check) => typeof check?.path !== 'string')) {
    return "expect must be a list of conditions that each have a path, such as [{ path: 'statusCode', values: ['200'] }].";
  }
  const [unknown] = checks.flatMap(
    (check) => findUnknownOption(check, ['path', 'values', 'empty', 'reasonPath']) ?? [],
  );
  if (unknown !== undefined) return `expect[].${unknown}`;

  const isAmbiguous = checks.some(({ values, empty }) => values !== undefined && empty);
  return isAmbiguous ? 'expect cannot combine values with empty. Remove one of them.' : undefined;
}

/** JavaScript does not check types. With an ignored `Region`, a call would go elsewhere. */
function findUnknownOption(options: object, known: readonly string[]): string | undefined {
  const [name] = Object.entries(options).find(([key, value]) => value !== undefined && !known.includes(key)) ?? [];
  if (name === undefined) return undefined;
  const fix = suggest(name, known) || ` Remove it, or use one of these: ${known.join(', ')}.`;
  return `${name} is not an option here, and would have no effect.${spellNames(fix)}`;
}

function isPattern(pattern = ''): boolean {
  try {
    return Token.isUnresolved(pattern) || new RegExp(pattern) instanceof RegExp;
  } catch {
    return false;
  }
}

/** Applies `change` to every value, from the inside out. A cycle or deep nesting stays, for the check of properties. */
function mapDeeply(value: unknown, change: (value: unknown) => unknown, around: unknown[] = []): unknown {
  if (Token.isUnresolved(value) || around.includes(value) || around.length > MAX_DEPTH) return value;
  const inner = (member: unknown): unknown => mapDeeply(member, change, [...around, value]);
  if (Array.isArray(value)) return value.map(inner);
  if (!isPlain(value)) return change(value);
  return change(Object.fromEntries(Object.entries(value).map(([name, member]) => [name, inner(member)])));
}

function encodeScalar(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString();
  if (!ArrayBuffer.isView(value)) return value;
  return BINARY_PREFIX + Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('base64');
}

/** A template cannot have an intrinsic function as a key. */
function encodeTokenKeys(value: unknown): unknown {
  if (!isPlain(value) || !Object.keys(value).some((key) => Token.isUnresolved(key))) return value;
  const entries = Object.entries(value)
    .filter(([, member]) => member !== undefined)
    // Go's maps have another order in each run, and so do the numbers in tokens, except for their order.
    .sort(([one], [other]) => one.localeCompare(other, 'en', { numeric: true }));
  return { [MAP_ENTRIES]: entries.map(([key, member]) => ({ key, value: member })) };
}
