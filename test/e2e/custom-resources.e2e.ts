/**
 * Custom resources that call AWS, with the command line of this package: functions run here, everything else
 * is the engine's.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { DescribeStacksCommand } from '@aws-sdk/client-cloudformation';
import { GetObjectCommand, ListBucketsCommand } from '@aws-sdk/client-s3';
import { Stack } from 'aws-cdk-lib';
import { cloudFormation, s3 } from './support/engine';
import { WebsiteStack } from '../../examples/website/stack';
import { AWS_CALLS, OWN_CODE } from '../local/custom-resources/cases';
import { anApp } from '../src/support';

const run = promisify(execFile);
const CLI = join(__dirname, '../../lib-node/local/cli/main.js');

/** A project of its own, with the clients that the custom resources call: Lambda would bring them. */
const CLIENTS = ['cloudwatch-logs', 'ec2', 's3', 'ssm'].map((name) => `@aws-sdk/client-${name}`);
let project: string;
beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), 'project-'));
  await run('npm', ['install', '--no-audit', '--no-fund', '--prefix', project, ...CLIENTS]);
});
afterAll(() => rmSync(project, { recursive: true }));

/** @returns what the command printed @throws with that if it failed */
async function command(name: 'deploy' | 'destroy'): Promise<string> {
  const args = [CLI, name, 'cdk.out', '--endpoint', process.env.AWS_ENDPOINT_URL ?? '', '--state', 'state.json'];
  const { stdout } = await run(process.execPath, args, { cwd: project }).catch((error: { readonly stdout: string }) => {
    throw new Error(error.stdout);
  });
  return stdout;
}

function synthesize(version: number): void {
  const app = anApp({ outdir: join(project, 'cdk.out') });
  const stack = new Stack(app, 'Everything');
  for (const { add } of [...OWN_CODE, ...AWS_CALLS]) add(stack, version);
  app.synth();
}

test('a stack with all of them is created, updated and destroyed, and leaves behind what the template retains', async () => {
  synthesize(1);
  expect(await command('deploy')).toContain('Everything: CREATE_COMPLETE, complete');

  synthesize(2);
  expect(await command('deploy')).toContain('Everything: UPDATE_COMPLETE, complete');

  expect(await command('destroy')).toContain('Everything: DELETE_COMPLETE, complete');
  const { Stacks = [] } = await cloudFormation.send(new DescribeStacksCommand({}));
  const left = Stacks.map(({ StackName = '' }) => StackName).filter((name) => name.startsWith('Everything-'));
  // The template of aws-cdk-lib retains log groups.
  expect(left.filter((name) => !name.includes('LogGroup'))).toEqual([]);
});

test('the website of the docs deploys with no other step, in a project without its AWS clients', async () => {
  const app = anApp({ outdir: join(project, 'cdk.out') });
  new WebsiteStack(app, 'Website');
  app.synth();

  expect(await command('deploy')).toContain('Website: CREATE_COMPLETE, complete');

  const { Buckets = [] } = await s3.send(new ListBucketsCommand({}));
  const Bucket = Buckets.find(({ Name = '' }) => Name.startsWith('website-site'))?.Name;
  const { Body } = await s3.send(new GetObjectCommand({ Bucket, Key: 'index.html' }));
  const page = readFileSync(join(__dirname, '../../examples/website/site/index.html'), 'utf8');
  expect(await Body?.transformToString()).toBe(page);
  expect(await command('destroy')).toContain('Website: DELETE_COMPLETE, complete');
});
