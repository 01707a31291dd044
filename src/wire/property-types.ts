/**
 * The types of a custom resource's properties. The template holds them in one more property, `PropertyTypes`,
 * because CloudFormation sends all numbers and booleans as text.
 *
 * `PropertyTypes` is JSON with an example of the same type in the place of each number, boolean and null.
 * Texts are left out. In lists, `""` keeps their place.
 *
 *     properties     { name: 'db', port: 5432, tls: true, rules: [{ name: 'any' }, { port: 80 }] }
 *     PropertyTypes  {"port":0,"rules":["",{"port":0}],"tls":false}
 *
 * The format is frozen, because a rollback runs an older bundle on newer resources: the types that exist must
 * not change. You may add a type. Mark it with a word such as `"date"`, because older bundles then leave its
 * values as text. This file imports nothing.
 *
 * To add a type of property, change this file, and
 *
 * - src/private/properties/transportable.ts: which values are allowed, also in `ObjectSource.json`
 * - src/private/properties/template.ts: how the template holds the values, and the types of tokens
 * - src/private/properties/size.ts: `bytesSent`, which counts numbers and booleans as text
 * - src/s3/private/content.ts: how `ObjectSource.json` writes the values
 * - src/contract/validate.ts: `withScalar`, if a contract is to read such a value out of a text
 * - src/typed/types.ts: `OrToken`, for constructs of contracts
 * - lambda/runtime/things/identity.ts: `withTexts`, for the ids of things
 * - local/in-process/raw-events.ts: the values that `LocalResource` takes
 * - local/cloudformation/template/value.ts: the values that a template may hold on a laptop
 */

/** Stands for a text, and for any other value that stays as CloudFormation sends it. */
export const TEXT = '""';

/** Stands for an element that CloudFormation leaves out of its list, so that the next ones move up. */
const LEFT_OUT_ELEMENT = 'left out';
export const LEFT_OUT = JSON.stringify(LEFT_OUT_ELEMENT);

/** Tells the type of a token; undefined for other values. */
export type TypeOfToken = (value: unknown) => string | undefined;

/** The value of `PropertyTypes`; undefined if all properties are texts. */
export function typesOf(properties: object, typeOfToken?: TypeOfToken): string | undefined {
  const types = typeOf(properties, typeOfToken);
  return types === TEXT ? undefined : types;
}

/** The type of one value, as JSON. */
export function typeOf(value: unknown, typeOfToken: TypeOfToken = () => undefined): string {
  const late = typeOfToken(value);
  if (late !== undefined) return late;
  if (value === undefined) return LEFT_OUT;
  if (value === null) return 'null';
  if (typeof value === 'number') return '0';
  if (typeof value === 'boolean') return 'false';
  if (typeof value !== 'object') return TEXT;
  return Array.isArray(value) ? typeOfList(value, typeOfToken) : typeOfObject(value, typeOfToken);
}

function typeOfList(elements: readonly unknown[], typeOfToken: TypeOfToken): string {
  const types = elements.map((element) => typeOf(element, typeOfToken));
  return types.every((type) => type === TEXT) ? TEXT : `[${types.join(',')}]`;
}

/** The names are sorted, because maps of some languages have another order in each run. */
function typeOfObject(value: object, typeOfToken: TypeOfToken): string {
  const members = Object.entries(value)
    .map(([name, member]) => ({ name: JSON.stringify(name), type: typeOf(member, typeOfToken) }))
    .filter(({ type }) => type !== TEXT && type !== LEFT_OUT)
    .map(({ name, type }) => `${name}:${type}`);
  return members.length === 0 ? TEXT : `{${members.sort().join(',')}}`;
}

/** The properties of a request, with the types that they have in the stack. */
export function restoredProperties(sent: unknown): Readonly<Record<string, unknown>> {
  return recordOf(restored(authorsProperties(sent), typesIn(recordOf(sent).PropertyTypes)));
}

/** The author's properties in a request. */
export function authorsProperties(sent: unknown): Readonly<Record<string, unknown>> {
  const { ServiceToken, ServiceTimeout, PropertyTypes, OutputNames, ...properties } = recordOf(sent);
  return properties;
}

/** `PropertyTypes` is missing if the resource is not a construct of this package. That is no error. */
function typesIn(text: unknown): unknown {
  try {
    return JSON.parse(String(text));
  } catch {
    return undefined;
  }
}

function restored(sent: unknown, type: unknown): unknown {
  if (type === null) return null;
  if (typeof sent === 'string') {
    const scalar = scalarIn(sent);
    return scalar !== undefined && typeof scalar === typeof type ? scalar : sent;
  }
  if (Array.isArray(sent)) {
    const types = Array.isArray(type) ? type.filter((element) => element !== LEFT_OUT_ELEMENT) : [];
    return sent.map((element, index) => restored(element, types[index]));
  }
  if (typeof sent !== 'object' || sent === null) return sent;
  const types = new Map(Object.entries(recordOf(type)));
  return Object.fromEntries(Object.entries(sent).map(([name, member]) => [name, restored(member, types.get(name))]));
}

/** Numbers as people, programs and CloudFormation write them: `5`, `-0.25`, `1.0E10`. */
const NUMBER = /^[+-]?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i;

/** The number or boolean that a text reads as; undefined if it reads as neither. */
export function scalarIn(text: string): number | boolean | undefined {
  if (text === 'true' || text === 'false') return text === 'true';
  return NUMBER.test(text) ? Number(text) : undefined;
}

function recordOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};
}
