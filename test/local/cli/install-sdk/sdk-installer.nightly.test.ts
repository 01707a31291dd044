/**
 * The packages are small stand-ins for AWS's. The real npm installs them from a registry on loopback that requires a
 * token. It takes seconds, so the tests that are not about npm get a script in its place.
 */
import { exec, execSync } from 'node:child_process';
import * as fs from 'node:fs';
import { createServer } from 'node:http';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { CustomResource, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { LogRetention, RetentionDays } from 'aws-cdk-lib/aws-logs';
import * as cr from 'aws-cdk-lib/custom-resources';
import { Trigger } from 'aws-cdk-lib/triggers';
import { LocalCloudFormation } from '../../../../local';
import { run } from '../../../../local/cli/run';
import { formatAddress, listenOnLoopback } from '../../../../local/shared/loopback';
import { pack } from '../../../src/packaging/registry';
import { aFolder, anApp, removeTemporaryFolders, ROOT, temporaryFolder } from '../../../src/support';
import { skipAllBut } from '../../check/support/run';
import { writeAssembly } from '../../support/mini-assembly';
import { oneResource } from '../../support/one-resource';
import { records } from '../support/run-cli';

const TOKEN = 'token-of-the-project';
const SNS = '@aws-sdk/client-sns';
const SQS = '@aws-sdk/client-sqs';
const LOGS = '@aws-sdk/client-cloudwatch-logs';

/** The newest release needs a later Node.js, and each has a script that would fail its installation. */
const RELEASES = { '3.1.0': '>=20', '3.2.0': '>=999' };
const describeRelease = (name: string, version: string, node: string) => ({
  ...{ name, version, engines: { node } },
  scripts: { postinstall: 'exit 1' },
});

/** Has a line for each installed package. */
const downloads = join(temporaryFolder(), 'downloads');
const registry = createServer(({ url = '', headers }, response) => {
  if (headers.authorization !== `Bearer ${TOKEN}`) return void response.writeHead(401).end('{}');
  const [name = '', version] = decodeURIComponent(url.slice(1)).split('/-/');
  if (version !== undefined) {
    const files = { 'index.js': `exports.release = '${version}';` };
    return void response.end(pack(describeRelease(name, version, '*'), files));
  }
  const versions = Object.entries(RELEASES).map(([number, node]) => {
    const dist = { tarball: `http://${headers.host}/${name}/-/${number}` };
    return [number, { ...describeRelease(name, number, node), dist }];
  });
  response.end(JSON.stringify({ name, 'dist-tags': { latest: '3.2.0' }, versions: Object.fromEntries(versions) }));
});

const environment = { ...process.env };
let project: string;
let caches: string;

const listSettings = (): string =>
  `registry=http://${formatAddress(registry)}/\r\n//${formatAddress(registry)}/:_authToken=${TOKEN}\r\n`;
const listFiles = (folder: string): string[] => fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();

const INSTALL = `
  for name; do :; done
  mkdir -p "node_modules/$name" && echo "exports.release = '3.1.0';" >"node_modules/$name/index.js"`;

/** @param install what the script does for `npm install` */
function replaceNpm(install = INSTALL): void {
  const folder = temporaryFolder();
  const script = `#!/bin/sh\n[ "$1" = prefix ] && pwd && exit\n${install} && echo "$name" >>"${downloads}"`;
  fs.writeFileSync(join(folder, 'npm'), script, { mode: 0o755 });
  process.env.PATH = `${folder}${delimiter}${environment.PATH}`;
}

function useRealNpm(): void {
  process.env.PATH = environment.PATH;
}

const listDownloads = (): string[] => fs.readFileSync(downloads, 'utf8').split('\n').filter(Boolean);

beforeAll(async () => listenOnLoopback(registry));
beforeEach(() => {
  fs.writeFileSync(downloads, '');
  replaceNpm();
  project = aFolder({ 'package.json': '{}', '.npmrc': listSettings() });
  caches = temporaryFolder();
  // `npm test` and `npx` pass on their own settings.
  for (const name of Object.keys(process.env).filter((each) => /^npm_config_/i.test(each))) delete process.env[name];
  // Without the project's settings, npm gets a 401 here, instead of reaching the machine's registry.
  const usersRegistry = `registry=http://${formatAddress(registry)}/of-the-user/`;
  const home = aFolder({ '.npmrc': `${usersRegistry}\nnoproxy=127.0.0.1\nupdate-notifier=false\n` });
  const settings = { npm_config_userconfig: join(home, '.npmrc'), npm_config_cache: join(home, 'cache') };
  Object.assign(process.env, { ...settings, XDG_CACHE_HOME: caches });
  jest.spyOn(process, 'cwd').mockImplementation(() => project);
});
afterEach(() => {
  jest.restoreAllMocks();
  Object.assign(process.env, environment);
});
afterAll(() => {
  registry.close();
  removeTemporaryFolders();
});

/** @param reply what the user enters. Without it, there is no terminal */
async function runCli(words: readonly string[], reply?: string) {
  const result = { stdout: '', stderr: '', questions: 0 };
  const ask = async (): Promise<string> => {
    result.questions += 1;
    return reply ?? '';
  };
  const code = await run(words, {
    stdout: { write: (text) => (result.stdout += text) },
    stderr: { write: (text) => (result.stderr += text) },
    readStdin: async () => '{ "RequestType": "Create" }',
    ask: reply === undefined ? undefined : ask,
  });
  return { code, ...result };
}

const respondWith = (value: string): string =>
  `exports.handler = (event, context) => { require('cfn-response').send(event, context, 'SUCCESS', { Sent: ${value} }, 'id'); };`;
const needing = (name: string): string => `const { release } = require('${name}'); ${respondWith('release')}`;

describe('a workspace with a UUID in its path, which npm masks, and the variables of npx and Yarn 1', () => {
  test('gets a release for this Node.js without its scripts, stays as it is, and leaves no token in the cache', async () => {
    const name = '3f2b8c1e-5d4a-4b6f-9c7e-0a1b2c3d4e5f';
    const files = { 'package.json': '{ "workspaces": ["app"] }', 'app/package.json': '{}', '.npmrc': listSettings() };
    const root = join(temporaryFolder(), name);
    fs.cpSync(aFolder(files), root, { recursive: true });
    project = join(root, 'app');
    const yarnDefault = `http://${formatAddress(registry)}/default.yarnpkg.test/`;
    Object.assign(process.env, { npm_config_allow_scripts: 'esbuild', npm_config_registry: yarnDefault });
    useRealNpm();

    const result = await runCli(['deploy', oneResource(needing(SNS)), '--install-sdk']);

    expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining('Demo.Sent = 3.1.0') });
    expect(result.stdout).not.toMatch(/FAILED|npm install/);
    expect(listFiles(root)).toEqual(['.npmrc', 'app', 'app/package.json', 'package.json']);

    const cached = listFiles(caches).map((file) => join(caches, file));
    const contents = cached.filter((file) => fs.statSync(file).isFile()).map((file) => fs.readFileSync(file, 'utf8'));
    expect(contents.join()).toContain('3.1.0');
    expect(contents.join()).not.toContain(TOKEN);
  });
});

