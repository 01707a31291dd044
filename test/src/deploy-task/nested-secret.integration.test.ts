/** A job in a nested stack reads the secret of a parent's resource, which refers to another nested stack. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { CfnOutput, NestedStack, Stack } from 'aws-cdk-lib';
import { CfnAccessKey } from 'aws-cdk-lib/aws-iam';
import { Code } from 'aws-cdk-lib/aws-lambda';
import { CfnDBCluster } from 'aws-cdk-lib/aws-rds';
import { aFunction, theTask } from './support';
import { LocalCloudFormation, succeeded } from '../../../local';
import { DeployTask, Job } from '../../../src';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../support';

afterAll(removeTemporaryFolders);

const CODE = "exports.handler = async () => require('fs').appendFileSync(process.env.RUNS, 'run,');";

function declare(getUserName: (data: NestedStack) => string, isTaskNested = true) {
  const app = anApp({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'Shop');
  const data = new NestedStack(stack, 'Data');
  const KEY = new CfnAccessKey(stack, 'Key', { userName: getUserName(data) }).attrSecretAccessKey;
  const jobs = isTaskNested ? new NestedStack(stack, 'Jobs') : stack;
  const fn = aFunction(jobs, 'Fn', { code: Code.fromInline(CODE), environment: { KEY } });
  new DeployTask(jobs, 'Task', { job: Job.lambdaFunction(fn) });
  return { app, data, jobs };
}

const named = (dbClusterIdentifier: string) => (data: Stack) =>
  new CfnDBCluster(data, 'Database', { engine: 'aurora-postgresql', dbClusterIdentifier }).attrEndpointAddress;
const readVersion = (jobs: Stack): string => JSON.stringify(theTask(jobs)[1].version);

test('it deploys, and the job runs again only when the database in the sibling is replaced', async () => {
  const RUNS = path.join(temporaryFolder(), 'runs');
  const synthesize = (name: string) => declare(named(name)).app.synth();
  const cloud = new LocalCloudFormation(synthesize('a'), { pauseScale: 0.02, lambda: { environment: { RUNS } } });

  try {
    for (const name of ['a', 'a', 'b']) succeeded(await cloud.deploy('Shop', { assembly: synthesize(name) }));
  } finally {
    await cloud.close();
  }

  expect(fs.readFileSync(RUNS, 'utf8')).toBe('run,run,');
});

test("the version has no secret, and no ID of the sibling that only another part of the task's stack receives", () => {
  const { data, jobs } = declare((scope) => new CfnAccessKey(scope, 'Admin', { userName: 'a' }).attrSecretAccessKey);
  new CfnOutput(jobs, 'Data', { value: data.stackId });

  expect(readVersion(jobs)).toContain('<secret>');
  expect(readVersion(jobs)).not.toMatch(/SecretAccessKey|"Ref":"DataNestedStack/);
});

// 0.13.0 could deploy these, so another version would run their jobs.
test.each<[string, (data: NestedStack) => string, boolean, number]>([
  ['is in the parent', named('a'), false, 1],
  ['receives it anyway', (data) => named('a')(data) + data.stackId, true, 2],
])("the version keeps the nested stack's ID if the task %s", (_, getUserName, isTaskNested, count) => {
  const version = readVersion(declare(getUserName, isTaskNested).jobs);

  expect(version.match(/"Ref":"\w*DataNestedStackResource[\dA-F]{8}(Ref)?"/g)).toHaveLength(count);
});
