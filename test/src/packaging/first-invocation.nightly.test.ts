/** What a bundle cannot do fails the first invocation, and the reason names a fix that works. */
import * as path from 'path';
import { Stack, Stage } from 'aws-cdk-lib';
import { aPackage, bundle, invoke, returning } from './support';
import { appendPackagingFix } from '../../../lambda/shared/packaging-fixes';
import { DeployTask, EntryHandlerOptions, Job, ProviderHandler, TypedCustomResource } from '../../../src';
import { aFolder, aStack, removeTemporaryFolders } from '../support';
import { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

afterAll(removeTemporaryFolders);

const running = (expression: string): Record<string, string> => ({
  'handler.ts': `import * as fs from 'fs';\nimport * as path from 'path';\nimport { createRequire } from 'module';
    export const handler = async (_event, _context, name = '1') => ${expression};`,
});
const reading = (location: string) => running(`fs.readFileSync(${location}, 'utf8')`);
const LOADING = running("require(path.join(__dirname, 'steps', `${name}.js`))");

const PROJECT = {
  'sql/1.sql': 'found',
  'steps/1.js': "module.exports = require('word');",
  'typed/1.ts': "enum Word { Found = 'found' }\nexport const value = Word.Found;",
  ...aPackage('word', {}, { 'index.js': 'module.exports = "found";' }),
  ...aPackage(
    'pdf',
    {},
    { 'index.js': "module.exports = () => require('fs').readFileSync(__dirname + '/font', 'utf8');", font: 'found' },
  ),
};

type Attempt = readonly [files: Record<string, string>, options?: EntryHandlerOptions];

test.each<[string, string, Attempt, Attempt]>([
  [
    'a file that is not deployed',
    'List your own file in files',
    [reading("path.join(__dirname, 'sql/1.sql')")],
    [reading("path.join(__dirname, 'sql/1.sql')"), { files: ['sql'] }],
  ],
  [
    "a path from the project's root",
    'build its path from __dirname',
    [reading("'lib/sql/1.sql'"), { files: ['sql'] }],
    [reading("path.join(__dirname, 'sql/1.sql')"), { files: ['sql'] }],
  ],
  [
    'a package that reads its own files',
    'one that reads its own files, in nodeModules',
    [running("require('pdf')()")],
    [running("require('pdf')()"), { nodeModules: ['pdf'] }],
  ],
  [
    'a package that one of files imports',
    'List a missing package',
    [LOADING, { files: ['steps'] }],
    [LOADING, { files: ['steps'], nodeModules: ['word'] }],
  ],
  [
    'TypeScript among files',
    'load them with a template',
    [running("(await import(path.join(__dirname, 'typed', `${name}.ts`))).value"), { files: ['typed'] }],
    [running('(await import(`./typed/${name}.ts`)).value')],
  ],
  [
    'import.meta.resolve of a file',
    'write new URL("./file", import.meta.url).href',
    [reading("new URL(import.meta.resolve('./sql/1.sql'))")],
    [reading('new URL(new URL("./sql/1.sql", import.meta.url).href)'), { files: ['sql'] }],
  ],
  [
    'import.meta.resolve of a package',
    'write createRequire(import.meta.url).resolve("name")',
    [reading("new URL(import.meta.resolve('pdf/font'))")],
    [reading('createRequire(import.meta.url).resolve("pdf/font")'), { nodeModules: ['pdf'] }],
  ],
])('the reason for %s says "%s", and that works', (_fault, advice, ...attempts) => {
  const [failed, fixed] = attempts.map(([files, options]) =>
    invoke(bundle(aFolder({ ...PROJECT, ...files }), options)),
  );

  expect(appendPackagingFix(String(failed))).toContain(advice);
  expect(fixed).toBe('found');
});

test("the fix reaches the stack's events from a job, and from a provider whose code does not load", async () => {
  const [ofJob, ofProvider] = [aStack(), aStack()];
  const job = ProviderHandler.fromEntry(path.join(aFolder(reading("path.join(__dirname, '../../1.sql')")), 'handler'));
  new DeployTask(ofJob, 'Task', { job: Job.fromHandler(job) });
  const font = aPackage('font', {}, { 'index.js': "module.exports = require('fs').readFileSync(__dirname + '/a');" });
  const provider = bundle(aFolder({ ...font, 'handler.ts': returning('font') }), {}, {}, ofProvider);
  new TypedCustomResource(ofProvider, 'Report', { provider, resourceType: 'Custom::Report' });

  const reasons = await Promise.all([ofJob, ofProvider].map(deploy));

  expect(reasons).toEqual(Array(2).fill(expect.stringMatching(/ENOENT.* in nodeModules.* in files/s)));
});

async function deploy(stack: Stack): Promise<string | undefined> {
  const cloudFormation = new LocalCloudFormation(Stage.of(stack)?.synth().directory ?? '', { pauseScale: 0.02 });
  try {
    return (await cloudFormation.deploy()).reason;
  } finally {
    await cloudFormation.close();
  }
}