test('after --install-sdk, a second command downloads nothing', async () => {
  const app = oneResource(needing(SNS));

  await runCli(['deploy', app, '--install-sdk']);

  expect(await runCli(['deploy', app], 'n')).toMatchObject({ code: 0, questions: 0 });
  expect(listDownloads()).toEqual([SNS]);
});

test("the project's settings apply in its subfolder, also where a link needs a privilege", async () => {
  project = join(aFolder({ 'package.json': '{}', 'app/cdk.json': '{}', '.npmrc': listSettings() }), 'app');
  useRealNpm();
  const { symlinkSync } = jest.requireActual<typeof fs>('node:fs');
  const link = jest.spyOn(jest.requireActual<typeof fs>('node:fs'), 'symlinkSync').mockImplementation((...args) => {
    if (args[2] !== 'junction') throw new Error('EPERM: operation not permitted');
    symlinkSync(...args);
  });

  expect(await runCli(['deploy', oneResource(needing(SNS)), '--install-sdk'])).toMatchObject({ code: 0 });
  expect(link.mock.results).toContainEqual(expect.objectContaining({ type: 'throw' }));
});

test("the project's own copy wins over the cache", async () => {
  const app = oneResource(needing(SNS));
  await runCli(['deploy', app, '--install-sdk']);
  project = aFolder({ [`node_modules/${SNS}/index.js`]: "exports.release = 'own';" });

  expect((await runCli(['deploy', app])).stdout).toContain('Demo.Sent = own');
});

