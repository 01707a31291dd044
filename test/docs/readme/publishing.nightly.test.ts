/** A library that used aws-cdk-lib's `Provider` is ported with the code of docs/providers/publishing.md. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { buildSync } from 'esbuild';
import { parseCodeBlocks, parseFileName } from './code-blocks';
import { UserProject } from './user-project';
import { runCli } from '../../local/cli/support/run-cli';

const PAGE = readFileSync(path.join(__dirname, '../../../docs/providers/publishing.md'), 'utf8');
const BLOCKS = parseCodeBlocks(PAGE);
const [SHARED_PROVIDER, OWN_PROVIDER] = BLOCKS.filter(({ language }) => language === 'js').map(({ code }) => code);

/** Each user is a file in the folder `USERS`, which names the release that created it. */
const OLD_HANDLER = `
  const fs = require('fs');
  exports.handler = async ({ RequestType, ResourceProperties: { name } }) => {
    if (RequestType === 'Create') fs.writeFileSync(process.env.USERS + '/' + name, 'old', { flag: 'wx' });
    if (RequestType === 'Delete') fs.rmSync(process.env.USERS + '/' + name);
    return { PhysicalResourceId: name, Data: { host: 'old.example.com', port: 5432 } };
  };`;
const NEW_HANDLER = `
  import * as fs from 'node:fs';
  import { defineHandler } from 'cdk-custom-resource-kit/runtime';
  import { databaseUser } from './src/private/contract';
  const outputs = { host: 'new.example.com', port: 5432 };
  const locate = (name: string) => process.env.USERS + '/' + name;
  export const handler = defineHandler(databaseUser, {
    create: ({ properties: { name } }) => {
      fs.writeFileSync(locate(name), 'new', { flag: 'wx' });
      return { physicalResourceId: name, outputs };
    },
    read: ({ physicalResourceId: name }) => (fs.existsSync(locate(name)) ? { outputs, properties: { name } } : undefined),
    update: () => ({ outputs }),
    delete: ({ physicalResourceId }) => fs.rmSync(locate(physicalResourceId)),
  });`;

/** @param scope the expression for the construct that holds the provider */
const renderOldLibrary = (scope: string, providerId: string): string => `
  import { CustomResource, Stack } from 'aws-cdk-lib';
  import { Code, Function, Runtime } from 'aws-cdk-lib/aws-lambda';
  import { Provider } from 'aws-cdk-lib/custom-resources';
  import { Construct } from 'constructs';
  export class DatabaseUser extends Construct {
    constructor(scope, id, props) {
      super(scope, id);
      const code = Code.fromInline(${JSON.stringify(OLD_HANDLER)});
      const { serviceToken } = ${scope}.node.tryFindChild('${providerId}') ?? new Provider(${scope}, '${providerId}', {
        onEventHandler: new Function(${scope}, 'OnEvent', { code, handler: 'index.handler', runtime: Runtime.NODEJS_22_X }),
      });
      const properties = { name: props.userName, connections: props.connections };
      this.host = new CustomResource(this, 'Resource', { serviceToken, resourceType: 'Custom::ExampleDatabaseUser', properties }).getAttString('host');
    }
  }`;

/** Synthesizes the same app with each release in lib/. */
const APP = `
  const { App, CfnOutput, Stack } = require('aws-cdk-lib');
  const { Construct } = require('constructs');
  for (const file of require('node:fs').readdirSync('lib')) {
    const { DatabaseUser } = require('./lib/' + file);
    const app = new App({ outdir: file.replace('.js', '.out') });
    const stack = new Stack(app, 'Shop');
    new DatabaseUser(new Construct(stack, 'Reports'), 'Alice', { userName: 'alice', connections: 10 });
    new CfnOutput(stack, 'Host', { value: new DatabaseUser(stack, 'Bob', { userName: 'bob' }).host });
    app.synth();
  }`;

const project = new UserProject();
const locate = (...names: string[]): string => path.join(project.folder, ...names);
afterAll(() => project.remove());

