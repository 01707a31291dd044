/**
 * Warns of JSON that was passed as bytes. Go's `json.Marshal` returns a slice, which jsii passes as a list of numbers.
 * Such a list is not decoded, because a deployed job would then run again, and a deployed call be sent again.
 *
 * @see https://github.com/aws/jsii-runtime-go/blob/v1.142.0/internal/kernel/conversions.go
 */
import { IConstruct } from 'constructs';
import { addWarning } from './warnings';
import { isPlain } from '../contract/values';

const PASS_A_MAP = 'In Go, pass a map[string]interface{}, which json.Unmarshal can fill,';

export const PASS_A_STRING = 'In Go, pass string(bytes)';

/** The resource inside a ready-made construct would repeat its warning, with a path that the app does not have. */
const warned = new WeakSet<IConstruct>();

/**
 * @param path the name of the value in the message
 * @param fix what to pass instead
 */
export function warnOfJsonBytes(scope: IConstruct, path: string, value: unknown, fix = PASS_A_MAP): void {
  const parent = scope.node.scope;
  if (parent !== undefined && warned.has(parent)) return;

  // A map's iterator also visits the entries that are added meanwhile, and each only once, even in a cycle.
  const paths = new Map([[value, path]]);
  for (const [part, where] of paths) {
    if (spellsJson(part)) {
      warned.add(scope);
      const problem = `${where} has the bytes of JSON, which are sent as a list of numbers, such as [123,34,…].`;
      addWarning(scope, 'encodedInput', `${problem} ${fix} instead of the result of json.Marshal.`);
    } else if (Array.isArray(part) || isPlain(part)) {
      for (const [name, member] of Object.entries(part)) {
        if (typeof member === 'object') paths.set(member, `${where}${Array.isArray(part) ? `[${name}]` : `.${name}`}`);
      }
    }
  }
}

/** Only an object or a list counts, because ordinary numbers can spell a scalar: `[49, 50]` is 12. */
function spellsJson(value: unknown): boolean {
  if (!Array.isArray(value) || !value.every((byte) => Number.isInteger(byte) && byte >= 0 && byte <= 255)) return false;
  try {
    return typeof JSON.parse(Buffer.from(value).toString()) === 'object';
  } catch {
    return false;
  }
}
