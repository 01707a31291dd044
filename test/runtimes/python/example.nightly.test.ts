/** Deploys examples/python-handler with LocalCloudFormation. The responder delivers the function's results. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App } from 'aws-cdk-lib';
import { PYTHON, extractReason } from './support';
import { FeatureFlagStack, FeatureFlagStackProps } from '../../../examples/python-handler/stack';
import { deleteEvent } from '../../../local/in-process/raw-events';
import { LocalCloudFormation } from '../../../local/local-cloudformation';
import { LocalCloudFormationOptions } from '../../../local/local-cloudformation-options';
import { UNKNOWN } from '../../../src/wire';
import { runCli } from '../../local/cli/support/run-cli';
import { FlagService } from '../../support/fakes/flag-service';
import { listen } from '../../support/fakes/response-server';

let service: FlagService;
let folder: string;
let cloudFormation: LocalCloudFormation | undefined;
beforeEach(async () => {
  service = await new FlagService().start();
  folder = mkdtempSync(join(tmpdir(), 'python-example-'));
});
afterEach(async () => {
  await cloudFormation?.close();
  cloudFormation = undefined;
  await service.close();
  rmSync(folder, { recursive: true });
});

function synthesized(props: Partial<FeatureFlagStackProps> = {}): string {
  const app = new App({
    outdir: mkdtempSync(join(folder, 'cdk.out-')),
    context: {
      '@aws-cdk/core:validateAgainstDefaultRules': false,
      '@aws-cdk/core:annotationsInValidationReport': false,
    },
  });
  new FeatureFlagStack(app, 'FeatureFlag', {
    serviceUrl: service.url,
    flagName: 'new-checkout',
    enabled: true,
    ...props,
  });
  return app.synth().directory;
}

function open(assembly: string, options: LocalCloudFormationOptions = {}): LocalCloudFormation {
  return (cloudFormation = new LocalCloudFormation(assembly, {
    ...options,
    lambda: { python: PYTHON, ...options.lambda },
  }));
}

test('creates, changes in place, replaces and deletes', async () => {
  const stack = open(synthesized());

  expect(await stack.deploy()).toMatchObject({
    status: 'CREATE_COMPLETE',
    outputs: { Url: `${service.url}/flags/new-checkout` },
  });
  expect(service.flags.get('new-checkout')).toMatchObject({
    enabled: true,
    owner: expect.stringMatching(/^arn:aws:cloudformation:.*\/Flag\w*$/),
  });

  expect(await stack.deploy(undefined, { assembly: synthesized({ enabled: false }) })).toMatchObject({
    status: 'UPDATE_COMPLETE',
  });
  expect(service.flags.get('new-checkout')).toMatchObject({ enabled: false });

  expect(await stack.deploy(undefined, { assembly: synthesized({ flagName: 'old-checkout' }) })).toMatchObject({
    status: 'UPDATE_COMPLETE',
    outputs: { Url: `${service.url}/flags/old-checkout` },
  });
  expect([...service.flags.keys()]).toEqual(['old-checkout']);

  expect(await stack.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
  expect([...service.flags.keys()]).toEqual([]);
});

test("another owner's flag fails the resource, and the rollback leaves it alone", async () => {
  service.flags.set('new-checkout', { owner: 'another owner', enabled: true });

  const result = await open(synthesized()).deploy();

  expect(result.status).toBe('ROLLBACK_COMPLETE');
  expect(extractReason(result.reason)).toMatch(/^"new-checkout" already exists, and has another owner's mark\./);
  expect(service.flags.get('new-checkout')).toEqual({ owner: 'another owner', enabled: true });
});

test('the Delete after an interrupted Create leaves a flag that the stack had before', async () => {
  const stack = open(synthesized());
  await stack.deploy();
  const { stackId: StackId, functions } = await stack.stack();
  const [, arn = ''] = Object.entries(functions).find(([id]) => !id.includes('Responder')) ?? [];
  const LogicalResourceId = String(service.flags.get('new-checkout')?.owner).split('/').at(-1);
  const resource = { StackId, LogicalResourceId, ResourceProperties: { Name: 'new-checkout' } };

  await stack.lambda.invoke(arn, deleteEvent({ ...resource, PhysicalResourceId: UNKNOWN }));
  expect([...service.flags.keys()]).toEqual(['new-checkout']);

  await stack.lambda.invoke(arn, deleteEvent({ ...resource, PhysicalResourceId: 'new-checkout' }));
  expect([...service.flags.keys()]).toEqual([]);
});

test('an update that fails rolls back to what was there', async () => {
  service.flags.set('taken', { owner: 'another owner', enabled: true });
  const stack = open(synthesized());
  await stack.deploy();

  const result = await stack.deploy(undefined, { assembly: synthesized({ flagName: 'taken', enabled: false }) });

  expect(result).toMatchObject({
    status: 'UPDATE_ROLLBACK_COMPLETE',
    reason: expect.stringContaining('"taken" already exists'),
  });
  expect(service.flags.get('new-checkout')).toMatchObject({ enabled: true });
  expect([...service.flags.keys()].sort()).toEqual(['new-checkout', 'taken']);
});

test('an unreachable service fails the resource with the network error, and the place that raised it', async () => {
  const server = createServer((request) => request.socket.resetAndDestroy());
  try {
    const result = await open(synthesized({ serviceUrl: `http://127.0.0.1:${await listen(server)}` })).deploy();

    expect(extractReason(result.reason)).toMatch(/Connection reset.*index\.py:\d+.*[0-9a-f-]{36}\)$/);
  } finally {
    server.close();
  }
});

test('without Python, the resource fails immediately and the error names what to install', async () => {
  const result = await open(synthesized(), { lambda: { python: '/no/such/python' } }).deploy();

  expect(result.reason).toMatch(/Python 3\.8.*\/no\/such\/python/);
});

test('the CLI deploys it with the given Python, and destroys it with the default one', async () => {
  const assembly = synthesized();
  const state = join(folder, 'state.json');

  expect(await runCli(['deploy', assembly, '--state', state, '--python', PYTHON])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('CREATE_COMPLETE'),
  });
  expect([...service.flags.keys()]).toEqual(['new-checkout']);
  expect(await runCli(['destroy', assembly, '--state', state])).toMatchObject({ code: 0 });
  expect([...service.flags.keys()]).toEqual([]);
});

test('it passes the check', async () => {
  // Each flag is mirrored to a file, because `cat` starts much faster than any HTTP client that is certain to exist.
  const { flags } = service;
  const [set, remove] = [flags.set.bind(flags), flags.delete.bind(flags)];
  flags.set = (name, flag) => {
    writeFileSync(join(folder, name), JSON.stringify(flag));
    return set(name, flag);
  };
  flags.delete = (name) => {
    rmSync(join(folder, name));
    return remove(name);
  };

  const { code, stdout } = await runCli([
    ...['check', synthesized(), '--example', '{"Enabled":false}', '--example', '{"Name":"other"}'],
    ...['--observe', `cat "${folder}/$PHYSICAL_ID"`, '--python', PYTHON],
  ]);

  expect(stdout).toContain('The handler breaks no rule (14 passed, 1 skipped).');
  expect([code, flags.size]).toEqual([0, 0]);
}, 180_000);
