/** Deploys relays locally. Each thing is a file, which the function deletes by the name in its properties. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { LocalCloudFormation, LocalCloudFormationOptions } from '../../../local';
import { RelayProvider, TypedCustomResource } from '../../../src';
import { runCli } from '../../local/cli/support/run-cli';
import { aFolder, anApp, removeTemporaryFolders, temporaryFolder } from '../support';

const CODE = `const fs = require('fs');
exports.handler = async ({ RequestType, ResourceProperties: { name, then } }) => {
  fs.appendFileSync(process.env.LOG, RequestType + ' ' + name + '\\n');
  const file = process.env.THINGS + '/' + name;
  if (RequestType === 'Delete') return fs.rmSync(file, { force: true });
  if (then === 'exit') process.exit(1);
  if (then === 'wait') await new Promise(() => setTimeout(() => {}, 20000));
  fs.writeFileSync(file, '', { flag: 'wx' });
  return { Status: then === 'fail' ? 'FAILED' : 'SUCCESS', PhysicalResourceId: name };
};`;

let environment: { readonly THINGS: string; readonly LOG: string };
let cloud: LocalCloudFormation | undefined;

beforeEach(() => {
  environment = { THINGS: temporaryFolder(), LOG: join(temporaryFolder(), 'requests') };
  writeFileSync(join(environment.THINGS, 'admin'), 'of another owner');
  writeFileSync(environment.LOG, '');
});
afterEach(async () => cloud?.close());
afterAll(removeTemporaryFolders);

const listThings = (): string[] => readdirSync(environment.THINGS);
const listRequests = (): string[] => readFileSync(environment.LOG, 'utf8').split('\n').filter(Boolean);

/** @param users what the Create of each name does */
function synthesize(
  users: Readonly<Record<string, string>>,
  withoutFront?: boolean,
  runtime = lambda.Runtime.NODEJS_22_X,
): string {
  const app = anApp({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'Shop');
  const handler = new lambda.Function(stack, 'Function', {
    code: lambda.Code.fromAsset(aFolder({ 'index.js': CODE })),
    handler: 'index.handler',
    runtime,
    timeout: Duration.seconds(30),
    environment,
  });
  const provider = new RelayProvider(stack, 'Provider', { handler, withoutFront });
  for (const [name, then] of Object.entries(users)) {
    new TypedCustomResource(stack, name, { provider, resourceType: 'Custom::User', properties: { name, then } });
  }
  return app.synth().directory;
}

async function deploy(users: Readonly<Record<string, string>>, options: LocalCloudFormationOptions = {}) {
  cloud = new LocalCloudFormation(synthesize(users), options);
  return cloud.deploy();
}

test.each([
  ['throws', { admin: 'succeed' }],
  ['crashes', { admin: 'exit' }],
  ['is cancelled', { admin: 'wait', bob: 'exit' }],
])("after a Create that %s, the function gets no Delete, and another owner's thing stays", async (_, users) => {
  expect(await deploy(users)).toMatchObject({ status: 'ROLLBACK_COMPLETE' });

  expect(listRequests().sort()).toEqual(Object.keys(users).map((name) => `Create ${name}`));
  expect(listThings()).toEqual(['admin']);
});

test('a function that returns FAILED with the ID gets the Delete for it', async () => {
  expect(await deploy({ bob: 'fail' })).toMatchObject({ status: 'ROLLBACK_COMPLETE' });

  expect([listRequests(), listThings()]).toEqual([['Create bob', 'Delete bob'], ['admin']]);
});

test('if the front is throttled for too long, the responder fails the request', async () => {
  const throttledSeconds = ({ functionName }: { readonly functionName: string }) =>
    functionName.includes('Front') ? 3_600 : 0;

  const result = await deploy({ bob: 'succeed' }, { lambda: { faults: { throttledSeconds } } });

  expect(result).toMatchObject({ status: 'ROLLBACK_COMPLETE', reason: expect.stringContaining('was throttled') });
  expect(listRequests()).toEqual([]);
});

test('a function that cannot run locally fails its Create at once, and the rollback does not need it', async () => {
  cloud = new LocalCloudFormation(synthesize({ bob: 'succeed' }, false, lambda.Runtime.JAVA_17));

  expect(await cloud.deploy()).toMatchObject({
    status: 'ROLLBACK_COMPLETE',
    reason: expect.stringMatching(/^Function \S+ The runtime "java17" cannot run locally/),
  });
});

test("the front calls only the simulator, even if the run sends Lambda's other calls elsewhere", async () => {
  const elsewhere = { AWS_ENDPOINT_URL_LAMBDA: 'not a URL' };

  expect(await deploy({ bob: 'succeed' }, { lambda: { environment: elsewhere } })).toMatchObject({ failed: false });
});

test.each([
  [true, 'here: The resource was deployed without a front. Set withoutFront: true on its'],
  [undefined, 'here: The resource was deployed with a front. Remove withoutFront from its RelayProvider.'],
])(
  'a change of withoutFront from %s fails and loses nothing, and its hint leads on',
  async (deployed, hint) => {
    const state = ['--state', join(temporaryFolder(), 'stacks.json')];
    const run = async (command: string, app: string) => (await runCli([command, app, ...state])).stdout;
    await run('deploy', synthesize({ bob: 'succeed' }, deployed));

    const failed = await run('deploy', synthesize({ bob: 'succeed' }, !deployed));
    expect(failed).toContain('Shop: UPDATE_ROLLBACK_COMPLETE');
    expect(failed).toContain(hint);
    expect([listRequests(), listThings()]).toEqual([['Create bob'], ['admin', 'bob']]);

    const repaired = synthesize({ bob: 'succeed', cy: 'succeed' }, deployed);
    expect(await run('deploy', repaired)).toContain('Shop: UPDATE_COMPLETE');
    expect(listRequests()).toEqual(['Create bob', 'Create cy']);

    expect(await run('destroy', repaired)).toContain('Shop: DELETE_COMPLETE');
    expect(listThings()).toEqual(['admin']);
  },
  60_000,
);
