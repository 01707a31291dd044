/**
 * Deploys custom resources that call AWS with this package's CLI. Functions run locally, and the emulator provides
 * everything else.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { paginateDescribeStacks } from '@aws-sdk/client-cloudformation';
import { GetObjectCommand, ListBucketsCommand } from '@aws-sdk/client-s3';
import { SecretsManager } from '@aws-sdk/client-secrets-manager';
import { CfnOutput, Stack } from 'aws-cdk-lib';
import { AwsCustomResource, AwsCustomResourcePolicy, PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import { cloudFormation, s3 } from './support/emulator';
import { readPages } from './support/pages';
import { installClients } from './support/sdk-clients';
import { WebsiteStack } from '../../../examples/website/stack';
import { AWS_CALLS, OWN_CODE } from '../../local/custom-resources/cases';
import { anApp } from '../../src/support';
import { AwsCall } from 'cdk-custom-resource-kit';

const run = promisify(execFile);
const CLI = join(__dirname, '../../../lib-node/local/cli/main.js');

let project: string;
beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), 'project-'));
  await installClients(project, ['cloudwatch-logs', 'ec2', 's3', 'secrets-manager', 'ssm']);
});
afterAll(() => rmSync(project, { recursive: true }));

/**
 * Runs the CLI.
 *
 * @returns the `result` records that it printed, one for each stack
 * @throws an error with the CLI's output, if its exit code is not 0
 */
async function runCli(name: 'deploy' | 'destroy'): Promise<unknown[]> {
  const args = [CLI, name, 'cdk.out', '--endpoint', process.env.AWS_ENDPOINT_URL ?? '', '--state', 'state.json'];
  const { stdout } = await run(process.execPath, [...args, '--json'], { cwd: project, maxBuffer: Infinity }).catch(
    (error: { readonly stdout: string }) => {
      throw new Error(error.stdout);
    },
  );
  const records: Readonly<Record<string, string>>[] = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  // The emulator has what the helpers of aws-cdk-lib act on, so they must run.
  expect(records.filter(({ type, reason }) => type?.startsWith('Custom::') && reason?.includes('stand-in'))).toEqual(
    [],
  );
  return records.filter(({ record }) => record === 'result');
}

const aResult = (stackName: string, status: string) => expect.objectContaining({ stackName, status, failed: false });

function synthesize(version: number): void {
  const app = anApp({ outdir: join(project, 'cdk.out') });
  const stack = new Stack(app, 'Everything');
  for (const { add } of [...OWN_CODE, ...AWS_CALLS]) add(stack, version);
  app.synth();
}

test('a stack with all of them is created, updated and destroyed, and only what the template retains remains', async () => {
  synthesize(1);
  expect(await runCli('deploy')).toContainEqual(aResult('Everything', 'CREATE_COMPLETE'));

  synthesize(2);
  expect(await runCli('deploy')).toContainEqual(aResult('Everything', 'UPDATE_COMPLETE'));

  expect(await runCli('destroy')).toContainEqual(aResult('Everything', 'DELETE_COMPLETE'));
  const pages = await readPages(paginateDescribeStacks({ client: cloudFormation }, {}));
  const stacks = pages.flatMap(({ Stacks = [] }) => Stacks);
  const remaining = stacks.map(({ StackName = '' }) => StackName).filter((name) => name.startsWith('Everything-'));
  // The template of aws-cdk-lib retains log groups.
  expect(remaining.filter((name) => !name.includes('LogGroup'))).toEqual([]);
});

test('the website of the docs deploys with no other step, in a project without its AWS clients', async () => {
  const app = anApp({ outdir: join(project, 'cdk.out') });
  new WebsiteStack(app, 'Website');
  app.synth();

  expect(await runCli('deploy')).toContainEqual(aResult('Website', 'CREATE_COMPLETE'));

  const { Buckets = [] } = await s3.send(new ListBucketsCommand({}));
  const Bucket = Buckets.find(({ Name = '' }) => Name.startsWith('website-site'))?.Name;
  const { Body } = await s3.send(new GetObjectCommand({ Bucket, Key: 'index.html' }));
  const page = readFileSync(join(__dirname, '../../../examples/website/site/index.html'), 'utf8');
  expect(await Body?.transformToString()).toBe(page);
  expect(await runCli('destroy')).toContainEqual(aResult('Website', 'DELETE_COMPLETE'));
});

test("the guide's rehearsal of a move to AwsCall, with one state file, keeps the secret", async () => {
  const secrets = new SecretsManager();
  const Name = 'rehearsed';
  const service = 'SecretsManager';
  const props = {
    onCreate: {
      service,
      action: 'createSecret',
      parameters: { Name },
      physicalResourceId: PhysicalResourceId.of(Name),
    },
    onDelete: { service, action: 'deleteSecret', parameters: { SecretId: Name, ForceDeleteWithoutRecovery: true } },
    policy: AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] }),
  };
  const onRead = { service, action: 'describeSecret', parameters: { SecretId: Name } };
  const deploy = async (declare: (stack: Stack) => AwsCall | AwsCustomResource): Promise<unknown[]> => {
    const app = anApp({ outdir: join(project, 'cdk.out') });
    const stack = new Stack(app, 'Move');
    new CfnOutput(stack, 'Arn', { value: declare(stack).getResponseField('ARN') });
    app.synth();
    return runCli('deploy');
  };
  await deploy((stack) => new AwsCustomResource(stack, 'Secret', props));
  const { ARN } = await secrets.describeSecret({ SecretId: Name });

  const results = await deploy(
    (stack) => new AwsCall(stack, 'Secret', { ...props, onRead, migratedFromAwsCustomResource: true }),
  );

  expect(results).toMatchObject([{ status: 'UPDATE_COMPLETE', outputs: { Arn: ARN } }]);
  expect(await secrets.describeSecret({ SecretId: Name })).toMatchObject({ ARN });
  expect(await runCli('destroy')).toContainEqual(aResult('Move', 'DELETE_COMPLETE'));
});
