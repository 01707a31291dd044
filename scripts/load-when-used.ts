/**
 * Changes the compiled constructs so that modules are loaded when they are first used, as those of aws-cdk-lib are: most apps use few of them. Those that are imported as a whole (`import * as`) are
 * loaded with the module that imports them.
 *
 *     const polling_1 = require("./private/polling");
 *     polling_1.pollingParts(…);
 *
 * becomes
 *
 *     let polling_1 = () => { const loaded = require("./private/polling"); polling_1 = () => loaded; return loaded; };
 *     (polling_1()).pollingParts(…);
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const COMPILED = join(__dirname, '..', 'lib');

/** Handlers bundle contracts, and bundlers look for plain imports. */
const FOR_HANDLERS = 'contract';

/** The compiler's names for modules end in a number, which no name in src/ does. */
const IMPORT = /^(?:const|var) (\w+_\d+) = (require\(.+\));$/gm;

function whenUsed(code: string): string {
  const names = Array.from(code.matchAll(IMPORT), ([, name]) => name);
  if (names.length === 0) return code;
  return (
    code
      .replace(new RegExp(`\\b(${names.join('|')})\\.`, 'g'), '($1()).')
      .replace(IMPORT, 'let $1 = () => { const loaded = $2; $1 = () => loaded; return loaded; };')
      // Without the brackets around the name, Node.js would think that such an export cannot be imported by name: https://github.com/nodejs/cjs-module-lexer#getter-exports
      .replace(
        /defineProperty\(exports, ("\w+"), \{ enumerable: true, get/g,
        'defineProperty(exports, ($1), { enumerable: true, get',
      )
  );
}

const files = readdirSync(COMPILED, { recursive: true, encoding: 'utf8' }).filter(
  (file) => file.endsWith('.js') && !file.startsWith(FOR_HANDLERS),
);
for (const file of files.map((name) => join(COMPILED, name))) writeFileSync(file, whenUsed(readFileSync(file, 'utf8')));
