/** Synthesis can load, and therefore check, every handler of README.md, the guide and examples/. */
import { existsSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { Function as LambdaFunction, Runtime } from 'aws-cdk-lib/aws-lambda';
import { globSync } from 'tinyglobby';
import { parseCodeBlocks } from './code-blocks';
import { UserProject } from './user-project';
import { bundleEntry } from '../../../src/packaging/node/bundle-entry';
import { listKnownHandlers } from '../../../src/packaging/node/rehearsal';
import { listWarnings } from '../../src/packaging/support';
import { aFolder, aStack, removeTemporaryFolders, ROOT } from '../../src/support';

const DEFINES_HANDLER = /^export const handler = define(?:Named)?Handlers?\b/m;

const EMPTY = 'module.exports = {};';
const UNLOADABLE = `${EMPTY} throw new Error('Like the AWS SDK, this does not load among stubs.');`;

const project = new UserProject();
afterAll(() => project.remove());
afterAll(removeTemporaryFolders);

const exists = (file: string): boolean => existsSync(path.join(project.folder, file));
const read = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');
const list = (...globs: string[]): string[] =>
  globSync(globs, { cwd: ROOT, ignore: ['docs/{reference,internals}/**', '**/{node_modules,cdk.out}/**'] }).sort();

/** The pages of the guide import each other's files. The README is an app of its own. */
const samples = list('README.md', 'docs/**/*.md').flatMap((page) =>
  parseCodeBlocks(read(page)).map(({ code }, index) => {
    const name = /^\/\/ (?:\S*\/)?([\w.-]+\.m?[jt]s)\b/.exec(code)?.[1] ?? `${path.basename(page)}-${index}.ts`;
    return { file: path.join(page === 'README.md' ? 'readme' : 'guide', name), code };
  }),
);

const handlers = [
  ...samples.map(({ file, code }) => ({ entry: path.join(project.folder, file), code })),
  ...list('examples/**/*.ts').map((file) => ({ entry: path.join(ROOT, file), code: read(file) })),
].filter(({ code }) => DEFINES_HANDLER.test(code));

beforeAll(() => {
  for (const { file, code } of samples) project.write(file, code);
  for (const { file, code } of samples) {
    for (const [, name = ''] of code.matchAll(/ from '(.*)'/g)) {
      const module = path.join(file, '..', name);
      // A reader writes the modules that no page shows.
      if (name.startsWith('./') && !exists(module) && !exists(`${module}.ts`)) {
        project.write(`${module}/index.js`, EMPTY);
      }
      // The repository lacks some clients, and the others take a second each to bundle.
      if (name.startsWith('@aws-sdk/')) project.write(`guide/node_modules/${name}/index.js`, UNLOADABLE);
    }
  }
});

/** One bundle takes a fifth of the time of one for each. It gets the second load, which can read less than the first. */
test('every handler is loaded, and causes no warning', () => {
  const imports = handlers.map(({ entry }, index) => `import { handler as h${index} } from ${JSON.stringify(entry)};`);
  const all = `${imports.join('\n')}\nexport const handler = () => [${handlers.map((_, index) => `h${index}`)}];`;
  const [stack, runtime] = [aStack(), Runtime.NODEJS_22_X];
  const source = { entry: path.join(aFolder({ 'all.ts': all }), 'all.ts'), exportName: 'handler' };
  let loaded = 0;
  const code = bundleEntry(stack, source, { runtime, hasLayers: false, isPolled: true }, ({ rehearsal }) => {
    loaded = listKnownHandlers(rehearsal)[0]?.length ?? 0;
  });

  new LambdaFunction(stack, 'Function', { code, runtime, handler: 'index.handler' });

  expect(listWarnings(stack)).toEqual([]);
  expect(loaded).toBe(handlers.flatMap((one) => one.code.match(/\bdefine(?:Named)?Handler[(<]/g) ?? []).length);
  for (const place of ['readme', 'guide', 'examples']) expect(imports.join()).toContain(`/${place}/`);
});
