/** Builds the failure reason that CloudFormation displays from any thrown value. */
import { stringifyAny } from './any-json';
import { omitRequests } from './http-objects';
import { countJsonBytes, isRecord, isNonEmptyString } from './values';

/** More causes would not help the reader. */
const MAX_CAUSES = 20;

/**
 * ANSI escape sequences, control characters other than line feed and tab, and unpaired surrogates.
 *
 * They break CloudFormation's list of stack events.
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

/** Throws an error. Unless it is caught, the request fails with this message. */
export function failWith(message: string): never {
  throw new Error(message);
}

/** Joins messages with spaces. Adds a period after each one that lacks it, except the last. */
export function joinSentences(messages: readonly string[]): string {
  return messages.reduce((joined, next) => `${joined}${/[.!?]$/.test(joined) ? '' : '.'} ${next}`);
}

/** Returns the message of a thrown value, followed by those of its causes. Never returns an empty string or throws. */
export function formatError(thrown: unknown): string {
  const messages: string[] = [];
  const seen = new Set<unknown>();
  const queue: unknown[] = [thrown];
  while (queue.length > 0 && messages.length < MAX_CAUSES) {
    const error = queue.shift();
    if (seen.has(error)) continue;
    seen.add(error);
    messages.push(describeThrown(error));
    queue.unshift(...listCauses(error));
  }

  // A period before the semicolon would end the sentence twice.
  return messages.reduce((joined, cause) => `${joined.replace(/(?<![.])[.]$/, '')}; caused by: ${cause}`);
}

function describeThrown(thrown: unknown): string {
  try {
    if (hasContent(thrown)) return thrown;
    if (!isRecord(thrown)) return `${hasContent(String(thrown)) ? String(thrown) : '""'} was thrown`;

    const { message, code, name } = thrown;
    const kind = isNonEmptyString(name) && name.toLowerCase() !== 'error' ? ` (${name})` : '';
    if (hasContent(message)) return message + kind;
    // Some Node.js errors, such as ECONNREFUSED, have a code but no message.
    if (hasContent(code)) return code + kind;
    return (thrown instanceof Error ? 'no message' : stringifyAny(thrown, omitRequests)) + kind;
  } catch {
    return 'an unreadable value was thrown';
  }
}

function listCauses(thrown: unknown): readonly unknown[] {
  try {
    if (!isRecord(thrown)) return [];
    return [thrown.errors, thrown.cause].flat().filter((cause) => cause !== undefined && cause !== null);
  } catch {
    return [];
  }
}

/** Whether a value is a string with visible content. */
function hasContent(value: unknown): value is string {
  return isNonEmptyString(value) && stripUnreadable(value).trim() !== '';
}

export function stripUnreadable(message: string): string {
  return message.replace(UNREADABLE, '');
}

/**
 * Truncates a message so that it takes at most `maxBytes` as JSON.
 *
 * The middle is removed, because most tools report what failed first, and the cause last.
 */
export function truncateMiddle(message: string, maxBytes: number): string {
  if (countJsonBytes(message) <= maxBytes) return message;
  const mark = ' … ';
  const room = maxBytes - countJsonBytes(mark);
  const characters = [...message];
  const beginning = takeLeading(characters, (room * 2) / 3);
  const end = takeLeading(characters.reverse(), room / 3).reverse();
  return beginning.join('') + mark + end.join('');
}

/** Returns the leading characters that take at most `maxBytes` as JSON. */
function takeLeading(characters: readonly string[], maxBytes: number): string[] {
  const quotes = 2;
  let bytes = 0;
  const end = characters.findIndex((character) => {
    bytes += countJsonBytes(character) - quotes;
    return bytes > maxBytes;
  });
  return characters.slice(0, end === -1 ? undefined : end);
}

/** Formats a duration in seconds if it is below two minutes, and otherwise in minutes. */
export function formatDuration(ms: number): string {
  return ms < 120_000 ? `${(ms / 1000).toFixed(1)} s` : `${(ms / 60_000).toFixed(1)} min`;
}

/** Follows `IN_A_ROLLBACK` in the reason for a rejected result. */
export function describeSkip(logicalId: string): string {
  return `For that, pass --orphan ${logicalId} to cdk rollback.`;
}
