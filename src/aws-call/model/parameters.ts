/** Converts parameters to the types of an operation's schema, and finds those that do not fit it. */
import { suggest } from './near-names';
import { readShape } from './schema';
import { BINARY_PREFIX } from '../../wire/aws-call';

export interface Conversion {
  /** Whether a value is not known yet, as a token is. It stays as it is. */
  isUnresolved(value: unknown): boolean;
  /** Gets a sentence for each value that does not fit. The value stays as it is. */
  report(problem: string): void;
}

/** Binary parameters that usually hold JSON, such as those of Lambda's `Invoke` and IoT's `Publish`. */
const PAYLOAD = /\.payload$/i;

/** @param where the name of the value in messages, such as `parameters.Tags[0]` */
export function convertValue(schema: unknown, value: unknown, where: string, how: Conversion): unknown {
  if (schema === undefined) return convertWithoutSchema(value, how);
  const shape = readShape(schema);
  if (shape.type === 'any' || value === undefined || value === null || how.isUnresolved(value)) return value;

  const reject = (expected: string): unknown => {
    how.report(`${where} must be ${expected}, but it is ${describe(value)}.`);
    return value;
  };

  if (shape.type === 'blob' && typeof value === 'object' && PAYLOAD.test(where)) {
    // Only a check meets values that are not known yet, and it ignores the result.
    return Buffer.from(JSON.stringify(value, (_name, member: unknown) => (how.isUnresolved(member) ? null : member)));
  }

  switch (shape.type) {
    case 'list':
      if (!Array.isArray(value)) return reject('a list');
      return value.map((element, index) => convertValue(shape.element, element, `${where}[${index}]`, how));
    case 'map':
    case 'structure':
      if (typeof value !== 'object' || Array.isArray(value)) return reject('an object');
      return Object.fromEntries(
        Object.entries(value).map(([name, member]) => {
          if (shape.type === 'structure' && !shape.members.has(name) && member !== undefined) {
            how.report(`${where} has no member "${name}".${suggest(name, [...shape.members.keys()])}`);
          }
          const ofMember = shape.type === 'structure' ? shape.members.get(name) : shape.element;
          return [name, convertValue(ofMember, member, `${where}.${name}`, how)];
        }),
      );
    default:
      return SCALARS[shape.type].convert(value) ?? reject(SCALARS[shape.type].expected);
  }
}

/** Older versions of the AWS SDK have no schemas. Only binary data shows its type without one. */
function convertWithoutSchema(value: unknown, how: Conversion): unknown {
  if (typeof value === 'string' && value.startsWith(BINARY_PREFIX)) return SCALARS.blob.convert(value);
  if (typeof value !== 'object' || value === null || how.isUnresolved(value)) return value;
  const convert = (member: unknown): unknown => convertWithoutSchema(member, how);
  if (Array.isArray(value)) return value.map(convert);
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, convert(member)]));
}

const NUMBER = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;

/** As milliseconds, this is in 1973. As seconds, it is in the year 5138. */
const FIRST_MILLISECONDS = 1e11;

/** Each `convert` returns undefined for a value that does not fit. */
const SCALARS = {
  string: { expected: 'a string', convert: stringifyScalar },
  number: { expected: 'a number', convert: toNumber },
  boolean: {
    expected: 'true or false',
    convert: (value: unknown) => [true, false].find((candidate) => stringifyScalar(value) === String(candidate)),
  },
  timestamp: {
    expected: 'a timestamp, such as 2030-01-02T03:04:05Z',
    convert: (value: unknown) => {
      const epoch = toNumber(value);
      const time =
        epoch === undefined
          ? Date.parse(stringifyScalar(value) ?? '')
          : epoch * (Math.abs(epoch) < FIRST_MILLISECONDS ? 1000 : 1);
      return Number.isNaN(time) ? undefined : new Date(time);
    },
  },
  blob: {
    expected: 'a string or binary data',
    convert: (value: unknown) => {
      const encoded = stringifyScalar(value);
      if (encoded?.startsWith(BINARY_PREFIX)) return Buffer.from(encoded.slice(BINARY_PREFIX.length), 'base64');
      return encoded === undefined ? undefined : Buffer.from(encoded);
    },
  },
};

function stringifyScalar(value: unknown): string | undefined {
  return typeof value === 'object' ? undefined : String(value);
}

function toNumber(value: unknown): number | undefined {
  return NUMBER.test(stringifyScalar(value) ?? '') ? Number(value) : undefined;
}

/** Leaves out the value itself, because failure reasons are widely readable. */
function describe(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' ? 'an object' : `a ${typeof value} that does not read as one`;
}
