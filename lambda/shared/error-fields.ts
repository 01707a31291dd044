/** Picks the fields that explain an error whose message does not, such as OpenSearch's "Response Error". */
import type { Secrets } from './secrets';
import { toRecord } from './values';

/** No other field is logged, because the errors of HTTP clients carry the request, with its credentials. */
const NAMES = ['code', 'status', 'statusCode', 'detail', 'hint'];

/** Returns a line for each field, such as `statusCode: 403`. */
export function describeErrorFields(error: unknown, secrets: Secrets): readonly string[] {
  return NAMES.flatMap((name) => {
    const value = readScalar(error, name);
    if (value === undefined) return [];

    // This comes first, because a part of a secret would not be recognized.
    const masked = secrets.isSecretName(name) ? '***' : secrets.mask(value);
    // PostgreSQL puts a row's values in parentheses: "Failing row contains (1, bob, …)".
    const [shown = ''] = name === 'detail' ? masked.split('(') : [masked];
    return `${name}: ${shown.trim()}`;
  });
}

function readScalar(error: unknown, name: string): string | undefined {
  try {
    const value = toRecord(error)[name];
    return ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : undefined;
  } catch {
    // A getter may throw.
    return undefined;
  }
}
