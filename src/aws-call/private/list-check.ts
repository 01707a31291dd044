/** Finds the outputs that are declared as a list of strings, although the service's model has something else. */
import { isListPath } from '../../wire/aws-call';
import { readShape, Shape } from '../model/schema';

/** How far a suggestion may lead below the path. Some shapes contain themselves. */
const MAX_DEPTH = 4;

/**
 * Returns what the field is instead, and the fix. Undefined if it can be a list of strings.
 *
 * @param findField returns the shape at a path of the response
 */
export function describeNonList(path: string, findField: (path: string) => Shape): string | undefined {
  const parts = path.split('.');
  const mapPath = parts
    .flatMap((part, index) => (part === '*' ? parts.slice(0, index).join('.') : []))
    .find((list) => findField(list).type === 'map');
  if (mapPath !== undefined) return `"${mapPath}" is a map. Name one of its keys in place of the *`;

  const shape = findField(path);
  // With `*`, the path leads to an entry of the output. Without one, it leads to the list.
  const entry = isListPath(path) ? shape : shape.type === 'list' ? readShape(shape.element) : undefined;
  if (shape.type === 'any' || (entry !== undefined && isScalar(entry))) return undefined;

  const everyEntry = parts
    .map((part, index) => (findField(parts.slice(0, index).join('.')).type === 'list' ? '*' : part))
    .join('.');
  const better = findListPath(shape, path) ?? findListPath(shape, everyEntry);
  const fix = better === undefined ? describeOtherFix(shape, path) : `Use a path with *, such as "${better}"`;
  return `the field is ${describeShape(shape)}. ${fix}`;
}

const isScalar = (shape: Shape): boolean => !('element' in shape || 'members' in shape);

/** Returns a path with `*` that leads from `path` to a list of strings. */
function findListPath(shape: Shape, path: string, depth = MAX_DEPTH): string | undefined {
  if (isScalar(shape)) return isListPath(path) ? path : undefined;
  if (depth === 0) return undefined;
  if (shape.type === 'list') return findListPath(readShape(shape.element), `${path}.*`, depth - 1);
  if (shape.type !== 'structure') return undefined;

  const paths = [...shape.members].flatMap(
    ([name, member]) => findListPath(readShape(member), `${path}.${name}`, depth - 1) ?? [],
  );
  return paths.sort((one, other) => one.split('.').length - other.split('.').length)[0];
}

function describeOtherFix({ type }: Shape, path: string): string {
  if (type === 'list' || isListPath(path)) return 'Continue the path to one field, with * for each list on the way';
  const declare = 'Declare it as OutputType.STRING';
  const json = `If it holds a JSON list, use "${path}.*"`;
  if (type === 'string') return `${declare}, and split it with Fn.split. ${json}`;
  return type === 'blob' ? `${declare}. ${json}` : declare;
}

function describeShape(shape: Shape): string {
  if (shape.type === 'list') {
    const element = readShape(shape.element);
    return isScalar(element) ? 'a list in each entry' : `a list of ${element.type === 'list' ? 'lists' : 'objects'}`;
  }
  if (shape.type === 'blob') return 'binary data';
  return shape.type === 'structure' ? 'an object' : `a ${shape.type}`;
}