test("after the manual's command, the cache is empty, and the CLI asks again", async () => {
  const page = fs.readFileSync(join(ROOT, 'docs/test/local-deployments.md'), 'utf8');
  const [command = ''] = /^rm -rf "\$\{XDG_CACHE_HOME.*/m.exec(page) ?? [];
  const app = oneResource(needing(SNS));
  await runCli(['deploy', app, '--install-sdk']);

  execSync(command, { env: process.env });

  expect(listFiles(caches)).toEqual(['cdk-custom-resource-kit']);
  expect(await runCli(['deploy', app], 'n')).toMatchObject({ questions: 1 });
});

test('LocalCloudFormation does not use the cache', async () => {
  const app = oneResource(needing(SNS));
  await runCli(['deploy', app, '--install-sdk']);
  const local = new LocalCloudFormation(app);

  const result = await local.deploy().finally(async () => local.close());

  expect(result).toMatchObject({ failed: true, reason: expect.stringContaining(`npm install --save-dev ${SNS}`) });
});

test('one question covers every package, and a warm function gets each', async () => {
  const app = oneResource(`require('${SNS}'); ${respondWith(`require('${SQS}').release`)}`);

  expect(await runCli(['deploy', app], 'y')).toMatchObject({ code: 0, questions: 1 });
  expect(listDownloads()).toEqual([SNS, SQS]);
});

test('resources that miss a package at the same time share its download', async () => {
  const Properties = { Code: { ZipFile: needing(SNS) }, Handler: 'index.handler', Runtime: 'nodejs22.x', Timeout: 20 };
  const thing = { Type: 'Custom::Thing', Properties: { ServiceToken: { 'Fn::GetAtt': ['Handler', 'Arn'] } } };
  const Resources = { Handler: { Type: 'AWS::Lambda::Function', Properties }, A: thing, B: thing, C: thing };

  const result = await runCli(['deploy', writeAssembly({ stacks: { Demo: { template: { Resources } } } })], 'y');

  expect(result).toMatchObject({ code: 0, questions: 1 });
  expect(listDownloads()).toEqual([SNS]);
});

test.each([
  ['without a terminal', [], undefined, 0],
  ['after a no', [], 'n', 1],
  ['after an empty reply', [], '', 1],
])('%s, nothing is installed, and the flag of the hint fixes the deployment', async (_, flags, reply, questions) => {
  const deploy = ['deploy', oneResource(needing(SNS)), '--state', join(temporaryFolder(), 'local.json')];

  const result = await runCli([...deploy, ...flags], reply);

  expect(result).toMatchObject({ code: 1, questions });
  expect(result.stdout).toContain(
    `  npm install --save-dev ${SNS}\nOr pass --install-sdk, which installs ${SNS} outside`,
  );
  expect(listFiles(caches)).toEqual([]);
  expect(await runCli([...deploy, '--install-sdk'])).toMatchObject({ code: 0 });
});

test('with --json, there is no question, and the output has only records', async () => {
  const deploy = ['deploy', oneResource(needing(SNS)), '--json'];

  const without = await runCli(deploy, 'y');
  const { stdout, stderr } = await runCli([...deploy, '--install-sdk']);

  expect(without).toMatchObject({ code: 1, questions: 0, stdout: expect.stringContaining(SNS) });
  expect(records(stdout).at(-1)).toMatchObject({ status: 'CREATE_COMPLETE' });
  expect(stderr).toContain(`Installing ${SNS}`);
});

