/** What the command line adds where a deployment does not do what people expect. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { anApp } from '../support/app';
import { runCli } from '../support/run-cli';

test('a deployment that calls no handler says why', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const printedFor = async (app: string) => (await runCli(['deploy', app, '--state', state])).stdout;

  expect(await printedFor(anApp())).toContain(`hint: this is a new stack, because ${state} had no stack to update\n`);
  expect(await printedFor(anApp())).toContain('hint: if you have changed the app, run cdk synth first\n');
  expect(await printedFor(anApp({}, { Queue: { Type: 'AWS::SQS::Queue' } }))).toContain(
    'hint: handlers run only if a property changes; deploy --watch runs them after each change\n',
  );
  expect(await printedFor(anApp({ Size: 'big' }))).not.toContain('hint:');
});

test('a handler that failed leads to --logs, unless they are shown', async () => {
  const command = ['deploy', anApp({ Do: 'fail' })];

  expect((await runCli(command)).stdout).toContain('hint: --logs shows what the functions have logged\n');
  expect((await runCli([...command, '--logs'])).stdout).not.toContain('hint:');
});

test('after a Delete that failed, destroy and deploy name the way out', async () => {
  const state = join(mkdtempSync(join(tmpdir(), 'state-')), 'stacks.json');
  const words = [anApp({ Do: 'fail-Delete' }), '--state', state];
  await runCli(['deploy', ...words]);

  expect((await runCli(['destroy', ...words])).stdout).toContain(
    'hint: destroy runs the deployed code, as AWS does; --retain-resources ID leaves a resource behind\n',
  );
  expect((await runCli(['deploy', ...words])).stderr).toContain('and retain the resources that fail.');
});

test('an output that the handler did not return is named, with the fix', async () => {
  const Queue = { Type: 'AWS::SQS::Queue', Properties: { QueueName: { 'Fn::GetAtt': ['Thing', 'host'] } } };

  expect((await runCli(['deploy', anApp({}, { Queue })])).stdout).toContain(
    'hint: Create and Update must both return host: in outputs, or in Data if relayed\n',
  );
});

test('a missing boto3 is to be installed, not bundled', async () => {
  const { stdout } = await runCli(['deploy', anApp({ Do: 'fail', Reason: "No module named 'boto3'" })]);

  expect(stdout).toContain('hint: Lambda brings boto3; here, pip install boto3\n');
});
