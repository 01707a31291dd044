/** Judges the result of a job that has ended without an error. */
import { quoteJob } from './reason';
import type { SentCheck } from '../../src/wire/aws-call';
import { findUnmetCheck, isEmpty, quoteField } from '../shared/aws/expect';
import { findFields } from '../shared/aws/fields';
import { isRecord, toRecord } from '../shared/values';

const FAILED = /^(?:fail(?:ed|ure)?|error|fatal)$/i;

/** How functions commonly report a failure instead of throwing it. This is a guess, so it only causes a warning. */
const SIGNS: readonly (readonly [name: RegExp, isFailure: (value: unknown) => boolean])[] = [
  [/^(?:status|state|result|outcome|severity)$/i, (value) => FAILED.test(String(value))],
  [/^(?:http_?)?(?:status|code|status_?code)$/i, (value) => /^[45]\d\d$/.test(String(value))],
  [/^(?:ok|success|successful|succeeded)$/i, (value) => value === false],
  [/^(?:exit|return)_?code$/i, (value) => /^-?[1-9]\d*$/.test(String(value))],
  [/^(?:errors|error_?(?:message|type))$/i, (value) => Boolean(value) && !isEmpty(value)],
  // In JSON, an `Error` is an empty object.
  [/^(?:err|error)$/i, (value) => isRecord(value) || (Boolean(value) && !isEmpty(value))],
];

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

/** @returns the end of a warning, if the result looks like a failure */
export function describeSuspectResult(result: unknown): string | undefined {
  const sign = findSign(result);
  return (
    sign &&
    `has returned ${sign}, but any result counts as a success. To fail the deployment, declare the result ` +
      "of a success in the job's option expect. To accept every result, set expect to an empty list."
  );
}

/** Of an error's object, only the message is shown. */
function readMessage(field: unknown): string[] {
  const message = isRecord(field) ? (field.message ?? field.errorMessage) : field;
  return message === undefined || typeof message === 'object' ? [] : [String(message)];
}

function findSign(result: unknown): string | undefined {
  if (result === false || (typeof result === 'string' && FAILED.test(result))) return quoteResult(result);
  const [name, value] =
    Object.entries(toRecord(result)).find((field) =>
      SIGNS.some(([pattern, isFailure]) => pattern.test(field[0]) && isFailure(field[1])),
    ) ?? [];
  return name && `a result with ${name}: ${quoteResult(value)}`;
}

/** The object of an error may contain a client's configuration. Quoting a string first would hide a password's pattern. */
function quoteResult(field: unknown): string {
  if (typeof field === 'object' && field !== null) return Array.isArray(field) ? 'a list' : 'an object';
  return typeof field === 'string' ? `"${quoteJob(field)}"` : quoteField(field);
}