beforeAll(async () => {
  for (const block of BLOCKS) if (block.language === 'mts') project.write(parseFileName(block), block.code);
  const imports = "import { Stack } from 'aws-cdk-lib';\nimport { computeLogicalId } from './private/logical-id';\n";
  const plain = readFileSync(locate('src/database-user.ts'), 'utf8');
  const releases = {
    plain,
    'shared-old': renderOldLibrary('Stack.of(this)', 'UserProvider'),
    'shared-new': imports + plain.replace(/const provider = .*/, String(SHARED_PROVIDER)),
    'own-old': renderOldLibrary('this', 'Provider'),
    'own-new': imports + plain.replace(/const provider = .*/, String(OWN_PROVIDER)),
  };
  for (const [name, code] of Object.entries(releases)) project.write(`src/${name}.ts`, code);
  project.write('handler.ts', NEW_HANDLER);
  project.write('app.cjs', APP);

  const options = { absWorkingDir: project.folder, bundle: true, platform: 'node' } as const;
  const entryPoints = Object.keys(releases).map((name) => `src/${name}.ts`);
  buildSync({ ...options, entryPoints, packages: 'external', outdir: 'lib' });
  buildSync({ ...options, entryPoints: ['handler.ts'], outfile: 'assets/handler/index.js' });
  expect(await project.run(['app.cjs'])).toMatchObject({ status: 0 });
}, 180_000);

/** Returns the commands for an account that has no users yet. */
function anAccount(name: string) {
  const folder = locate(name);
  mkdirSync(folder);
  const options = ['--state', `${folder}.json`, '--env', `USERS=${folder}`, '--timeout', '60'];
  return {
    run: async (command: string, release: string, ...flags: string[]) =>
      runCli([command, locate(`${release}.out`), ...options, ...flags]),
    listUsers: () => readdirSync(folder).map((user) => `${user}: ${readFileSync(path.join(folder, user), 'utf8')}`),
  };
}

test.each([
  ['one provider in a stack', 'shared'],
  ['a provider in each construct', 'own'],
])(
  'the things of a library with %s survive the upgrade, its rollback and a downgrade',
  async (_, kind) => {
    const { run, listUsers } = anAccount(kind);
    const steps = [
      [[`${kind}-old`], /CREATE_COMPLETE[^]*old\.example\.com/],
      [[`${kind}-new`, '--force-rollback'], /UPDATE_ROLLBACK_COMPLETE/],
      [[`${kind}-new`], /UPDATE_COMPLETE[^]*new\.example\.com/],
      [[`${kind}-old`], /UPDATE_COMPLETE[^]*old\.example\.com/],
      [[`${kind}-new`], /UPDATE_COMPLETE[^]*new\.example\.com/],
    ] as const;

    for (const [[release, ...flags], output] of steps) {
      expect((await run('deploy', release, ...flags)).stdout).toMatch(output);
      expect(listUsers()).toEqual(['alice: old', 'bob: old']);
    }

    expect(await run('destroy', `${kind}-new`)).toMatchObject({ code: 0 });
    expect(listUsers()).toEqual([]);
  },
  180_000,
);

test('without the old logical ID, the upgrade fails with the message that the page quotes', async () => {
  const { run, listUsers } = anAccount('plain');
  await run('deploy', 'shared-old');

  expect((await run('deploy', 'plain')).stdout).toContain('Modifying service token is not allowed');
  expect(listUsers()).toEqual(['alice: old', 'bob: old']);
});

test("the paths in the page's table yield the logical IDs of the old functions", async () => {
  const paths = [...PAGE.matchAll(/^\| `.*….*` \| `(.*)` \|$/gm)].map(([, one]) => one);
  project.write(
    'paths.ts',
    `import { App, CustomResourceProvider, CustomResourceProviderRuntime, Stack } from 'aws-cdk-lib';
     import { Code, Function, Runtime, SingletonFunction } from 'aws-cdk-lib/aws-lambda';
     import { computeLogicalId } from './src/private/logical-id';
     const [old, next] = [new Stack(new App(), 'Shop'), new Stack(new App(), 'Shop')];
     const props = { code: Code.fromInline(' '), handler: 'index.handler', runtime: Runtime.NODEJS_22_X };
     const tokens = [
       new Function(old, 'UserFunction', props).functionArn,
       new SingletonFunction(old, 'Handler', { uuid: 'ab12-cd34', ...props }).functionArn,
       new SingletonFunction(old, 'Named', { uuid: 'ab12-cd34', lambdaPurpose: 'Users', ...props }).functionArn,
       CustomResourceProvider.getOrCreate(old, 'Custom::User', {
         codeDirectory: 'assets/handler',
         runtime: CustomResourceProviderRuntime.NODEJS_22_X,
       }),
     ];
     const actual = tokens.map((token) => old.resolve(token)['Fn::GetAtt'][0]);
     const computed = ${JSON.stringify(paths)}.map((path) => computeLogicalId(next, path));
     require('node:assert').deepEqual(computed, actual);`,
  );
  const options = { absWorkingDir: project.folder, bundle: true, platform: 'node', packages: 'external' } as const;
  buildSync({ ...options, entryPoints: ['paths.ts'], outfile: 'paths.cjs' });

  expect(await project.run(['paths.cjs'])).toMatchObject({ status: 0 });
}, 60_000);
