/** Rejects a template that is too large: roughly before it is parsed, and then exactly, without expanding its aliases. */
import { isAlias, isCollection, isNode, isPair, isScalar } from 'yaml';
import { ParsedFile, rejectNode } from './parse';
import { MAX_TEMPLATE_BYTES } from '../../cloudformation/template/limits';

/** Leaves room for quotes, brackets and comments, which `limitSize` does not count. */
const MAX_SOURCE_BYTES = 3 * 1024 * 1024;

/** Parsing takes over a hundred times the file's size in memory, so a file far beyond the limit is not parsed. */
export function limitSourceSize(source: string): void {
  if (Buffer.byteLength(source.replace(/\s+/g, '')) <= MAX_SOURCE_BYTES) return;
  throw new Error(
    'The template has over 3 MB besides white space, and CloudFormation allows 1 MB. Remove resources, comments or large values.',
  );
}

/**
 * Counts the bytes of each key and value, and one for its separator. Indentation and comments do not count, because
 * tools add and remove them, as `aws cloudformation get-template` does.
 */
export function limitSize(file: ParsedFile): void {
  const bytesByAnchor = new Map<string, number>();
  let total = 0;

  const count = (node: unknown): void => {
    if (isPair(node)) return [node.key, node.value].forEach(count);
    if (!isNode(node)) return;

    const before = total;
    if (isAlias(node)) total += bytesByAnchor.get(node.source) ?? 0;
    else total += 1 + (isScalar(node) ? Buffer.byteLength(String(node)) : 0);
    if (total > MAX_TEMPLATE_BYTES) {
      rejectNode(
        file,
        node,
        'The template exceeds the 1 MB that CloudFormation allows. Remove aliases or large values.',
      );
    }

    if (isCollection(node)) node.items.forEach(count);
    if (node.anchor !== undefined) bytesByAnchor.set(node.anchor, total - before);
  };

  count(file.root);
}
