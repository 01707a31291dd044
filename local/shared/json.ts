import { parseJson } from '../../lambda/shared/values';
import { toMembers } from '../../src/contract/values';

export { isRecord, toRecord } from '../../lambda/shared/values';

/** Returns the message of any thrown value, including errors from another realm, which test runners create. */
export function getErrorMessage(error: unknown): string {
  const { message } = toMembers(error);
  return typeof message === 'string' ? message : String(error);
}

/** Parses a string as JSON, or returns it unchanged if it is not JSON. */
export function tryParseJson(json: string): unknown {
  const value = parseJson(json);
  return value === undefined ? json : value;
}

/** Makes the compiler check that a `switch` is exhaustive. */
export function unreachable(value: never): never {
  throw new Error(`Unexpected value: ${JSON.stringify(value)}`);
}
