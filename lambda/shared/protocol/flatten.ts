/** Converts outputs to the form that CloudFormation reads: a flat object of strings and lists of strings. */
import { failWith } from '../reason';
import { isPlain, describeType } from '../values';

export type Data = Readonly<Record<string, string | string[]>>;

/** @throws unless the outputs are an object literal or parsed JSON */
export function expectPlainOutputs(outputs: unknown): Readonly<Record<string, unknown>> {
  if (isPlain(outputs)) return outputs;
  failWith(`The outputs must be a plain object such as { name: value }, but got ${describeType(outputs)}.`);
}

/** @throws an error that names the output and the fix, if a value cannot be sent without loss */
export function flatten(given: unknown): Data {
  const outputs = expectPlainOutputs(given);
  // Without a prototype, `__proto__` is an ordinary name.
  const data: Record<string, string | string[]> = Object.create(null);
  addMembers({ data, members: outputs, path: [], ancestors: [outputs] });
  return data;
}

interface Level {
  readonly data: Record<string, string | string[]>;
  readonly members: Readonly<Record<string, unknown>>;
  /** The names that lead to the members. */
  readonly path: readonly string[];
  /** The objects that enclose the members, for detecting cycles. */
  readonly ancestors: readonly unknown[];
}

function addMembers({ data, members, path, ancestors }: Level): void {
  for (const [name, value] of Object.entries(members)) {
    const names = [...path, name];
    const key = names.join('.');
    if (value === undefined || value === null) continue;
    if (isPlain(value) && !ancestors.includes(value)) {
      addMembers({ data, members: value, path: names, ancestors: [...ancestors, value] });
      continue;
    }

    if (key.split('.').includes('')) {
      failWith(`The output "${key}" has an empty name, or an empty part between dots. Rename it.`);
    }
    if (key in data) {
      failWith(`The output "${key}" occurs twice, because nested names are joined with dots. Rename one of them.`);
    }

    data[key] = Array.isArray(value)
      ? Array.from(value, (item, index) => stringifyScalar(item, `${key}[${index}]`))
      : stringifyScalar(value, key);
  }
}

const FIX =
  'Return a string, number or boolean, a list of these, or a plain object. ' +
  'Encode binary data as base64, and other values as JSON.';

/** Numbers and booleans become strings. Other values are rejected, because they would not arrive intact. */
function stringifyScalar(value: unknown, key: string): string {
  if (typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) return String(value);
  const what = isPlain(value) ? 'an object in a list, or a circular reference' : describeType(value);
  failWith(`The output "${key}" has an unsupported type: ${what}. ${FIX}`);
}
