/** Writes the log as one JSON object per line, with `message` first and secrets masked. */
import { stringifyAny } from './any-json';
import { describeErrorFields } from './error-fields';
import { omitRequests } from './http-objects';
import { formatError } from './reason';
import type { Secrets } from './secrets';
import { applySourceMaps } from './source-map';
import type { Logger } from './types';

interface LogTarget {
  readonly secrets: Secrets;
  /** Lambda's ID for the invocation. Every line includes it, so that you can filter the log by request. */
  readonly requestId?: unknown;
  /** Writes one line. */
  write(line: string): void;
}

export function createLogger({ write, secrets, requestId }: LogTarget): Logger {
  const mask = (value: unknown, name: string): unknown => {
    if (secrets.isSecretName(name) && value !== undefined) return '***';
    const shown = value instanceof Error ? formatStack(value, secrets) : value;
    return typeof shown === 'string' ? secrets.mask(shown) : shown;
  };

  // The line itself has no name. It is no request, even if its fields are `method` and `headers`.
  const replacer = (value: unknown, name: string, original: unknown): unknown =>
    mask(name === '' ? value : omitRequests(value, name, original), name);

  const at =
    (level: string) =>
    (message: string, fields?: object): void => {
      const line = { message, level, requestId };
      const members = fields instanceof Error ? { error: fields } : fields;
      try {
        write(stringifyAny({ ...line, ...members, ...line }, replacer));
      } catch {
        // An unreadable member must not fail the request.
        write(stringifyAny(line, replacer));
      }
    };

  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
}

function formatStack(error: Error, secrets: Secrets): string {
  const { stack = '', cause } = error;
  const lines = [applySourceMaps(stack), ...describeErrorFields(error, secrets)];
  // An ORM such as Drizzle wraps the error of its driver.
  if (cause !== undefined) lines.push(`caused by: ${formatError(cause)}`, ...describeErrorFields(cause, secrets));
  return lines.join('\n');
}
