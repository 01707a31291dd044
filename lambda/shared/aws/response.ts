/** Converts the responses of AWS's services to values that CloudFormation can transport. */
import { isUtf8 } from 'node:buffer';
import { findFields } from './fields';
import { isRecord, toRecord } from '../values';

/** Lambda's largest synchronous response. It bounds the memory for the body of a large object. */
const MAX_STREAM_BYTES = 6 * 1024 * 1024;

/** Stands for a stream that was too large to read. */
export const TOO_LARGE = Symbol('too large');

/** Replaces a streamed field, which is always at the top level, with its bytes or its list of events. */
export async function readStreams(response: unknown): Promise<unknown> {
  const fields = Object.entries(toRecord(response)).map(async ([name, value]) => [
    name,
    isStream(value) ? await readStream(value) : value,
  ]);
  return Object.fromEntries(await Promise.all(fields));
}

function isStream(value: unknown): value is AsyncIterable<unknown> {
  return isRecord(value) && Symbol.asyncIterator in value;
}

async function readStream(stream: AsyncIterable<unknown>): Promise<unknown> {
  const chunks: Uint8Array[] = [];
  const events: unknown[] = [];
  let bytes = 0;

  for await (const part of stream) {
    if (part instanceof Uint8Array) chunks.push(part);
    else events.push(part);
    bytes += part instanceof Uint8Array ? part.length : JSON.stringify(part).length;
    if (bytes > MAX_STREAM_BYTES) return TOO_LARGE;
  }

  return events.length > 0 ? events : Buffer.concat(chunks);
}

/** Returns the fields at these paths, and leaves out those that the response lacks. */
export function pickFields(response: unknown, paths: readonly string[] = []): Record<string, unknown> {
  return Object.fromEntries(
    paths.flatMap((path) => {
      const [field] = findFields(response, path);
      if (toRecord(response)[path.split('.')[0] ?? ''] === TOO_LARGE) {
        throw new Error(`Cannot read ${path}, because the response has more than 6 MB.`);
      }
      return field === undefined ? [] : [[path, toOutput(field)]];
    }),
  );
}

/** Scalars and lists of them stay as they are. Anything else becomes a JSON string. */
export function toOutput(field: unknown): unknown {
  const value = toJson(field);
  return [value].flat().some((element) => typeof element === 'object') ? JSON.stringify(value) : value;
}

/** Binary data is decoded to a string if it is valid UTF-8, and base64 otherwise. */
function toJson(value: unknown): unknown {
  if (value instanceof Uint8Array) return Buffer.from(value).toString(isUtf8(value) ? 'utf8' : 'base64');
  if (value instanceof Date) return value.toISOString();
  // The SDK returns JSON strings as objects of a subclass of String.
  if (typeof value === 'bigint' || value instanceof String) return String(value);
  if (Array.isArray(value)) return value.map(toJson);
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, toJson(member)]));
}
