/** Lambda cannot `require` an ES module in `nodeModules`. */
import * as fs from 'fs';
import * as path from 'path';
import { Aspects, CfnParameter, Stack, Stage } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { aPackage, bundle, findStaged, invoke, returning } from './support';
import { appendPackagingFix } from '../../../lambda/shared/packaging-fixes';
import { DeployTask, EntryHandlerOptions, HandlerJobOptions, Job, ProviderHandler } from '../../../src';
import { aFolder, aStack, captureMessage, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

type Files = Record<string, string>;

const [ES_MODULE, COMMON_JS] = ['export default "found";', 'module.exports = "found";'];
const FLAG = '--experimental-require-module';
const OPTIONS = { nodeModules: ['word'] };

const aWord = (manifest: object): Files =>
  aPackage('word', manifest, {
    'index.js': ES_MODULE,
    'index.mjs': ES_MODULE,
    'index.cjs': COMMON_JS,
    'cjs/index.js': COMMON_JS,
    'cjs/package.json': '{}',
  });
const aProject = (files: Files = {}): string =>
  aFolder({ 'handler.ts': returning('word'), ...aWord({ type: 'module', main: 'index.js' }), ...files });
const importing = (name: string): string => `export const handler = async () => (await import('${name}')).default;`;
const WRAPPER = aPackage(
  'wrapper',
  { type: 'module', main: 'index.js' },
  { 'index.js': "export { default } from 'word';" },
);

function aJob(folder: string, entry: EntryHandlerOptions = {}, options: HandlerJobOptions = {}): IConstruct {
  const handler = ProviderHandler.fromEntry(path.join(folder, 'handler'), { ...OPTIONS, ...entry });
  return new DeployTask(aStack(), 'Task', { job: Job.fromHandler(handler, options) }).node.findChild('Job');
}

/** Returns the name of the bundle. */
function synthesize(scope: IConstruct): string | undefined {
  Stage.of(scope)?.synth({ force: true });
  return fs.readdirSync(findStaged(scope)).find((name) => /^index\.m?js$/.test(name));
}

function addAspect(scope: IConstruct, change: (fn: lambda.Function) => void): void {
  const visit = (node: IConstruct): void => {
    if (node instanceof lambda.Function && node.node.scope === scope) change(node);
  };
  Aspects.of(Stack.of(scope)).add({ visit });
}

describe('a job becomes an ES module', () => {
  test.each<[string, Files]>([
    ['has the type module', {}],
    ['is an .mjs file', aWord({ main: 'index.mjs' })],
    ['exports nothing for require', aWord({ exports: { import: './index.mjs' } })],
    ['is imported by a bundled package', { ...WRAPPER, 'handler.ts': returning('wrapper') }],
    ['has one at the imported path', { ...aWord({ main: 'index.cjs' }), 'handler.ts': returning('word/index.mjs') }],
  ])('if the package %s', (_title, files) => {
    const job = aJob(aProject(files), {}, { environment: { NODE_OPTIONS: '--enable-source-maps' } });

    expect([synthesize(job), invoke(job)]).toEqual(['index.mjs', 'found']);
  });

  test('and its files stay CommonJS, also in a second synthesis', () => {
    const folder = aProject({
      'steps/1.js': COMMON_JS,
      'lib/handler.ts': `import word from 'word';
        export const handler = async () => [word, require(__dirname + '/../steps/1.js')];`,
    });
    const job = aJob(path.join(folder, 'lib'), { files: ['../steps'] });

    expect([synthesize(job), synthesize(job), invoke(job)]).toEqual(['index.mjs', 'index.mjs', ['found', 'found']]);
  });

  test('on every runtime, and its version follows only its code', () => {
    const newest = new lambda.Runtime('nodejs26.x', lambda.RuntimeFamily.NODEJS);
    const jobs = [
      aJob(aProject(), {}, { runtime: lambda.Runtime.NODEJS_24_X }),
      aJob(aProject(), {}, { runtime: newest }),
      aJob(aProject({ 'handler.ts': `${returning('word')} console.log(1);` })),
    ];

    const [older, newer, edited] = jobs.map((job) =>
      Template.fromStack(Stack.of(job)).findResources('Custom::DeployTask'),
    );

    expect(jobs.map(synthesize)).toEqual(['index.mjs', 'index.mjs', 'index.mjs']);
    expect(newer).toEqual(older);
    expect(older).not.toEqual(edited);
  });
});

describe('a provider is rejected', () => {
  test('and loads with import(), or with the package in its bundle', () => {
    expect(() => synthesize(bundle(aProject(), OPTIONS))).toThrow(
      "imports an ES module from nodeModules, which a provider's CommonJS bundle cannot require in Lambda: " +
        'handler.ts → word. Replace the import statement with await import("word") inside the method that uses it. ' +
        'Or remove "word" from nodeModules to bundle it.',
    );

    for (const fixed of [bundle(aProject({ 'handler.ts': importing('word') }), OPTIONS), bundle(aProject())]) {
      expect([synthesize(fixed), invoke(fixed)]).toEqual(['index.js', 'found']);
    }
  });

  test('and loads once the package that has the import is in nodeModules too', () => {
    const rejected = bundle(aProject({ ...WRAPPER, 'handler.ts': returning('wrapper') }), OPTIONS);
    expect(() => synthesize(rejected)).toThrow(/List "wrapper" in nodeModules too, .* await import\("wrapper"\)/);

    const folder = aProject({ ...WRAPPER, 'handler.ts': importing('wrapper') });
    const fixed = bundle(folder, { nodeModules: ['word', 'wrapper'] });
    expect([synthesize(fixed), invoke(fixed)]).toEqual(['index.js', 'found']);
  });

  test('unless an aspect enables require', () => {
    const provider = bundle(aProject(), OPTIONS);
    addAspect(provider, (fn) => fn.addEnvironment('NODE_OPTIONS', FLAG));

    expect(synthesize(provider)).toBe('index.js');
  });

  test('unless it has top-level await', () => {
    const provider = bundle(aProject({ 'handler.ts': `${returning('word')} await 1;` }), OPTIONS);

    expect([synthesize(provider), invoke(provider)]).toEqual(['index.mjs', 'found']);
  });
});

describe('a job that may work as CommonJS keeps that format', () => {
  const FALLBACK = "export const handler = async () => { try { return require('word'); } catch { return 'found'; } };";

  test.each<[string, Files]>([
    ['import()', { 'handler.ts': importing('word') }],
    ['a dual package', aWord({ type: 'module', exports: { import: './index.js', require: './index.cjs' } })],
    ['a folder of CommonJS', aWord({ type: 'module', main: 'cjs/index.js', module: 'index.js' })],
    ['module-sync', aWord({ exports: { 'module-sync': './index.mjs', default: './index.cjs' } })],
    ['a CommonJS path in the package', { 'handler.ts': returning('word/index.cjs') }],
    ['an imported type, and a require that may fail', { 'handler.ts': `import { Word } from 'word'; ${FALLBACK}` }],
    [
      'a file that is loaded on demand',
      {
        'rare.ts': returning('word'),
        'handler.ts': "export const handler = async (event) => (event ? import('./rare') : 'found');",
      },
    ],
    [
      'an import that esbuild removes',
      {
        ...aPackage('tools', { sideEffects: false }, { 'index.js': "export { default } from 'word';" }),
        'handler.ts': `export { default as unused } from 'tools'; ${FALLBACK}`,
      },
    ],
  ])('with %s', (_title, files) => {
    const job = aJob(aProject(files));

    expect([synthesize(job), invoke(job)]).toEqual(['index.js', 'found']);
  });

  test('with a compiler for require', () => {
    const files = { ...aPackage('tsx', {}, { 'cjs.js': '' }), 'handler.ts': `import 'tsx/cjs'; ${returning('word')}` };

    expect(synthesize(aJob(aProject(files), { nodeModules: ['tsx', 'word'] }))).toBe('index.js');
  });

  test.each<Record<string, string>>([
    { NODE_OPTIONS: `--enable-source-maps ${FLAG}` },
    { NODE_OPTIONS: '--import tsx' },
    { NODE_OPTIONS: '{{resolve:ssm:options}}' },
    { AWS_LAMBDA_EXEC_WRAPPER: '/opt/wrapper' },
  ])('with %j', (environment) => {
    expect(synthesize(aJob(aProject(), {}, { environment }))).toBe('index.js');
  });

  test.each<[string, (fn: lambda.Function) => string]>([
    ['the flag', () => FLAG],
    ['a parameter', (fn) => new CfnParameter(fn, 'Options').valueAsString],
  ])('if an aspect sets NODE_OPTIONS to %s', (_title, createValue) => {
    const job = aJob(aProject());
    addAspect(job, (fn) => fn.addEnvironment('NODE_OPTIONS', createValue(fn)));

    expect(synthesize(job)).toBe('index.js');
  });
});

describe('the first invocation names a fix that works', () => {
  function run(files: Files, nodeModules: string[]): unknown {
    const job = aJob(aProject(files), { nodeModules });
    synthesize(job);
    return invoke(job);
  }

  test('if a CommonJS package requires an ES module', () => {
    const wrapper = aPackage(
      'wrapper',
      { dependencies: { word: '*' } },
      { 'index.js': "module.exports = require('word').default;" },
    );
    const files = { ...wrapper, 'handler.ts': returning('wrapper') };

    expect(appendPackagingFix(captureMessage(() => run(files, ['wrapper'])))).toContain('remove both from nodeModules');
    expect(run(files, [])).toBe('found');
  });

  test('if a job that has become an ES module imports a name that Node.js cannot detect', () => {
    const runWith = (statements: string): unknown => {
      const driver = aPackage('driver', {}, { 'index.js': "Object.assign(exports, { name: 'pg' });" });
      const handler = `import word from 'word'; ${statements} export const handler = async () => [word, name];`;
      return run({ ...driver, 'handler.ts': handler }, ['word', 'driver']);
    };

    const reason = appendPackagingFix(String(runWith("import { name } from 'driver';")));

    expect(reason).toContain('take the name from its default import');
    expect(runWith("import driver from 'driver'; const { name } = driver;")).toEqual(['found', 'pg']);
  });
});
