/** Removes credentials from a thrown or logged value. An HTTP client's response and error both carry the request. */
import { isRecord, toRecord } from './values';

/** The status and the body of a response, under the names that axios, got, Octokit and others give them. */
const STATUS_AND_BODY = ['status', 'statusCode', 'statusText', 'statusMessage', 'data', 'body', 'text'];

/** An author may throw an object that only looks like a response. */
const EXPLANATIONS = ['message', 'code', 'error', 'errors', 'detail'];

const OMITTED = '[omitted]';

/**
 * A replacer for `stringifyAny`. It reduces a response to its status and body, and omits requests and headers.
 *
 * @param original the member before its `toJSON`. Many clients have getters, which the result of that lacks
 */
export function omitRequests(value: unknown, name: string, original: unknown): unknown {
  if (name === 'rawHeaders') return OMITTED;
  if (!isRecord(original) || original instanceof Error) return value;

  const { status, statusCode, headers, method } = original;
  const isResponse = isRecord(headers) && typeof (status ?? statusCode) === 'number';
  if (isResponse) return Object.fromEntries([...STATUS_AND_BODY, ...EXPLANATIONS].map((key) => [key, original[key]]));

  const isRequest = isRecord(headers) && typeof method === 'string';
  return isRequest || isStream(original) || name === 'headers' ? OMITTED : value;
}

/** A request of Node.js is a stream. So is an unread body, whose socket leads to the request. */
function isStream(value: unknown): boolean {
  const { pipe, pipeTo } = toRecord(value);
  return typeof (pipe ?? pipeTo) === 'function';
}
