/** Names the author's files in stack traces: `ProviderHandler.fromEntry` puts a map beside the bundle. */
import type { SourceMap } from 'node:module';

/** File, line and column of a frame. */
const PLACE = /(?<=[(]|at (?:async )?)([^()\n]+):(\d+):(\d+)/g;

/** By file. A function's code does not change while its process runs. */
const maps = new Map<string, SourceMap | undefined>();

/** @param stack of an error */
export function withSources(stack: string): string {
  return stack.replace(PLACE, (place, file: string, line: string, column: string) => {
    if (!maps.has(file)) maps.set(file, mapBeside(file));
    const found = maps.get(file)?.findEntry(Number(line) - 1, Number(column) - 1);
    if (found === undefined || !('originalSource' in found) || !found.originalSource) return place;
    return `${found.originalSource}:${found.originalLine + 1}:${found.originalColumn + 1}`;
  });
}

function mapBeside(file: string): SourceMap | undefined {
  try {
    const path = file.startsWith('file:') ? process.getBuiltinModule('url').fileURLToPath(file) : file;
    const text = process.getBuiltinModule('fs').readFileSync(`${path}.map`, 'utf8');
    const { SourceMap: Reader } = process.getBuiltinModule('module');
    return new Reader(JSON.parse(text));
  } catch {
    // Most files have none.
    return undefined;
  }
}
