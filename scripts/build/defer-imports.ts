/**
 * Rewrites the compiled modules so that each loads its imports at their first use, as aws-cdk-lib does. An app then
 * pays only for the constructs that it uses.
 *
 * Every module is rewritten, not only the index, because an ECMAScript module reads all exports of a CommonJS module
 * when it imports one. Each `require` and each export keeps its form, so bundlers and Node.js still find them.
 *
 * Under Jest, every module loads at once. After `jest.resetModules()`, a later `require` would create a second instance
 * of a module, with other classes and without its state.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';

/** What the compiler emits for `import { a } from`, `export { a } from` and `import * as a from`. */
const IMPORT = /^(?:const|var) (\w+) = ((?:__importStar\()?require\("([^"]*)"\)\)?);$/gm;

/** Every app has loaded these already. */
const PEERS = ['aws-cdk-lib', 'constructs'];

export function deferImports(folder: string): void {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const file = join(folder, name);
    if (file.endsWith('.js')) writeFileSync(file, readFileSync(file, 'utf8').replace(IMPORT, deferImport));
  }
}

/**
 * The first access replaces the proxy with the module. So a module may only be read by member, and never be passed
 * whole, which test/package/bundle/deferred-imports.slow.test.ts checks.
 */
function deferImport(statement: string, variable: string, load: string, specifier: string): string {
  if (isBuiltin(specifier) || PEERS.includes(specifier)) return statement;
  const proxy = `new Proxy({}, { get: (_, name) => (${variable} = ${load})[name] })`;
  return `let ${variable} = process.env.JEST_WORKER_ID ? ${load} : ${proxy};`;
}