test.each([
  ['a wrong token', (settings: string) => settings.replace(TOKEN, 'other'), 'E401'],
  ['a dry run', (settings: string) => `${settings}dry-run=true`, 'npm installed nothing'],
])('after %s, the output has the cause and the hint, and a later command installs', async (_, edit, cause) => {
  const deploy = ['deploy', oneResource(needing(SNS)), '--install-sdk'];
  fs.writeFileSync(join(project, '.npmrc'), edit(listSettings()));
  // `npm run --silent` sets this.
  process.env.npm_config_loglevel = 'silent';
  useRealNpm();

  const { code, stdout } = await runCli(deploy);

  expect(code).toBe(1);
  expect(stdout.match(/Cannot install .*/g)).toEqual([expect.stringContaining(cause)]);
  expect(stdout).toContain(`  npm install --save-dev ${SNS}\n`);
  expect(listFiles(caches).filter((file) => /partial|client/.test(file))).toEqual([]);
  replaceNpm();
  expect(await runCli(deploy)).toMatchObject({ code: 0 });
});

test.each([
  ['a package of another publisher', needing('left-pad'), 'left-pad'],
  ['version 2 of the AWS SDK, in a runtime that lacks it', needing('aws-sdk'), 'aws-sdk'],
  ['a name in an error of the handler', "require('x. It needs left-pad, which Lambda provides');", 'x. It needs'],
])('%s is not installed', async (_, code, name) => {
  const result = await runCli(['deploy', oneResource(code, { Runtime: 'nodejs22.x' }), '--install-sdk']);

  expect(result).toMatchObject({ code: 1, stdout: expect.stringContaining(`Cannot find module '${name}`) });
  expect(listFiles(caches)).toEqual([]);
});

test('version 2 of the AWS SDK is installed for a runtime that has it', async () => {
  const app = oneResource(needing('aws-sdk'), { Runtime: 'nodejs16.x' });

  expect(await runCli(['deploy', app, '--install-sdk'])).toMatchObject({ code: 0 });
  expect(listDownloads()).toEqual(['aws-sdk']);
});

test('a request that the package does not fix is repeated only once, and not at all by a later command', async () => {
  const app = oneResource(`console.log('loaded'); require('${SNS}/absent');`);
  const countLoads = async (): Promise<number> =>
    (await runCli(['deploy', app, '--install-sdk', '--no-rollback', '--logs'])).stdout.split('\tloaded').length - 1;

  const [first, second] = [await countLoads(), await countLoads()];

  expect(second).toBeGreaterThan(0);
  expect(first).toBe(2 * second);
});

describe('a helper of aws-cdk-lib', () => {
  const synthesize = (retention: RetentionDays): string => {
    const app = anApp({ outdir: temporaryFolder() });
    new LogRetention(new Stack(app, 'Shop'), 'Logs', { logGroupName: '/shop', retention });
    return app.synth().directory;
  };
  const service = createServer((request, response) => request.resume().on('end', () => response.end('{}')));
  const listOptions = (): string[] => [
    ...['--state', join(project, 'local.json')],
    ...['--env', `AWS_ENDPOINT_URL=http://${formatAddress(service)}`],
  ];
  beforeAll(async () => listenOnLoopback(service));
  afterAll(() => void service.close());

  test('is a stand-in without a question, and gets its client by the steps of the hint', async () => {
    const words = [synthesize(RetentionDays.ONE_DAY), ...listOptions()];

    const without = await runCli(['deploy', ...words], 'y');

    expect(without).toMatchObject({ code: 0, questions: 0 });
    expect(without.stdout).toMatch(/Or pass --install-sdk.*\n.*run destroy first/);
    expect(listDownloads()).toEqual([]);

    await runCli(['destroy', ...words]);
    const { stdout } = await runCli(['deploy', ...words, '--install-sdk']);

    expect(listDownloads()).toEqual([LOGS]);
    // The registry's package has no client.
    expect(stdout).toContain('is not a constructor');
    expect(stdout).not.toContain('npm install');
  });

  test('is a stand-in if the installation fails', async () => {
    replaceNpm('false');

    const result = await runCli(['deploy', synthesize(RetentionDays.ONE_DAY), ...listOptions(), '--install-sdk']);

    expect(result).toMatchObject({ code: 0, stdout: expect.stringMatching(/Cannot install.*Using a stand-in/s) });
  });

  test("does not keep a user's resource of the same type from getting its package", async () => {
    const app = oneResource(needing(SNS));
    const file = join(app, 'Demo.template.json');
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(/Custom::\w+/, 'Custom::LogRetention'));

    const result = await runCli(['deploy', app, '--install-sdk']);

    expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining('Custom::LogRetention') });
  });

  test('that has run gets its client for its Delete', async () => {
    const app = synthesize(RetentionDays.ONE_DAY);
    const link = join(project, 'node_modules', LOGS);
    fs.mkdirSync(join(link, '..'), { recursive: true });
    fs.symlinkSync(join(require.resolve(`${LOGS}/package.json`), '..'), link);
    await runCli(['deploy', app, ...listOptions()]);
    fs.rmSync(link);

    expect(await runCli(['destroy', app, ...listOptions()], 'y')).toMatchObject({ questions: 1 });
    expect(listDownloads()).toEqual([LOGS]);
  });

  test('uses what the cache has', async () => {
    await runCli(['deploy', oneResource(needing(LOGS)), '--install-sdk']);

    const { stdout } = await runCli(['deploy', synthesize(RetentionDays.ONE_DAY), ...listOptions()]);

    // The registry's package has no client.
    expect(stdout).toContain('is not a constructor');
  });
});

