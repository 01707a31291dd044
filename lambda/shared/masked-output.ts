/**
 * Masks secrets in everything that a process writes to its log. python/custom_resource_kit/_masked_output.py is its twin.
 *
 * It searches finished lines, so it never formats or reads a logger's arguments. A write without a secret is unchanged.
 *
 * | who writes                          | through                                     |
 * |-------------------------------------|---------------------------------------------|
 * | Powertools, winston, `console.dir`  | `process.stdout` and `process.stderr`       |
 * | pino                                | `fs.writeSync` or `fs.write`, to those      |
 * | `console` in Lambda                 | `fs.writeSync`, to a descriptor of its own  |
 * | Lambda or Node.js, after a crash    | the invocation's result, or native code     |
 */
import { FormIndex, type Occurrence, replaceOccurrences } from './form-index';
import { listCredentialForms } from './secret-forms';
import { parseJson, toRecord } from './values';

type WriteSync = (fd: number, bytes: Uint8Array) => number;

/** Lambda's header before each line: its type, its length and its time. See `writeFrame` in aws-lambda-ric. */
const HEADER = { bytes: 16, typePrefix: 0xa55a00, lengthOffset: 4 };

/** Matches the start of a line, a string of JSON, and what precedes a value. The last counts only after a string. */
const JSON_TOKEN = /^[^"\n]+|"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|([:,[] ?)/gm;

const credentials = new FormIndex();
let isInstalled = false;

/** Masks a secret until the process ends. Before its first secret, the process is left as it is. */
export function maskInOutput(secret: unknown): void {
  const forms = listCredentialForms(secret);
  credentials.add(forms);

  // Outside Lambda, the process may belong to a test runner.
  if (isInstalled || forms.length === 0 || !process.env.AWS_LAMBDA_RUNTIME_API) return;
  isInstalled = true;
  maskStreams();
  maskDescriptors();
  maskCrashes();
}

/** Replaces the secrets of `maskInOutput`. A line of JSON stays valid. */
export function maskCredentials(text: string): string {
  const found = omitPartsOfNumbers(text, credentials.find(text));
  const ofJson = new Set([...new Set(found.map(({ form }) => form))].filter((form) => parseJson(form) !== undefined));

  const separators = ofJson.size === 0 ? [] : [...text.matchAll(JSON_TOKEN)].filter(([, separator]) => separator);
  const values = new Set(separators.map((separator) => separator.index + separator[0].length));
  return replaceOccurrences(text, found, ({ at, form }) => (values.has(at) && ofJson.has(form) ? '"***"' : '***'));
}

/** A timestamp may contain the digits of a PIN. Those of an adjacent password or a URL's escape do not count. */
function omitPartsOfNumbers(text: string, found: readonly Occurrence[]): Occurrence[] {
  const edges = new Set(found.flatMap(({ at, form }) => (/^\d+$/.test(form) ? [] : [at, at + form.length])));

  return found.filter(({ at, form }) => {
    const end = at + form.length;
    const [before, after] = [text.slice(Math.max(at - 3, 0), at), text.slice(end, end + 2)];
    return edges.has(at) || edges.has(end) || !(/(?<!%\d)\d[.]?$/.test(before) || /^[.]?\d/.test(after));
  });
}

/** Returns undefined if the chunk has no secret. */
function maskChunk(chunk: unknown): Buffer | undefined {
  if (typeof chunk !== 'string' && !(chunk instanceof Uint8Array)) return undefined;

  const text = typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk);
  const masked = maskCredentials(text);
  return masked === text ? undefined : Buffer.from(masked);
}

function maskStreams(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.write = new Proxy(stream.write, {
      apply: (write, self, [chunk, ...rest]) => Reflect.apply(write, self, [maskChunk(chunk) ?? chunk, ...rest]),
    });
  }
}

function maskDescriptors(): void {
  const fs = process.getBuiltinModule('fs');
  const { writeSync } = fs;
  /** A header waits for its line, whose length may change. */
  const headers = new Map<number, Buffer>();

  /** Returns the number of bytes that the caller has passed, or undefined if it must write them itself. */
  const writeMasked = ([fd, chunk, range]: readonly unknown[]): number | undefined => {
    // No logger writes a range of a buffer.
    const isWhole =
      typeof chunk === 'string' || (Buffer.isBuffer(chunk) && ['undefined', 'function'].includes(typeof range));
    if (typeof fd !== 'number' || !isWhole) return undefined;

    const header = headers.get(fd);
    if (header === undefined && isHeader(chunk)) {
      headers.set(fd, Buffer.from(chunk));
      return chunk.length;
    }

    const masked = header !== undefined || fd === 1 || fd === 2 ? maskChunk(chunk) : undefined;
    if (header !== undefined) {
      headers.delete(fd);
      if (masked !== undefined) header.writeInt32BE(masked.length, HEADER.lengthOffset);
      writeAll(writeSync, fd, header);
    }

    if (masked === undefined) return undefined;
    writeAll(writeSync, fd, masked);
    return Buffer.byteLength(chunk);
  };

  fs.writeSync = new Proxy(writeSync, {
    apply: (write, self, given) => writeMasked(given) ?? Reflect.apply(write, self, given),
  });
  fs.write = new Proxy(fs.write, {
    apply: (write, self, given) => {
      const length = writeMasked(given);
      if (length === undefined) Reflect.apply(write, self, given);
      else process.nextTick(given.at(-1), null, length, given[1]);
    },
  });
  process.getBuiltinModule('module').syncBuiltinESMExports();
}

function isHeader(chunk: string | Buffer): chunk is Buffer {
  if (typeof chunk === 'string' || chunk.length !== HEADER.bytes) return false;
  // The time keeps a piece of a binary file from looking like a header.
  const ageMs = Date.now() - Number(chunk.readBigInt64BE(8)) / 1000;
  return chunk.readUIntBE(0, 3) === HEADER.typePrefix && Math.abs(ageMs) < 60_000;
}

/** The caller cannot continue a partial write, because it has other bytes. */
function writeAll(writeSync: WriteSync, fd: number, bytes: Buffer): void {
  let rest = bytes;
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(fd, rest));
    } catch (error) {
      // The pipe is full until its reader has caught up.
      if (toRecord(error).code !== 'EAGAIN') throw error;
    }
  }
}

function maskCrashes(): void {
  process.emit = new Proxy(process.emit, {
    apply: (emit, self, given) => {
      const [event, error, ...rest] = given;
      if (event !== 'uncaughtException' && event !== 'unhandledRejection') return Reflect.apply(emit, self, given);

      // Without a listener, Node.js prints the error with all its members, and ends the process.
      if (event === 'uncaughtException' && process.listenerCount(event) === 0) exitIfSecret(error);
      return Reflect.apply(emit, self, [event, maskError(error), ...rest]);
    },
  });
}

function exitIfSecret(error: unknown): void {
  const report = maskChunk(`${process.getBuiltinModule('util').inspect(error, { depth: 5 })}\n`);
  if (report === undefined) return;

  writeAll(process.getBuiltinModule('fs').writeSync, 2, report);
  process.exit(1);
}

/** Lambda's listeners send these members as the invocation's result. The error keeps its identity for the others. */
function maskError(error: unknown): unknown {
  if (typeof error === 'string') return maskCredentials(error);
  if (!(error instanceof Error)) return error;

  for (const name of ['stack', 'message'] as const) {
    const masked = maskChunk(error[name]);
    if (masked !== undefined) Reflect.defineProperty(error, name, { value: masked.toString() });
  }
  return error;
}
