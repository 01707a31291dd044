import * as fs from 'fs';
import * as path from 'path';
import {
  App,
  AssetHashType,
  DockerImage,
  FileAssetSource,
  ISynthesisSession,
  NestedStack,
  Stack,
  StackSynthesizer,
  Stage,
} from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { ProductStack } from 'aws-cdk-lib/aws-servicecatalog';
import { bundle, findStaged, invoke, listWarnings } from './support';
import { DeployTask, Job, ProviderHandler, TypedCustomResource } from '../../../src';
import { getDefaultChild } from '../../support/default-child';
import { aFolder, anApp, aProject, aStack, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const PLAIN = 'export const handler = async () => 1;';
const BROKEN = "export { handler } from './generated/client';";

const selecting = (...stacks: string[]): App => anApp({ context: { 'aws:cdk:bundling-stacks': stacks } });

test.each([
  ['an import', { 'handler.ts': BROKEN }],
  ['an item of files', { 'handler.ts': PLAIN }],
  ['the entry', {}],
])('if %s is missing in a stack that is not selected, the others are synthesized', (_what, files) => {
  const app = selecting('Network');
  const [folder, data] = [aFolder(files), new Stack(app, 'Data')];
  const provider = bundle(folder, { files: ['generated'] }, {}, data);
  new TypedCustomResource(data, 'Seed', {
    provider,
    resourceType: 'Custom::User',
    properties: { code: provider.handlerHash },
  });
  const job = Job.fromHandler(ProviderHandler.fromEntry(path.join(folder, 'handler'), { files: ['generated'] }));
  new DeployTask(new NestedStack(data, 'Nested'), 'Migrate', { job });

  expect(() => app.synth()).not.toThrow();
  expect(fs.readdirSync(findStaged(provider))).not.toContain('index.js');
});

test("a selected stack has the same template whether or not its provider's stack is selected", () => {
  const folder = aProject({
    'handler.ts': `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
      export const handler = defineHandler({ create: async () => {}, update: 'replace', delete: async () => {} });`,
  });
  const synthesize = (app: App, properties: (hash: () => string) => Record<string, unknown>): string => {
    const provider = bundle(folder, {}, {}, new Stack(app, 'Shared'));
    const resource = { provider, resourceType: 'Custom::User', properties: properties(() => provider.handlerHash) };
    new TypedCustomResource(new Stack(app, 'Service'), 'User', resource);
    return fs.readFileSync(app.synth().getStackByName('Service').templateFullPath, 'utf8');
  };

  for (const properties of [() => ({ size: 1 }), (hash: () => string) => ({ code: hash().slice(0, 8) })]) {
    const exclusive = synthesize(selecting('Service'), properties);

    expect(exclusive).toContain('is-replaced-if-anything-changes');
    expect(exclusive).toBe(synthesize(selecting('**'), properties));
  }
});

describe('a Service Catalog product', () => {
  const aProduct = (scope: Stack | Stage): ProductStack => {
    const catalog = new Stack(scope, 'Catalog');
    const assetBucket = new Bucket(catalog, 'Assets', { bucketName: 'product-assets' });
    return new ProductStack(catalog, 'Product', { assetBucket });
  };

  test('of a selected stack has the code and the templates of an ordinary synthesis', () => {
    const folder = aProject({
      'handler.ts': `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
        export const handler = defineHandler({ create: async () => {}, update: 'replace', delete: async () => {} });`,
      'job.ts': PLAIN,
    });
    const synthesize = (app: App) => {
      const product = aProduct(app);
      const provider = bundle(folder, {}, {}, product);
      new TypedCustomResource(product, 'User', { provider, resourceType: 'Custom::User' });
      const job = Job.fromHandler(ProviderHandler.fromEntry(path.join(folder, 'job')));
      const task = new DeployTask(product, 'Seed', { job });

      const { directory } = app.synth();
      const files = ['Catalog.template.json', 'Catalog.assets.json', product.templateFile];
      return { result: invoke(task), files: files.map((file) => fs.readFileSync(path.join(directory, file), 'utf8')) };
    };

    const exclusive = synthesize(selecting('Catalog'));

    expect(exclusive.result).toBe(1);
    expect(exclusive).toEqual(synthesize(selecting('**')));
  });

  test('of a selected stack has readable code under umask 077', () => {
    const folder = aFolder({ 'handler.ts': PLAIN, 'sql/up.sql': '' });
    const umask = process.umask(0o077);
    try {
      const provider = bundle(folder, { files: ['sql'] }, {}, aProduct(selecting('Catalog')));

      expect(fs.statSync(path.join(findStaged(provider), 'sql')).mode.toString(8)).toMatch(/755$/);
    } finally {
      process.umask(umask);
    }
  });

  test.each<[string, (selected: Stack) => Stack | Stage]>([
    ['inside a selected stack', (selected) => selected],
    ["in a stage of a selected pipeline's stack", (selected) => new Stage(selected, 'Prod')],
  ])('of a stack that is not selected is not bundled, even %s', (_, createScope) => {
    const product = aProduct(createScope(new Stack(selecting('Outer'), 'Outer')));

    expect(() => bundle(aFolder({ 'handler.ts': BROKEN }), {}, {}, product)).not.toThrow();
  });
});

test('a selected stack fails if it needs a bundle that cannot be built', () => {
  const app = selecting('Service');
  const provider = bundle(aFolder({ 'handler.ts': BROKEN }), {}, {}, new Stack(app, 'Shared'));
  const service = new Stack(app, 'Service');

  expect(() => new TypedCustomResource(service, 'User', { provider, resourceType: 'Custom::User' })).toThrow(
    'generate the missing file first',
  );
  expect(() => service.resolve(provider.handlerHash)).toThrow('generate the missing file first');
});

describe('a task whose function is in another stack, and is bundled by aws-cdk-lib', () => {
  function synthesize(part: string, selected: string[], source: string) {
    const app = selecting(...selected);
    const [data, service] = [new Stack(app, 'Data'), new Stack(app, 'Service')];
    const folder = aFolder({ 'index.js': source });
    const tryBundle = (output: string): boolean => {
      fs.cpSync(folder, output, { recursive: true });
      return true;
    };
    const bundling = { image: DockerImage.fromRegistry('unused'), local: { tryBundle } };
    const code = lambda.Code.fromAsset(folder, { assetHashType: AssetHashType.OUTPUT, bundling });
    const fn = new lambda.Function(data, 'Migrate', {
      runtime: lambda.Runtime.NODEJS_22_X,
      handler: 'index.handler',
      code: part === 'code' ? code : lambda.Code.fromAsset(part === 'layer' ? aFolder({ 'index.js': '' }) : folder),
      layers: part === 'layer' ? [new lambda.LayerVersion(data, 'Layer', { code })] : [],
    });
    new DeployTask(service, 'Task', { job: Job.lambdaFunction(fn) });
    const { template, messages } = app.synth().getStackByName('Service');
    const warnings = messages.filter(({ level }) => level === 'warning');
    return { template, warnings: warnings.map(({ entry }) => String(entry.data)).filter((one) => /bundled/.test(one)) };
  }

  test.each(['code', 'layer'])('warns that it misses new %s, unless both stacks are selected', (part) => {
    const [exclusive, before, after] = [
      synthesize(part, ['Service'], '1'),
      synthesize(part, ['Service', 'Data'], '1'),
      synthesize(part, ['Service', 'Data'], '2'),
    ];

    expect(exclusive.warnings).toEqual([expect.stringContaining('Select Data together with Service.')]);
    expect(after.warnings).toEqual([]);
    expect(after.template).not.toEqual(before.template);
  });

  test('does not warn of an asset that needs no bundling', () => {
    expect(synthesize('nothing', ['Service'], '1').warnings).toEqual([]);
  });
});

test('an app bundles an entry once, and reports its warnings in every stack', () => {
  const folder = aFolder({ 'handler.ts': 'export const handler = async (name: string) => require(name);' });
  const app = anApp();
  const first = bundle(folder, {}, {}, new Stack(app, 'First'));
  fs.writeFileSync(path.join(folder, 'handler.ts'), PLAIN);

  const second = bundle(folder, {}, {}, new Stack(app, 'Second'));

  expect([second.handlerHash, listWarnings(second).length]).toEqual([first.handlerHash, 1]);
  expect(bundle(folder, { minify: true }, {}, new Stack(app, 'Other')).handlerHash).not.toBe(first.handlerHash);
  expect(bundle(folder).handlerHash).not.toBe(first.handlerHash);
});

test("handlerHash is the key of the function's code", () => {
  const provider = bundle(aFolder({ 'handler.ts': PLAIN }));

  const { Code } = theOne(Stack.of(provider), 'AWS::Lambda::Function', /^Provider/)[1];
  expect(Code).toMatchObject({ S3Key: `${provider.handlerHash}.zip` });
});

test('under a synthesizer like that of cdk-stacksets, the parent uploads each handler under the key in the template', () => {
  const parent = aStack();
  const uploaded: string[] = [];
  class MemberSynthesizer extends StackSynthesizer {
    public addFileAsset({ fileName = '' }: FileAssetSource) {
      const staged = path.resolve(App.of(parent)?.outdir ?? '', fileName);
      uploaded.push(new Asset(parent, `Copy${uploaded.length}`, { path: staged }).s3ObjectKey);
      const objectKey = `${path.basename(fileName).replace('asset.', '')}.zip`;
      return { bucketName: 'shared', objectKey, httpUrl: objectKey, s3ObjectUrl: objectKey };
    }
    public addDockerImageAsset(): never {
      throw new Error('not supported');
    }
    public synthesize(session: ISynthesisSession): void {
      this.synthesizeTemplate(session);
    }
  }

  const keys = [PLAIN, PLAIN.replace('1', '2')].map((code, index) => {
    const member = new Stack(parent, `Member${index}`, { synthesizer: new MemberSynthesizer() });
    const { handlerFunction } = bundle(aFolder({ 'handler.ts': code }), {}, {}, member);
    return member.resolve(getDefaultChild(handlerFunction, lambda.CfnFunction).code).s3Key;
  });

  expect(new Set(keys).size).toBe(2);
  expect(uploaded).toEqual(expect.arrayContaining(keys));
});
