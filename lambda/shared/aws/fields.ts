/** The fields of a response by path, and references to them in later calls. */
import { ID_REFERENCE, REFERENCE, TOKEN_REFERENCE } from '../../../src/wire/aws-call';
import { isRecord, parseJson } from '../values';

/**
 * Returns the fields at a path: at most one, unless the path has a `*`. Then each element of that list
 * counts, as undefined if it lacks the field.
 *
 * Names may contain dots. A path may continue into a JSON string, and `base64` encodes binary data.
 */
export function findFields(value: unknown, path: string): unknown[] {
  return collect(value, path, (fields = []) => (fields.length === 0 ? [undefined] : fields)) ?? [];
}

/**
 * Like `findFields`, but tells an empty list from a missing one. An empty list adds no field, at any depth.
 *
 * @returns undefined if the path ends before its first `*`, or that does not follow a list
 */
export function findEveryField(value: unknown, path: string): unknown[] | undefined {
  return collect(value, path, (fields = [undefined]) => fields);
}

/** @param count returns what an element of a list adds, given its fields or undefined */
function collect(value: unknown, path: string, count: (fields?: unknown[]) => unknown[]): unknown[] | undefined {
  if (value === undefined || value === null) return undefined;
  if (path === '') return [value];
  if (value instanceof Uint8Array && path === 'base64') return [Buffer.from(value).toString('base64')];
  if (value instanceof Uint8Array) return collect(Buffer.from(value).toString(), path, count);
  if (typeof value === 'string' || value instanceof String) return collect(parseJson(String(value)), path, count);

  const parts = path.split('.');
  if (parts[0] === '*' && Array.isArray(value)) {
    const rest = parts.slice(1).join('.');
    return value.flatMap((element) => count(collect(element, rest, count)));
  }

  const members = new Map<string, unknown>(Object.entries(value));
  for (let length = parts.length; length > 0; length -= 1) {
    const name = parts.slice(0, length).join('.');
    if (members.has(name)) return collect(members.get(name), parts.slice(length).join('.'), count);
  }
  return undefined;
}

/** What references stand for. */
export interface Known {
  /** The thing's physical ID. */
  readonly id?: string;
  readonly token: string;
  /** Fields of the main call's response, by path. */
  readonly fields?: Readonly<Record<string, unknown>>;
}

/** Replaces references in values and keys. A string that is a single reference becomes the value itself. */
export function fill(value: unknown, known: Known): unknown {
  if (typeof value === 'string') return fillString(value, known);
  if (Array.isArray(value)) return value.map((element: unknown) => fill(element, known));
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) => [fillString(name, known), fill(member, known)]),
  );
}

function fillString(template: string, known: Known): unknown {
  const [first] = template.matchAll(REFERENCE);
  if (first?.[0] === template) return resolve(template, first[1], known);
  return template.replace(REFERENCE, (reference: string, path?: string) => `${resolve(reference, path, known)}`);
}

function resolve(reference: string, path: string | undefined, { id, token, fields }: Known): unknown {
  if (reference === TOKEN_REFERENCE) return token;
  const value = reference === ID_REFERENCE ? id : fields?.[path ?? ''];
  if (value !== undefined) return value;
  throw new Error(
    path === undefined
      ? 'The physical ID comes from the response of this call, so the call cannot refer to it.'
      : `The field ${path} is unknown. Only waitFor can refer to a field, and the main call must return it.`,
  );
}

/** Returns the paths of the fields that a call refers to. */
export function listReferencedFields(call: unknown): string[] {
  return [...JSON.stringify(call ?? null).matchAll(REFERENCE)].flatMap(([, path]) => path ?? []);
}
