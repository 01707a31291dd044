/** Writes the log: one JSON object in each line, `message` first, secrets hidden. */
import { anyJson } from './any-json';
import { formatError } from './reason';
import type { Secrets } from './secrets';
import { withSources } from './source-map';
import type { Logger } from './types';

interface LogTarget {
  readonly secrets: Secrets;
  /** Lambda's id of the invocation. It is in every line, to find those of one request. */
  readonly requestId?: unknown;
  /** Writes one line. */
  write(line: string): void;
}

export function createLogger({ write, secrets, requestId }: LogTarget): Logger {
  const textOf = (value: unknown, name: string): unknown => {
    if (secrets.isSecretName(name) && value !== undefined) return '***';
    const shown = value instanceof Error ? withCause(value) : value;
    return typeof shown === 'string' ? secrets.hide(shown) : shown;
  };
  const at =
    (level: string) =>
    (message: string, fields?: object): void => {
      const line = { message, level, requestId };
      const members = fields instanceof Error ? { error: fields } : fields;
      try {
        write(anyJson({ ...line, ...members, ...line }, textOf));
      } catch {
        // A member that cannot be read must not fail the request.
        write(anyJson(line, textOf));
      }
    };
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
}

function withCause({ stack = '', cause }: Error): string {
  const shown = withSources(stack);
  return cause === undefined ? shown : `${shown}\ncaused by: ${formatError(cause)}`;
}
