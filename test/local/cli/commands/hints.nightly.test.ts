/** The hints that the CLI prints when a deployment may not do what the user expects. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, CfnOutput, CfnResource, CustomResource, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { PhysicalResourceId, Provider } from 'aws-cdk-lib/custom-resources';
import {
  AwsCall,
  OutputType,
  ProviderHandler,
  ProviderTransport,
  ResourceProvider,
  TypedCustomResource,
} from '../../../../src';
import { acknowledge } from '../../../support/acknowledge';
import { SimulatedAws } from '../../../support/fakes/simulated-aws';
import { anApp } from '../support/app';
import { runCli } from '../support/run-cli';

test('a deployment that calls no handler explains why', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const printedFor = async (app: string) => (await runCli(['deploy', app, '--state', state])).stdout;

  expect(await printedFor(anApp())).toContain(`hint: This is a new stack, because ${state} had no stack to update.\n`);
  expect(await printedFor(anApp())).toContain('hint: If you changed the app, run cdk synth first.\n');
  expect(await printedFor(anApp({}, { Queue: { Type: 'AWS::SQS::Queue' } }))).toContain(
    'hint: Handlers run only if a property changes. Use deploy --watch to run them after every change.\n',
  );
  expect(await printedFor(anApp({ Size: 'big' }))).not.toContain('hint:');
});

test('a failed handler suggests --logs, unless the logs are already shown', async () => {
  const command = ['deploy', anApp({ Do: 'fail' })];

  expect((await runCli(command)).stdout).toContain("hint: Use --logs to see the functions' logs.\n");
  expect((await runCli([...command, '--logs'])).stdout).not.toContain('Use --logs');
});

test('after a failed Delete, destroy and deploy suggest retaining the resource', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const words = [anApp({ Do: 'fail-Delete' }), '--state', state];
  await runCli(['deploy', ...words]);

  expect((await runCli(['destroy', ...words])).stdout).toContain(
    'hint: As on AWS, destroy runs the deployed code. To skip a resource, pass --retain-resources ID.\n',
  );
  expect((await runCli(['deploy', ...words])).stderr).toMatch(/retain/i);
});

test('a resource that has another provider gets the prop that keeps its ServiceToken', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  await runCli(['deploy', anApp(), '--state', state]);

  const moved = anApp({ ServiceToken: { 'Fn::GetAtt': ['Other', 'Arn'] } });

  expect((await runCli(['deploy', moved, '--state', state])).stdout).toContain(
    "here: Set the provider's serviceTokenLogicalId to the logical ID that ServiceToken referred to before. " +
      "Its functionName must be the name of that function, not of a Provider's onEventHandler, and unset if that function had none. ",
  );
});

test.each([
  ['lambdaFunction', 'snsTopic'],
  ['snsTopic', 'lambdaFunction'],
] as const)(
  'a switch from %s to %s gets the advice to restore the transport, which then deploys',
  async (first, second) => {
    const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
    const deploy = async (transport: typeof first | typeof second, size: number) => {
      const app = new App({ outdir: mkdtempSync(join(tmpdir(), 'app-')) });
      const stack = new Stack(app, 'Shop');
      acknowledge(stack, 'mayTakeOver');
      const handler = ProviderHandler.fromEntry(join(__dirname, '../../../emulators/ministack/apps/thing.handler.ts'));
      const provider = new ResourceProvider(stack, 'Provider', { handler, transport: ProviderTransport[transport]() });
      new TypedCustomResource(stack, 'Thing', { provider, resourceType: 'Custom::Thing', properties: { size } });
      return runCli(['deploy', app.synth().directory, '--state', state]);
    };
    await deploy(first, 1);

    const { stdout } = await deploy(second, 2);

    expect(stdout).toContain("here: A deployed resource's transport cannot change. Restore the provider's earlier");
    expect(stdout).not.toContain('serviceTokenLogicalId');
    expect((await deploy(first, 2)).stdout).toContain('Shop: UPDATE_COMPLETE\n');
  },
  60_000,
);

test('an output that the handler did not return is named, with the fix', async () => {
  const Queue = { Type: 'AWS::SQS::Queue', Properties: { QueueName: { 'Fn::GetAtt': ['Thing', 'host'] } } };

  expect((await runCli(['deploy', anApp({}, { Queue })])).stdout).toContain(
    'hint: If the handler is yours, Create and Update must both return host: in outputs, or in Data for a plain ' +
      'Lambda handler. New code alone sends no Update, so also change a property.\n',
  );
});

test("behind aws-cdk-lib's Provider, the hint for a missing attribute leads to Data", async () => {
  const deploy = async (result: string, ...words: string[]) => {
    const app = new App({ outdir: mkdtempSync(join(tmpdir(), 'app-')) });
    const stack = new Stack(app, 'Shop');
    const onEventHandler = new lambda.Function(stack, 'OnEvent', {
      code: lambda.Code.fromInline(`exports.handler = async () => { console.log('no such host'); return ${result}; };`),
      handler: 'index.handler',
      runtime: lambda.Runtime.NODEJS_22_X,
      timeout: Duration.seconds(30),
    });
    const { serviceToken } = new Provider(stack, 'Provider', { onEventHandler });
    new CfnOutput(stack, 'Host', { value: new CustomResource(stack, 'Lookup', { serviceToken }).getAttString('host') });
    return runCli(['deploy', app.synth().directory, ...words]);
  };

  const { stdout } = await deploy("{ Status: 'FAILED' }", '--logs');

  expect(stdout).toMatch(/no such host[^]*hint: .* must both return host: .* in Data/);
  expect(await deploy("{ Data: { host: 'a' } }")).toMatchObject({ code: 0 });
}, 60_000);

test('a missing boto3 should be installed, not bundled', async () => {
  const { stdout } = await runCli(['deploy', anApp({ Do: 'fail', Reason: "No module named 'boto3'" })]);

  expect(stdout).toContain('\n  pip install boto3\n');
  expect(stdout).not.toContain('only its asset');
});

test('a Python without pip is not blamed on the asset', async () => {
  const { stdout } = await runCli(['deploy', anApp({ Do: 'fail', Reason: "No module named 'pip'" })]);

  expect(stdout).toContain('hint: Lambda provides pip. To use it locally, run python -m ensurepip --default-pip.\n');
});

test('a renamed AwsCall gets a note if it keeps its thing, and a hint if it was rejected', async () => {
  const aws = await SimulatedAws.start();
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const deploy = async (
    id: string,
    physicalResourceId: string,
    RecoveryWindowInDays = 7,
    context = {},
  ): Promise<string> => {
    const app = new App({ context });
    const call = (action: string, more = {}) => ({
      service: 'SecretsManager',
      action,
      parameters: { SecretId: 'db', ...more },
    });
    const stack = new Stack(app, 'Shop');
    acknowledge(stack, 'identityIsMissing');
    new AwsCall(stack, id, {
      overwrite: true,
      onCreate: { ...call('restoreSecret'), physicalResourceId: PhysicalResourceId.of(physicalResourceId) },
      onDelete: call('deleteSecret', { RecoveryWindowInDays }),
      resources: ['*'],
    });
    const words = ['deploy', app.synth().directory, '--state', state, '--env', `AWS_ENDPOINT_URL=${aws.endpoint}`];
    return (await runCli(words)).stdout;
  };
  try {
    await deploy('First', 'db');

    const kept = await deploy('Second', 'db');
    const rejected = await deploy('Third', 'db', 30);
    const [, key = '', digest] = /-c (\S+)=(\w+)/.exec(rejected) ?? [];
    const confirmed = await deploy('Third', 'db', 30, { [key]: digest });

    expect(kept).toContain('note: onDelete was skipped, because Second');
    expect(kept).not.toContain('warning:');
    expect(kept).not.toContain('hint:');
    expect(rejected).toContain('hint: After a rename, keep the logical ID.');
    expect(confirmed).toContain('Shop: UPDATE_COMPLETE');
    expect(aws.actions.filter((action) => action === 'DeleteSecret')).toHaveLength(1);
  } finally {
    await aws.close();
  }
}, 60_000);

test('the forced rollback of a rename succeeds if its Delete fails only to keep the thing', async () => {
  const aws = await SimulatedAws.start();
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const deploy = async (id: string, ...more: readonly string[]): Promise<string> => {
    const app = new App();
    const stack = new Stack(app, 'Shop');
    const SecretId = new CfnResource(stack, 'Secret', { type: 'AWS::SecretsManager::Secret' }).getAtt('Arn').toString();
    const call = (action: string) => ({ service: 'SecretsManager', action, parameters: { SecretId } });
    const calls = { onCreate: call('restoreSecret'), onDelete: call('deleteSecret') };
    new AwsCall(stack, id, { identity: ['db'], overwrite: true, ...calls, resources: ['*'] });
    const words = ['deploy', app.synth().directory, '--state', state, '--env', `AWS_ENDPOINT_URL=${aws.endpoint}`];
    return (await runCli([...words, ...more])).stdout;
  };
  try {
    await deploy('First');

    const output = await deploy('Second', '--force-rollback');

    expect(output).toContain('The thing was kept, because First');
    expect(output).toContain('the forced rollback succeeded');
    expect(aws.actions).not.toContain('DeleteSecret');
  } finally {
    await aws.close();
  }
}, 60_000);

test('after a rollback has erased the outputs of a missing thing, the hint names that cause and its remedy', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'state-'));
  const [thing, entry] = [join(folder, 'thing'), join(folder, 'handler.ts')];
  writeFileSync(
    entry,
    `import { existsSync } from 'node:fs';
    import { defineHandler } from ${JSON.stringify(join(__dirname, '../../../../lambda/runtime'))};
    const found = { outputs: { host: 'db' } };
    const exists = () => existsSync(${JSON.stringify(thing)});
    export const handler = defineHandler({
      create: async () => ({ physicalResourceId: 'db-1', ...found }),
      read: async () => (exists() ? found : undefined),
      update: async () => { if (exists()) return found; throw new Error('Not found.'); },
      delete: async () => {},
    });`,
  );
  const deploy = async (size: number, label = 'a') => {
    const app = new App({ outdir: mkdtempSync(join(tmpdir(), 'app-')) });
    const stack = new Stack(app, 'Shop');
    acknowledge(stack, 'mayTakeOver');
    const provider = new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromEntry(entry) });
    const props = { provider, resourceType: 'Custom::Db', properties: { size }, outputs: { host: OutputType.STRING } };
    new CfnOutput(stack, 'Host', { value: label + new TypedCustomResource(stack, 'Db', props).getAttString('host') });
    return (await runCli(['deploy', app.synth().directory, '--state', join(folder, 'stacks.json')])).stdout;
  };
  await deploy(1);
  expect(await deploy(2)).toContain('Shop: UPDATE_ROLLBACK_COMPLETE');

  for (const label of ['b', 'c']) {
    expect(await deploy(1, label)).toContain('hint: An earlier rollback erased the output host of Db, as happens if');
  }

  writeFileSync(thing, '');
  expect(await deploy(2)).toContain('Shop: UPDATE_COMPLETE\n');
}, 120_000);
