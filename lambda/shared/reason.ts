/** Makes the reason that CloudFormation shows out of any value that was thrown. */
import { anyJson } from './any-json';
import { countJsonBytes, isRecord, isNonEmptyString } from './values';

/** More causes would not help the reader. */
const MOST_CAUSES = 20;

/**
 * ANSI sequences, control characters except line feed and tab, and halves of characters.
 *
 * CloudFormation's list of events breaks on them.
 */
const UNREADABLE = new RegExp(
  [
    /\x1b\][^\x07\x1b]*(\x07|\x1b\\)/,
    /[\x1b\x9b]\[?[0-?]*[ -/]*[0-~]/,
    /[\0-\x08\x0b-\x1f\x7f-\x9f]/,
    /[\ud800-\udfff\ufffe\uffff]/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

/** Throws an error. If nobody catches it, the request fails with this message. */
export function failWith(message: string): never {
  throw new Error(message);
}

/** The message of a thrown value and of its causes. Never empty, never throws. */
export function formatError(thrown: unknown): string {
  const texts: string[] = [];
  const told = new Set<unknown>();
  const left: unknown[] = [thrown];
  while (left.length > 0 && texts.length < MOST_CAUSES) {
    const error = left.shift();
    if (told.has(error)) continue;
    told.add(error);
    texts.push(ownMessageOf(error));
    left.unshift(...causesOf(error));
  }
  return texts.join('; caused by: ');
}

function ownMessageOf(thrown: unknown): string {
  try {
    if (hasContent(thrown)) return thrown;
    if (!isRecord(thrown)) return `${hasContent(String(thrown)) ? String(thrown) : '""'} was thrown`;
    const { message, code, name } = thrown;
    const kind = isNonEmptyString(name) && name.toLowerCase() !== 'error' ? ` (${name})` : '';
    if (hasContent(message)) return message + kind;
    // Some errors of Node.js have a code and no message, such as ECONNREFUSED.
    if (hasContent(code)) return code + kind;
    return (thrown instanceof Error ? 'no message' : anyJson(thrown)) + kind;
  } catch {
    return 'an unreadable value was thrown';
  }
}

function causesOf(thrown: unknown): readonly unknown[] {
  try {
    if (!isRecord(thrown)) return [];
    return [thrown.errors, thrown.cause].flat().filter((cause) => cause !== undefined && cause !== null);
  } catch {
    return [];
  }
}

/** Node.js did not find a file beside the code: in Lambda, or in the folder of an asset on a laptop. */
const MISSING_BESIDE_CODE = /\bENOENT\b.*'(?:[/]var[/]task|[^']*[/\\]asset[.]\w+)[/\\]/;

/** A message with what helps, where it does not say that itself. */
export function withFix(message: string): string {
  if (!MISSING_BESIDE_CODE.test(message)) return message;
  const fix = "import the file, and give its extension a `loader`, such as { '.sql': 'text' }";
  return `${message}: \`fromEntry\` deploys code alone; ${fix}`;
}

/** Whether a value is a text with something to read. */
function hasContent(value: unknown): value is string {
  return isNonEmptyString(value) && readable(value).trim() !== '';
}

export function readable(text: string): string {
  return text.replace(UNREADABLE, '');
}

/**
 * The text in at most so many bytes of JSON.
 *
 * The middle is left out, because most tools write first what failed, and last why.
 */
export function shortened(text: string, mostBytes: number): string {
  if (countJsonBytes(text) <= mostBytes) return text;
  const mark = ' … ';
  const room = mostBytes - countJsonBytes(mark);
  const characters = [...text];
  const beginning = fitting(characters, (room * 2) / 3);
  const end = fitting(characters.reverse(), room / 3).reverse();
  return beginning.join('') + mark + end.join('');
}

/** The first characters that take at most so many bytes of JSON. */
function fitting(characters: readonly string[], mostBytes: number): string[] {
  const quotes = 2;
  let bytes = 0;
  const end = characters.findIndex((character) => {
    bytes += countJsonBytes(character) - quotes;
    return bytes > mostBytes;
  });
  return characters.slice(0, end === -1 ? undefined : end);
}

/** In seconds below two minutes, else in minutes. */
export function duration(ms: number): string {
  return ms < 120_000 ? `${(ms / 1000).toFixed(1)} s` : `${(ms / 60_000).toFixed(1)} min`;
}
