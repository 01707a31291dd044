/** Finds the warnings in functions' logs, except guesses. They are printed without `--logs`, and are in the report. */
import { LogLine } from '../../lambda/invocation';
import { isRecord, tryParseJson } from '../../shared/json';

/**
 * Matches a line of `console.warn` in Node.js, or of `logging.warning` in Python.
 *
 * https://docs.aws.amazon.com/lambda/latest/dg/nodejs-logging.html,
 * https://docs.aws.amazon.com/lambda/latest/dg/python-logging.html
 */
const TEXT_WARNING = /^(?:\S+\t\S+\tWARN|\[WARNING\]\t\S+\t\S*)\t(.*)$/s;

export interface Warning {
  readonly functionName: string;
  readonly message: string;
  /** How often the function logged it. */
  readonly count: number;
}

export class Warnings {
  private readonly seen = new Map<string, Warning>();

  /** The distinct warnings, oldest first. */
  get all(): readonly Warning[] {
    return [...this.seen.values()];
  }

  /** @returns the line with only the warning's message, or undefined if it is no warning or a repeated one */
  observe(line: LogLine): LogLine | undefined {
    const message = parseWarning(line.message);
    if (message === undefined) return undefined;
    const { functionName } = line;
    const key = `${functionName}|${message}`;
    const count = (this.seen.get(key)?.count ?? 0) + 1;
    this.seen.set(key, { functionName, message, count });
    return count === 1 ? { ...line, message } : undefined;
  }
}

function parseWarning(line: string): string | undefined {
  const text = TEXT_WARNING.exec(line)?.[1]?.trimEnd();
  // This package's logger, Powertools and Lambda's JSON format all use these two fields.
  const entry = tryParseJson(text ?? line);
  if (!isRecord(entry) || !/^warn(ing)?$/i.test(String(entry.level))) return text;
  // The runtime cannot know whether a `create` that threw has created anything (lambda/runtime/methods/create.ts).
  if (entry.isGuess === true) return undefined;
  return typeof entry.message === 'string' ? entry.message : (text ?? line);
}
