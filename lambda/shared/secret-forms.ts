/** Lists the strings by which a secret may appear in a message. */
import { stripUnreadable } from './reason';
import { parseJson } from './values';

/** Shorter secrets are not masked, because masking them would leave messages unreadable. */
const MIN_SECRET_LENGTH = 4;

/** `scheme://user:password@`. Drivers accept URLs that `new URL` rejects, such as those with several hosts. */
const URL_PASSWORD = /^[\w+.:-]+:[/][/][^:/]*:(.+)@/s;

/** Lists the values in a secret that an error may quote on their own, such as the password in its JSON. */
export function listSecretParts(secret: unknown, seen = new Set<unknown>()): readonly string[] {
  if (typeof secret === 'number' || typeof secret === 'bigint') return [String(secret)];
  if (typeof secret === 'string') {
    const [, password] = URL_PASSWORD.exec(secret) ?? [];
    const passwords = password === undefined ? [] : [password, decodePercent(password)];
    const members = /^\s*[[{]/.test(secret) ? parseJson(secret) : undefined;
    return [secret, ...passwords, ...listSecretParts(members, seen)];
  }

  if (typeof secret !== 'object' || secret === null || seen.has(secret)) return [];
  seen.add(secret);

  if (ArrayBuffer.isView(secret)) {
    const bytes = Buffer.from(secret.buffer, secret.byteOffset, secret.byteLength);
    return [...listSecretParts(bytes.toString(), seen), bytes.toString('base64'), bytes.toString('hex')];
  }
  if (secret instanceof URL) return listSecretParts(secret.href, seen);
  const members = secret instanceof Map || secret instanceof Set ? [...secret.values()] : Object.values(secret);
  return members.flatMap((member) => listSecretParts(member, seen));
}

/** Lists each value as it is, and as URLs, forms, SQL, JSON, `inspect` and failure reasons write it. */
export function listMaskedForms(values: readonly string[]): readonly string[] {
  const isLongEnough = (value: string): boolean => value.trim().length >= MIN_SECRET_LENGTH;
  const forms = values.filter(isLongEnough).flatMap((value) => {
    // The encoders below throw for an unpaired surrogate, which this replaces.
    const wellFormed = Buffer.from(value).toString();
    return [
      value,
      ...listSqlForms(value),
      value.trim(),
      stripUnreadable(value),
      // A reason drops the period before a cause.
      value.replace(/[.]$/, ''),
      encodeURI(wellFormed),
      encodeURIComponent(wellFormed),
      new URLSearchParams({ '': value }).toString().slice(1),
      Object.assign(new URL('x://host'), { password: value }).password,
    ];
  });

  const printed = [...new Set(forms)].flatMap(listPrintedForms);
  return [...new Set(printed.filter(isLongEnough))];
}

/** `CREATE USER` takes no parameters, and the errors of Knex and other libraries quote the whole statement. */
function listSqlForms(value: string): readonly string[] {
  const standard = value.replaceAll("'", "''");
  const postgres = standard.replaceAll('\\', '\\\\');
  const mysql = escapeAsJson(value).replaceAll("'", "\\'");
  const numbered = [standard, postgres].map(numberPlaceholders);
  return [standard, postgres, mysql, ...numbered];
}

/** For PostgreSQL, Knex turns each unescaped `?` into `$1`, `$2` and so on, even inside a literal. */
function numberPlaceholders(literal: string): string {
  let count = 0;
  return literal.replace(/\\*\?/g, (match) => {
    const isEscaped = match.length % 2 === 0;
    if (isEscaped) return '?';
    count += 1;
    return `$${count}`;
  });
}

/** `inspect` escapes as JSON does, but no `"`, and `'` only if the surrounding string has every kind of quote. */
function listPrintedForms(value: string): readonly string[] {
  const json = escapeAsJson(value);
  const inspected = json.replaceAll('\\"', '"');
  return [value, json, inspected, inspected.replaceAll("'", "\\'")];
}

function escapeAsJson(value: string): string {
  return JSON.stringify(value).slice(1, -1);
}

function decodePercent(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
}