test('invoke repeats its event', async () => {
  const { code, stdout } = await runCli(['invoke', oneResource(needing(SNS)), 'Demo', 'Handler', '--event=-'], 'y');

  expect(code).toBe(0);
  expect(stdout).toContain('"Sent": "3.1.0"');
});

const RETURN_ID = "async () => ({ PhysicalResourceId: 'id' })";
const RESPOND_TO_MESSAGE =
  "({ Records: [{ Sns }] }, context) => require('cfn-response').send(JSON.parse(Sns.Message), context, 'SUCCESS', {}, 'id')";
const aFile = (name: string, code: string): string => join(aFolder({ [name]: code }), name);

test.each([
  ['a stack', () => [oneResource(needing(SNS))]],
  ['a CommonJS file', () => [aFile('a.js', `require('${SNS}'); exports.handler = ${RETURN_ID};`), '--style=provider']],
  ['an ES module', () => [aFile('a.mjs', `import '${SNS}'; export const handler = ${RETURN_ID};`), '--style=provider']],
  [
    'a file behind a topic',
    () => [aFile('a.js', `require('${SNS}'); exports.handler = ${RESPOND_TO_MESSAGE};`), '--style=sns'],
  ],
])('the check of %s names the flag, which fixes it', async (_, listWords) => {
  const skipped = Object.keys(skipAllBut() ?? {}).map((rule) => `--skip=${rule}=to save time`);
  const check = ['check', ...listWords(), '--example={}', ...skipped];

  const without = await runCli(check);

  expect(without).toMatchObject({ code: 2, stdout: expect.stringContaining('pass --install-sdk') });
  expect(await runCli([...check, '--install-sdk'])).toMatchObject({ code: 0 });
});

