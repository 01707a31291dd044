/** The version of a Node.js job follows the author's code, and not this library's. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { Template } from 'aws-cdk-lib/assertions';
import { Runtime, RuntimeFamily } from 'aws-cdk-lib/aws-lambda';
import { DeployTask, type EntryHandlerOptions, Job, ProviderHandler } from '../../../src';
import { aFolder, aStack, removeTemporaryFolders, ROOT } from '../support';

afterAll(removeTemporaryFolders);

const LIBRARY = 'node_modules/cdk-custom-resource-kit';
const JOB = "import { NAME } from './shared.mjs'; export const handler = async () => NAME;";
const FROM_RUNTIME = "import { defineHandler } from 'cdk-custom-resource-kit/runtime';";
const HANDLER = `${FROM_RUNTIME} export const NAME = 'a'; export const handler = defineHandler({ apply() {} });`;
const CONTRACT = "export { defineResource as NAME } from 'cdk-custom-resource-kit/contract';";
const PACKAGE = {
  'shared.mjs': "export { NAME } from 'users';",
  'node_modules/users/package.json': '{ "name": "users", "dependencies": { "cdk-custom-resource-kit": "*" } }',
  'node_modules/users/index.js': "exports.NAME = require('cdk-custom-resource-kit/runtime').defineHandler.name;",
};

/** The project has its own copy of the library's bundles, which a test can change. */
function aProject(files: Record<string, string>): string {
  const exports = { './runtime': './runtime/index.js', './contract': './contract/index.mjs' };
  const manifest = JSON.stringify({ name: 'cdk-custom-resource-kit', exports });
  const folder = aFolder({ 'job.mjs': JOB, [`${LIBRARY}/package.json`]: manifest, ...files });
  for (const file of Object.values(exports)) {
    fs.cpSync(path.join(ROOT, 'assets', file), path.join(folder, LIBRARY, file));
  }
  return folder;
}

function synth(
  folder: string,
  options: EntryHandlerOptions,
  runtime?: Runtime,
): { readonly version: unknown; readonly code: unknown } {
  const stack = aStack();
  const handler = ProviderHandler.fromEntry(path.join(folder, 'job.mjs'), options);
  new DeployTask(stack, 'Seed', { job: Job.fromHandler(handler, { runtime }) });

  const template = Template.fromStack(stack);
  const [task] = Object.values(template.findResources('Custom::DeployTask'));
  const code = Object.values(template.findResources('AWS::Lambda::Function')).map((one) => one.Properties.Code);
  return { version: task?.Properties.version, code };
}

describe.each<[string, Record<string, string>, EntryHandlerOptions]>([
  ["a handler's file", { 'shared.mjs': HANDLER }, {}],
  ["a handler's file, with a source map", { 'shared.mjs': HANDLER }, { sourceMap: true }],
  ["a contract's file", { 'shared.mjs': CONTRACT }, {}],
  ['a bundled package that uses this library', PACKAGE, {}],
  ['such a package from nodeModules', PACKAGE, { nodeModules: ['users'] }],
])('a job that imports %s', (_name, files, options) => {
  test('gets the new code of an upgrade, and keeps its version', () => {
    const folder = aProject(files);
    const before = synth(folder, options);

    for (const file of ['runtime/index.js', 'contract/index.mjs']) {
      fs.appendFileSync(path.join(folder, LIBRARY, file), `\nglobalThis.${'q'.repeat(5_000)} = 2;`);
    }
    const after = synth(folder, options);

    expect(after.code).not.toEqual(before.code);
    expect(after.version).toBe(before.version);
  });

  test('gets a new version after an edit of a file that it imports', () => {
    const folder = aProject(files);
    const before = synth(folder, options);

    fs.appendFileSync(path.join(folder, 'shared.mjs'), '\nglobalThis.edited = true;');

    expect(synth(folder, options).version).not.toBe(before.version);
  });
});

test('a job that has `using` keeps its version and its code on every runtime', () => {
  const folder = aProject({ 'job.mjs': 'export const handler = async (lock) => { await using held = lock; };' });

  const [oldest, ...others] = [20, 22, 24, 26].map((major) =>
    synth(folder, {}, new Runtime(`nodejs${major}.x`, RuntimeFamily.NODEJS)),
  );

  expect(others).toEqual([oldest, oldest, oldest]);
});
