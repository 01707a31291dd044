/** Outputs as CloudFormation reads them: one object without nesting, of strings and lists of strings. */
import { failWith } from '../reason';
import { isPlain, typeName } from '../values';

export type Data = Readonly<Record<string, string | string[]>>;

/** @throws for anything but an object literal or parsed JSON */
export function plainOutputs(outputs: unknown): Readonly<Record<string, unknown>> {
  if (isPlain(outputs)) return outputs;
  failWith(`outputs must be a plain object, got ${typeName(outputs)}; return { name: value }`);
}

/** @throws an error that names the output and the fix, when a value cannot be sent as it is */
export function flatten(given: unknown): Data {
  const outputs = plainOutputs(given);
  // Without a prototype, `__proto__` is a name like others.
  const data: Record<string, string | string[]> = Object.create(null);
  addMembers({ data, members: outputs, path: [], around: [outputs] });
  return data;
}

interface Level {
  readonly data: Record<string, string | string[]>;
  readonly members: Readonly<Record<string, unknown>>;
  /** The names that lead to the members. */
  readonly path: readonly string[];
  /** The objects around the members, to find cycles. */
  readonly around: readonly unknown[];
}

function addMembers({ data, members, path, around }: Level): void {
  for (const [name, value] of Object.entries(members)) {
    const names = [...path, name];
    const key = names.join('.');
    if (value === undefined || value === null) continue;
    if (isPlain(value) && !around.includes(value)) {
      addMembers({ data, members: value, path: names, around: [...around, value] });
      continue;
    }
    if (key.split('.').includes('')) failWith(`output "${key}" has an empty name`);
    if (key in data) failWith(`output "${key}" is there twice: dots join nested names`);
    data[key] = Array.isArray(value)
      ? Array.from(value, (item, index) => scalar(item, `${key}[${index}]`))
      : scalar(value, key);
  }
}

const FIX =
  'return strings (JSON for anything else, base64 for binary), numbers, booleans, lists of these ' + 'or plain objects';

/** Numbers and booleans become strings. Other values would arrive changed, so they are refused. */
function scalar(value: unknown, key: string): string {
  if (typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) return String(value);
  const what = isPlain(value) ? 'an object in a list, or in itself' : typeName(value);
  failWith(`output "${key}" is ${what}: ${FIX}`);
}
