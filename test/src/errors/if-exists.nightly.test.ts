/** Follows each declaration that `mayTakeOver` offers, for a resource that is deployed. Its thing is a file. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { CfnParameter, CfnWaitConditionHandle, CustomResource, NestedStack, Stack } from 'aws-cdk-lib';
import { LocalCloudFormation, succeeded } from '../../../local';
import * as kit from '../../../src';
import type { IfExists } from '../../../src/wire/if-exists';
import { acknowledge } from '../../support/acknowledge';
import { aFolder, anApp, aProject, removeTemporaryFolders, temporaryFolder } from '../support';

type Language = 'TypeScript' | 'Python';

function inTypeScript(declaration: IfExists): kit.ProviderHandler {
  const methods = declaration === 'failsIfExists' ? "create: write('wx'), update: write('w')" : "apply: write('w')";
  const code = `
    import * as fs from 'node:fs';
    import { defineHandler } from 'cdk-custom-resource-kit/runtime';
    const locate = (request) => process.env.THINGS + '/' + request.${declaration === 'neverShared' ? 'physicalResourceId' : 'properties.name'};
    const write = (flag) => (request) => {
      if (request.properties.name === 'wrong') throw new Error('Wrong: ' + request.properties.password);
      fs.writeFileSync(locate(request), 'deployed', { flag });
    };
    export const handler = defineHandler({ ${methods}, delete: (request) => fs.rmSync(locate(request), { force: true }) });`;
  return kit.ProviderHandler.fromEntry(path.join(aProject({ 'main.ts': code }), 'main.ts'));
}

function inPython(declaration: IfExists): kit.ProviderHandler {
  const writes = declaration === 'failsIfExists' ? { create: 'x', update: 'w' } : { apply: 'w' };
  const code = [
    'import os, pathlib',
    'from custom_resource_kit import Handler',
    'handler = Handler()',
    `def locate(request): return pathlib.Path(os.environ["THINGS"], request.${declaration === 'neverShared' ? 'physical_resource_id' : 'properties["name"]'})`,
    ...Object.entries(writes).map(
      ([name, mode]) =>
        `@handler.${name}\ndef ${name}(request):\n  with locate(request).open("${mode}") as file: file.write("deployed")`,
    ),
    '@handler.delete\ndef delete(request): locate(request).unlink(missing_ok=True)',
  ];
  return kit.ProviderHandler.fromPython(path.join(aFolder({ 'index.py': code.join('\n') }), 'index.py'));
}

let cloud: LocalCloudFormation | undefined;
let things: string;

beforeEach(() => void (things = temporaryFolder()));
afterEach(async () => {
  await cloud?.close();
  cloud = undefined;
});
afterAll(removeTemporaryFolders);

type Declare = (scope: Stack, provider: kit.ResourceProvider) => unknown;

async function deploy(handler: kit.ProviderHandler, declare: Declare, options = {}) {
  const app = anApp();
  const stack = new Stack(app, 'Shop');
  declare(stack, new kit.ResourceProvider(stack, 'Provider', { handler, environment: { THINGS: things } }));

  const assembly = app.synth();
  cloud ??= new LocalCloudFormation(assembly, { pauseScale: 0.02 });
  return cloud.deploy('Shop', { assembly, ...options });
}

const listFiles = (): string[] => fs.readdirSync(things).map((name) => path.join(things, name));
const readAll = (): string[] => listFiles().map((file) => fs.readFileSync(file, 'utf8'));
const editAll = (): void => listFiles().forEach((file) => fs.writeFileSync(file, 'edited'));

const THING = { resourceType: 'Custom::Thing', properties: { name: 'theme' } };

describe.each<[Language, typeof inPython]>([
  ['TypeScript', inTypeScript],
  ['Python', inPython],
])('in %s', (_, write) => {
  test.each<IfExists>(['failsIfExists', 'neverShared', 'overwrite'])(
    '%s sends no write, survives a rollback and a rename, and is deleted with its stack',
    async (declaration) => {
      const handler = write(declaration);
      const add =
        (id: string, props = {}) =>
        (stack: Stack, provider: kit.ResourceProvider) =>
          new kit.TypedCustomResource(new NestedStack(stack, 'Data'), id, { provider, ...THING, ...props });
      const declared = { [declaration]: true };

      await expect(deploy(handler, add('Theme'))).rejects.toThrow(`declare ${declaration}`);
      succeeded(await deploy(handler, (...place) => acknowledge(add('Theme')(...place), 'mayTakeOver')));
      editAll();

      // A declaration alone may leave nothing to deploy.
      const follow: Declare = (stack, provider) => [
        add('Theme', declared)(stack, provider),
        new CfnWaitConditionHandle(stack, 'Other'),
      ];
      const rolledBack = await deploy(handler, follow, { forceRollback: true });
      const followed = await deploy(handler, follow);
      const renamed = await deploy(handler, add('ShopTheme', declared));
      const statuses = [rolledBack.status, followed.failed, renamed.status];
      expect([statuses, readAll()]).toEqual([
        ['UPDATE_ROLLBACK_COMPLETE', false, 'UPDATE_ROLLBACK_COMPLETE'],
        ['edited'],
      ]);

      succeeded(await cloud!.destroy('Shop'));
      expect(readAll()).toEqual([]);
    },
  );

  test("failsIfExists keeps another owner's thing in the rollback", async () => {
    fs.writeFileSync(path.join(things, 'theme'), 'theirs');

    const { status } = await deploy(
      write('failsIfExists'),
      (stack, provider) => new kit.TypedCustomResource(stack, 'Theme', { provider, ...THING, failsIfExists: true }),
    );

    expect([status, readAll()]).toEqual(['ROLLBACK_COMPLETE', ['theirs']]);
  });
});

test("a TypedCustomResource in place of aws-cdk-lib's keeps the thing, guards it, and masks its secret", async () => {
  const handler = inTypeScript('overwrite');
  const options = { parameters: { Password: 'correct-horse' } };
  const describe = (stack: Stack, name = 'theme') => ({
    ...THING,
    properties: { name, password: new CfnParameter(stack, 'Password', { noEcho: true }).valueAsString },
  });
  const plain = (stack: Stack, { serviceToken }: kit.ResourceProvider) =>
    new CustomResource(stack, 'Theme', { serviceToken, ...describe(stack) });
  const typed =
    (id: string, name?: string): Declare =>
    (stack, provider) =>
      new kit.TypedCustomResource(stack, id, { provider, overwrite: true, ...describe(stack, name) });

  await expect(deploy(handler, plain, options)).rejects.toThrow(/TypedCustomResource.*TypedCustomResource/s);
  succeeded(
    await deploy(handler, (...place) => acknowledge(plain(...place), 'mayTakeOver', 'unmaskedProperty'), options),
  );

  const rolledBack = await deploy(handler, typed('Theme'), { ...options, forceRollback: true });
  succeeded(await deploy(handler, typed('Theme'), options));
  const renamed = await deploy(handler, typed('ShopTheme'), options);
  const failed = await deploy(handler, typed('Theme', 'wrong'), options);

  expect([rolledBack.status, renamed.status]).toEqual(['UPDATE_ROLLBACK_COMPLETE', 'UPDATE_ROLLBACK_COMPLETE']);
  expect(readAll()).toEqual(['deployed']);
  expect(JSON.stringify(failed.events)).toContain('Wrong: ');
  expect(JSON.stringify(failed.events)).not.toContain('correct-horse');
});
