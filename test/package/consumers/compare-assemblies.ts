/** Compares the cloud assemblies of two apps: `tsx compare-assemblies.ts EXPECTED ACTUAL`. */
import { deepStrictEqual } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';

const TEMPLATE = '.template.json';
const ASSETS = '.assets.json';

function readJson(folder: string, name: string): unknown {
  return JSON.parse(readFileSync(path.join(folder, name), 'utf8'));
}

function listStacks(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith(TEMPLATE))
    .map((name) => name.slice(0, -TEMPLATE.length))
    .sort();
}

/**
 * Returns the sources and destinations of a stack's assets, by hash. The template is excluded, because its hash depends
 * on the order of map keys, which varies by language.
 */
function readAssets(folder: string, stack: string): unknown {
  const manifest = readJson(folder, stack + ASSETS);
  if (
    typeof manifest !== 'object' ||
    manifest === null ||
    !('files' in manifest) ||
    typeof manifest.files !== 'object' ||
    manifest.files === null
  ) {
    throw new Error(`${folder}/${stack}${ASSETS} has no "files" member.`);
  }
  return Object.fromEntries(Object.entries(manifest.files).filter(([, file]) => file.source.path !== stack + TEMPLATE));
}

const [expected = '', actual = ''] = process.argv.slice(2);
deepStrictEqual(listStacks(actual), listStacks(expected), 'the stacks differ');
for (const stack of listStacks(expected)) {
  deepStrictEqual(readJson(actual, stack + TEMPLATE), readJson(expected, stack + TEMPLATE));
  deepStrictEqual(readAssets(actual, stack), readAssets(expected, stack));
}
console.log(
  `${actual}: the templates and assets of ${listStacks(expected).join(', ')} match those of the TypeScript app`,
);
