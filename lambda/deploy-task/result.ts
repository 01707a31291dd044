/** Judges the result of a job that has ended without an error. */
import { quoteJob } from './reason';
import type { SentCheck } from '../../src/wire/aws-call';
import { isNotFound } from '../shared/aws/errors';
import { findUnmetCheck, isEmpty, quoteField } from '../shared/aws/expect';
import { findFields } from '../shared/aws/fields';
import { isRecord, toRecord } from '../shared/values';

const FAILED = /^(?:fail(?:ed|ure)?|error|fatal)$/i;
const STATUS_CODE = /^(?:http_?)?(?:status|code|status_?code)$/i;

type Sign = readonly [name: RegExp, matches: (value: unknown) => boolean];

/** Python's `str(None)` is the first. */
const NO_ERROR = /^(?:none|null|ok|success)$/i;

const isSet = (value: unknown): boolean =>
  Boolean(value) && !isEmpty(value) && !(typeof value === 'string' && NO_ERROR.test(value));

/** How functions commonly report a failure instead of throwing it. */
const FAILURE: readonly Sign[] = [
  [/^(?:status|state|result|outcome|severity)$/i, (value) => FAILED.test(String(value))],
  [STATUS_CODE, (value) => /^[45]\d\d$/.test(String(value))],
  [/^(?:ok|success|successful|succeeded)$/i, (value) => value === false],
  [/^(?:exit|return)_?code$/i, (value) => /^-?[1-9]\d*$/.test(String(value))],
  // JSON keeps `$fault` of the AWS SDK's errors, `syscall` of those of Node.js, and `sqlState` or `name` of a driver's.
  [/^(?:error_?(?:message|type)|\$fault|syscall)$/i, isSet],
  [/^sql_?state$/i, (value) => /^(?!0[0-2])[\dA-Z]{5}$/.test(String(value))],
  [/^name$/, (value) => /^[A-Z]\w+(?:Error|Exception)$/.test(String(value))],
  // In JSON, any other `Error` is an empty object.
  [/^(?:err|error)$/i, (value) => isRecord(value) || isSet(value)],
];

/** A job that has succeeded may list the rows that it has skipped. */
const SKIPPED: readonly Sign[] = [[/^errors$/i, isSet]];

/** The job itself is broken, as with `ModuleNotFoundError` or `NoSuchMethodError`. */
const MISSING_CODE = /^(?:java\.|Runtime\.|(?:Module|Class|File|Handler)NotFound|NoSuch(?:Method|Field))/;

const GONE: readonly Sign[] = [
  [STATUS_CODE, (value) => /^(?:404|410)$/.test(String(value))],
  [/^(?:name|error_?type)$/i, (name) => isNotFound({ name }) && !MISSING_CODE.test(String(name))],
];

export interface Suspicion {
  /** What the job has returned, such as `a result with ok: false`. */
  readonly sign: string;
  readonly isFailure: boolean;
}

/** @throws unless the result meets the job's `expect` */
export function checkResult(result: unknown, expect: readonly SentCheck[] = []): void {
  for (const { reasonPath, ...check } of expect) {
    // A migration with nothing to do returns an empty list of results.
    const unmet = findUnmetCheck([check], result, String, { quote: quoteResult, acceptsEmptyList: true });
    if (unmet === undefined) continue;

    const reasons = reasonPath === undefined ? [] : findFields(result, reasonPath).flat().flatMap(readMessage);
    throw new Error(
      [`reports that ${check.path === '' ? 'its result' : ''}${unmet}`, ...reasons.map(quoteJob)].join(' '),
    );
  }
}

/**
 * Judges the result of a job without `expect`.
 *
 * | the result                                                  | the job                               |
 * |-------------------------------------------------------------|---------------------------------------|
 * | has a sign of failure, but `onDestroy` found its thing gone | succeeds with a warning               |
 * | has a sign of failure                                       | fails, except in a rollback (run.ts)  |
 * | is `false`, or lists `errors`                               | succeeds with a warning               |
 * | is anything else                                            | succeeds                              |
 */
export function judgeResult(result: unknown, isOnDestroy: boolean): Suspicion | undefined {
  const failure = typeof result === 'string' && FAILED.test(result) ? quoteResult(result) : findSign(result, FAILURE);
  if (failure && isOnDestroy && findSign(result, GONE)) return { sign: failure, isFailure: false };
  if (failure) return { sign: failure, isFailure: true };

  const doubt = result === false ? quoteResult(result) : findSign(result, SKIPPED);
  return doubt ? { sign: doubt, isFailure: false } : undefined;
}

/** @returns the end of a failure's reason. A stack that is being deleted cannot get an `expect` any more. */
export function describeFailure(
  sign: string,
  { requestType, logicalResourceId }: { readonly requestType: string; readonly logicalResourceId: string },
): string {
  const fix =
    requestType === 'Delete'
      ? `To delete the stack without the job, run aws cloudformation delete-stack with --retain-resources ${logicalResourceId}`
      : `If that is a success, ${DECLARE_SUCCESS}`;
  return `has returned ${sign}. ${fix}`;
}

/** @returns the end of a warning */
export function describeDoubt(sign: string): string {
  return `has returned ${sign}, but counts as a success. To decide yourself, ${DECLARE_SUCCESS}.`;
}

const DECLARE_SUCCESS = "declare a successful result in the job's option expect. An empty list accepts every result";

/** Of an error's object, only the message is shown. */
function readMessage(field: unknown): string[] {
  const message = isRecord(field) ? (field.message ?? field.errorMessage) : field;
  return message === undefined || typeof message === 'object' ? [] : [String(message)];
}

function findSign(result: unknown, signs: readonly Sign[]): string | undefined {
  const [name, value] =
    Object.entries(toRecord(result)).find((field) =>
      signs.some(([pattern, matches]) => pattern.test(field[0]) && matches(field[1])),
    ) ?? [];
  return name && `a result with ${name}: ${quoteResult(value)}`;
}

/** The object of an error may contain a client's configuration. Quoting a string first would hide a password's pattern. */
function quoteResult(field: unknown): string {
  if (typeof field === 'object' && field !== null) return Array.isArray(field) ? 'a list' : 'an object';
  return typeof field === 'string' ? `"${quoteJob(field)}"` : quoteField(field);
}
