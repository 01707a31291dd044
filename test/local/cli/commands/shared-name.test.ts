/** An app whose stages give their stacks the same `stackName`, as AWS allows in different accounts or Regions. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, CfnOutput, CfnResource, Environment, Stack, Stage } from 'aws-cdk-lib';
import { LocalCloudFormation } from '../../../../local';
import { listWithExporters } from '../../../../local/check/stack/stand-in-stack';
import { findStack, readStacks } from '../../../../local/cloudformation/assembly/cloud-assembly';
import { runCli } from '../support/run-cli';

const DEV = { account: '111122223333', region: 'eu-west-1' };
const PROD = { ...DEV, account: '444455556666' };

const folder = mkdtempSync(join(tmpdir(), 'shared-name-'));
afterAll(() => rmSync(folder, { recursive: true }));

const createStatePath = (): string => join(mkdtempSync(join(folder, 'state-')), 'state.json');

function synthesize(build: (app: App) => void): string {
  const app = new App({ outdir: mkdtempSync(join(folder, 'out-')) });
  build(app);
  return app.synth().directory;
}

function addResources(stack: Stack, stage: string): void {
  new CfnResource(stack, `Of${stage}`, { type: 'AWS::SNS::Topic' });
  new CfnOutput(stack, 'Stage', { value: `stage-${stage}` });
}

function synthesizeStages(stages: Readonly<Record<string, Environment>>): string {
  return synthesize((app) => {
    for (const [name, env] of Object.entries(stages)) {
      addResources(new Stack(new Stage(app, name, { env }), 'App', { stackName: 'shop' }), name);
    }
  });
}

async function expectSuccess(...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runCli(words);
  expect([code, stderr]).toEqual([0, '']);
  return stdout;
}

async function expectConflict(state: string, ...words: readonly string[]): Promise<void> {
  const before = readFileSync(state, 'utf8');

  const { code, stdout, stderr } = await runCli([...words, '--state', state]);

  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toContain('Use another state');
  expect(readFileSync(state, 'utf8')).toBe(before);
}

function rewriteAsBefore090(state: string): void {
  const saved = readFileSync(state, 'utf8');
  expect(saved).toContain('"appStack"');
  writeFileSync(state, saved.replace(/,"appStack":\{.*?\}/, ''));
}

const assembly = synthesizeStages({ Dev: DEV, Prod: PROD });

test.each([
  ['accounts', DEV, PROD, []],
  ['Regions', DEV, { ...DEV, region: 'us-east-2' }, []],
  ['accounts, which --account overrides', DEV, PROD, ['--account', '000000000000']],
  ['Regions, which --region overrides', DEV, { ...DEV, region: 'us-east-2' }, ['--region', 'eu-north-1']],
  ['environments, of which one is agnostic', {}, PROD, []],
  ['construct paths alone', {}, {}, []],
])('with different %s, a stage gets its own template, and needs its own state', async (_, Dev, Prod, options) => {
  const app = synthesizeStages({ Dev, Prod });
  const [dev, prod] = [createStatePath(), createStatePath()];
  await expectSuccess('deploy', app, 'Dev/App', '--state', dev, ...options);

  await expectConflict(dev, 'deploy', app, 'Prod/App', ...options);
  await expectConflict(dev, 'destroy', app, 'Prod/App', ...options);

  expect(await expectSuccess('deploy', app, 'Prod/App', '--state', prod, ...options)).toContain('stage-Prod');
  await expectConflict(prod, 'deploy', app, 'Dev/App', ...options);
  await expectConflict(prod, 'deploy', app, ...options);
});

test('the error names both stacks', async () => {
  const state = createStatePath();
  await expectSuccess('deploy', assembly, 'Dev/App', '--state', state);

  const { stderr } = await runCli(['deploy', assembly, 'Prod/App', '--state', state]);

  expect(stderr).toContain(
    'The state has the stack "shop" from Dev/App in aws://111122223333/eu-west-1, and not from Prod/App in ' +
      'aws://444455556666/eu-west-1. Use another state: another --state file, or another LocalCloudFormation.',
  );
});

test.each([['deploy'], ['destroy'], ['destroy', 'shop'], ['rollback']])(
  "with the folder of another stage, '%s' leaves the deployed stack alone",
  async (command, ...name) => {
    const state = createStatePath();
    await expectSuccess('deploy', join(assembly, 'assembly-Dev'), '--state', state);

    await expectConflict(state, command, join(assembly, 'assembly-Prod'), ...name);
  },
);

test('deploying all skips the later stack, whose own state can be deployed and destroyed', async () => {
  const [dev, prod] = [createStatePath(), createStatePath()];

  const { code, stdout, stderr } = await runCli(['deploy', assembly, '--state', dev]);

  expect([code, stdout.match(/stage-\w+/g)]).toEqual([0, ['stage-Dev']]);
  expect(stderr).toBe(
    'warning: Prod/App is skipped, because an earlier stack is also named "shop". ' +
      'To deploy it, pass Prod/App, and give it its own --state.\n',
  );
  await expectSuccess('deploy', assembly, 'Prod/App', '--state', prod);
  for (const state of [dev, prod]) {
    await expectSuccess('destroy', assembly, '--state', state);
    expect(await expectSuccess('list', '--state', state)).toContain('no stacks');
  }
});

test('a stack that gets an env and a second stage stays with its own stage', async () => {
  const state = createStatePath();
  await expectSuccess('deploy', synthesizeStages({ Dev: {} }), '--state', state);

  await expectConflict(state, 'deploy', assembly, 'Prod/App');

  await expectSuccess('deploy', assembly, 'Dev/App', '--state', state);
});

test('a stack whose stage is renamed keeps its state, unless two stages could be meant', async () => {
  const state = createStatePath();
  await expectSuccess('deploy', synthesizeStages({ Test: {} }), '--state', state);

  await expectConflict(state, 'deploy', assembly, 'Dev/App');

  await expectSuccess('deploy', synthesizeStages({ Dev: DEV }), '--state', state);
  await expectSuccess('deploy', synthesizeStages({ Prod: PROD, Beta: DEV }), 'Beta/App', '--state', state);
});

test("deploying all also skips a stack that would import another stage's exports", async () => {
  const app = synthesize((scope) => {
    for (const [name, env] of Object.entries({ Dev: DEV, Prod: PROD })) {
      const stage = new Stage(scope, name, { env });
      const data = new Stack(stage, 'Data', { stackName: 'data' });
      const topic = new CfnResource(data, 'Topic', { type: 'AWS::SNS::Topic' });
      const shop = new Stack(stage, 'App');
      addResources(shop, name);
      new CfnOutput(shop, 'Topic', { value: topic.ref });
    }
  });
  const state = createStatePath();

  const { code, stdout, stderr } = await runCli(['deploy', app]);

  expect([code, stdout]).toEqual([0, expect.not.stringContaining('Prod-App')]);
  expect(stderr).toContain(
    'Prod-App is skipped, because it depends on Prod/Data. To deploy it, pass Prod-App, with the --state of that stack.',
  );
  await expectSuccess('deploy', app, 'Prod/Data', '--state', state);
  expect(await expectSuccess('deploy', app, 'Prod-App', '--state', state)).toContain(PROD.account);
});

test('the shared name itself means the stack that is deployed', async () => {
  const state = createStatePath();
  await expectSuccess('deploy', assembly, 'Prod/App', '--state', state);

  expect(await expectSuccess('deploy', assembly, 'shop', '--state', state)).toContain('stage-Prod');
  expect(await expectSuccess('destroy', assembly, 'shop', '--state', state)).toContain('DELETE_COMPLETE');
  expect(await expectSuccess('deploy', assembly, 'Dev/App', '--state', state)).toContain('stage-Dev');
});

test("a stack whose construct ID is the shared name does not get another stack's template or things", async () => {
  const app = synthesize((scope) => {
    addResources(new Stack(scope, 'Prod', { stackName: 'shop', env: PROD }), 'Prod');
    addResources(new Stack(scope, 'shop', { env: DEV }), 'Dev');
  });
  const state = createStatePath();
  await expectSuccess('deploy', app, 'Prod', '--state', state);

  await expectConflict(state, 'destroy', app, 'shop');

  await expectSuccess('destroy', app, '--state', state);
  expect(await expectSuccess('deploy', app, 'shop', '--state', state)).toContain('stage-Dev');
});

test.each([
  ['as the app has it', []],
  ['in another account and Region', ['--account', '000000000000', '--region', 'eu-north-1']],
])('a state that an earlier version saved, %s, stays with its stage', async (_, options) => {
  const state = createStatePath();
  await expectSuccess('deploy', assembly, 'Dev/App', '--state', state, ...options);
  rewriteAsBefore090(state);

  await expectConflict(state, 'deploy', assembly, 'Prod/App');
  await expectConflict(state, 'destroy', join(assembly, 'assembly-Prod'));

  expect(await expectSuccess('deploy', assembly, 'Dev/App', '--state', state)).not.toContain('UPDATE');
  await expectSuccess('destroy', assembly, '--state', state);
});

test('such a state also stays with the second of two stages without an env', async () => {
  const app = synthesizeStages({ Dev: {}, Prod: {} });
  const state = createStatePath();
  await expectSuccess('deploy', join(app, 'assembly-Prod'), '--state', state);
  rewriteAsBefore090(state);

  await expectConflict(state, 'deploy', app);

  expect(await expectSuccess('deploy', app, 'Prod/App', '--state', state)).not.toContain('UPDATE');
});

test('LocalCloudFormation deploys the named stack, and rejects the other until that one is destroyed', async () => {
  const cloudFormation = new LocalCloudFormation(assembly);
  try {
    expect((await cloudFormation.deploy('Prod/App')).outputs).toEqual({ Stage: 'stage-Prod' });

    await expect(cloudFormation.deploy('Dev/App')).rejects.toThrow('Use another state');
    await expect(cloudFormation.destroy('Dev/App')).rejects.toThrow('Use another state');
    await expect(cloudFormation.stack('Dev/App')).rejects.toThrow('Use another state');

    await cloudFormation.destroy('Prod/App');
    expect((await cloudFormation.deploy('Dev/App')).outputs).toEqual({ Stage: 'stage-Dev' });
  } finally {
    await cloudFormation.close();
  }
});

test('a deployed stack can be destroyed after its assembly was removed', async () => {
  const app = synthesizeStages({ Dev: DEV });
  const cloudFormation = new LocalCloudFormation(app);
  try {
    await cloudFormation.deploy();
    rmSync(app, { recursive: true });

    expect((await cloudFormation.destroy('shop')).status).toBe('DELETE_COMPLETE');
  } finally {
    await cloudFormation.close();
  }
});

test("the check imports only from its own stage's stacks", () => {
  const app = synthesize((scope) => {
    for (const [name, env] of Object.entries({ Dev: DEV, Prod: PROD })) {
      const stage = new Stage(scope, name, { env });
      const topic = new CfnResource(new Stack(stage, 'Data', { stackName: 'data' }), 'Topic', {
        type: 'AWS::SNS::Topic',
      });
      new CfnOutput(new Stack(stage, 'App', { stackName: 'shop' }), 'Topic', { value: topic.ref });
    }
  });

  const stacks = listWithExporters(findStack(app, 'Prod/App'), readStacks(app));

  expect(stacks.map(({ uniqueName }) => uniqueName)).toEqual(['Prod/Data', 'Prod/App']);
});