describe('a function that another function invokes, and that lacks a client', () => {
  const WARNING = `warning: seed failed without ${SNS}, which Lambda provides.`;
  type AddCaller = (stack: Stack, seed: lambda.Function) => unknown;

  const ignoringErrors: AddCaller = (stack, { functionName: FunctionName, functionArn }) =>
    new cr.AwsCustomResource(stack, 'Run', {
      onCreate: {
        ...{ service: 'Lambda', action: 'invoke', parameters: { FunctionName } },
        physicalResourceId: cr.PhysicalResourceId.of('seed'),
      },
      policy: cr.AwsCustomResourcePolicy.fromSdkCalls({ resources: [functionArn] }),
      installLatestAwsSdk: false,
    });

  /** The function writes its client's release to the file `seeded`. */
  function synthesize(addCaller: AddCaller) {
    const seeded = join(temporaryFolder(), 'seeded');
    const app = anApp({ outdir: temporaryFolder() });
    const stack = new Stack(app, 'Shop');
    const code = `const { release } = require('${SNS}');
      exports.handler = async () => require('fs').writeFileSync(process.env.SEEDED, release);`;
    const seed = new lambda.Function(stack, 'Seed', {
      functionName: 'seed',
      runtime: lambda.Runtime.NODEJS_22_X,
      handler: 'index.handler',
      code: lambda.Code.fromInline(code),
      environment: { SEEDED: seeded },
      timeout: Duration.seconds(30),
    });
    addCaller(stack, seed);
    return { seeded, words: [app.synth().directory, '--state', join(temporaryFolder(), 'local.json')] };
  }

  test('has it with --install-sdk once the stack is destroyed and deployed again, and no caller waits for the download', async () => {
    const { seeded, words } = synthesize(ignoringErrors);

    const first = await runCli(['deploy', ...words, '--install-sdk']);
    expect(first.stdout).toMatch(new RegExp(`CREATE_COMPLETE.*Run.*Installing ${SNS}.*${WARNING}`, 's'));
    expect(first.stdout).toContain('The package is now installed. Destroy the stack, and deploy it again.');
    expect(fs.existsSync(seeded)).toBe(false);

    await runCli(['destroy', ...words]);
    const second = await runCli(['deploy', ...words, '--install-sdk']);
    expect(second).toMatchObject({ code: 0, stdout: expect.not.stringContaining('warning:') });
    expect(fs.readFileSync(seeded, 'utf8')).toBe('3.1.0');
  });

  test("has it without --install-sdk after the warning's command, once the stack is destroyed and deployed again", async () => {
    const { seeded, words } = synthesize(ignoringErrors);

    const { stdout } = await runCli(['deploy', ...words]);
    expect(stdout).toContain(WARNING);
    expect(listDownloads()).toEqual([]);

    const [, command = ''] = /destroy the stack, and deploy it again\. To install it, run: (.*)/.exec(stdout) ?? [];
    useRealNpm();
    // The scripts of this registry's releases fail.
    await promisify(exec)(`${command} --ignore-scripts --no-audit`, { cwd: project, env: process.env });
    await runCli(['destroy', ...words]);
    await runCli(['deploy', ...words]);
    expect(fs.readFileSync(seeded, 'utf8')).toBe('3.1.0');
  });

  test('is named to a test of LocalCloudFormation, also after an asynchronous invocation', async () => {
    const { words } = synthesize(() => undefined);
    const messages: string[] = [];
    const log = ({ message }: { message: string }) => messages.push(message);
    const cloudFormation = new LocalCloudFormation(String(words[0]), { lambda: { log } });

    try {
      await cloudFormation.deploy();
      const endpoint = cloudFormation.lambda.findDefinition('seed')?.environment.AWS_ENDPOINT_URL_LAMBDA;
      const headers = { 'X-Amz-Invocation-Type': 'Event' };
      await fetch(`${endpoint}/2015-03-31/functions/seed/invocations`, { method: 'POST', headers });
      await cloudFormation.lambda.idle();
      await cloudFormation.destroy();
    } finally {
      await cloudFormation.close();
    }

    expect(messages).toContainEqual(expect.stringContaining(WARNING));
  });

  test.each<[string, AddCaller]>([
    ['a Trigger', (stack, handler) => new Trigger(stack, 'Run', { handler })],
    [
      'a Provider',
      (stack, onEventHandler) => {
        const { serviceToken } = new cr.Provider(stack, 'Provider', { onEventHandler });
        return new CustomResource(stack, 'Run', { serviceToken });
      },
    ],
  ])('has it at once and gets no warning if its caller is %s, which passes the error on', async (_, addCaller) => {
    const { seeded, words } = synthesize(addCaller);

    const result = await runCli(['deploy', ...words, '--install-sdk']);

    expect(result).toMatchObject({ code: 0, stdout: expect.not.stringContaining('warning:') });
    expect(fs.readFileSync(seeded, 'utf8')).toBe('3.1.0');
  });
});
