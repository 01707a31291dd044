/** Follows "Check an app" in docs/test/check.md, for an app that was deployed to the first emulator. */
import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CustomResource, Duration, Stack } from 'aws-cdk-lib';
import { AttributeType, Table } from 'aws-cdk-lib/aws-dynamodb';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { startMinistack } from './support/ministack';
import { UserProject } from '../../docs/readme/user-project';
import { synthesize } from '../../examples/support';
import type { EmulatorProcess } from '../../support/emulator-process';

const ROOT = join(__dirname, '../../..');
const HANDLER = `exports.handler = (event, context) => {
  require('cfn-response').send(event, context, 'SUCCESS', {}, 'constant');
};`;

const project = new UserProject();
const first = process.env.AWS_ENDPOINT_URL ?? '';
let second: string;
let emulator: EmulatorProcess | undefined;

beforeAll(async () => {
  const page = readFileSync(join(ROOT, 'docs/test/check.md'), 'utf8');
  const assignments = /^GATEWAY_PORT=4567 (.*) ministack$/m.exec(page)?.[1];
  assert(assignments !== undefined);

  const variables = Object.fromEntries(assignments.split(' ').map((assignment) => assignment.split('=')));
  emulator = await startMinistack(variables);
  second = emulator.endpoint;
});

afterAll(async () => {
  await emulator?.stop();
  project.remove();
});

const cli = async (...args: readonly string[]) => project.run([join(ROOT, 'lib-node/local/cli/main.js'), ...args]);

/** Deploys a stack whose table is retained, which is the CDK's default. Returns the folder of its assembly. */
async function deploy(stackName: string, state: string): Promise<string> {
  const assembly = synthesize((app) => {
    const stack = new Stack(app, stackName);
    const { tableName } = new Table(stack, 'Table', { partitionKey: { name: 'id', type: AttributeType.STRING } });
    const { functionArn } = new lambda.Function(stack, 'Function', {
      code: lambda.Code.fromInline(HANDLER),
      handler: 'index.handler',
      runtime: lambda.Runtime.NODEJS_22_X,
      timeout: Duration.seconds(30),
    });
    new CustomResource(stack, 'Checked', { serviceToken: functionArn, properties: { tableName } });
  });

  expect(await cli('deploy', assembly, '--state', state, '--endpoint', first)).toMatchObject({ status: 0 });
  return assembly;
}

test('a table that destroy has retained stops the check, which passes in a second emulator', async () => {
  const app = await deploy('Destroyed', 'destroyed.json');
  expect(await cli('destroy', app, '--state', 'destroyed.json')).toMatchObject({ status: 0 });

  expect(await cli('check', app, '--endpoint', first)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('(AWS::DynamoDB::Table) already exists'),
  });
  expect(await cli('check', app, '--endpoint', second)).toMatchObject({ status: 0 });
});

test('a stack that is still deployed is checked in a second emulator with --yes', async () => {
  const app = await deploy('StillDeployed', 'deployed.json');

  expect(await cli('check', app, '--endpoint', second)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('--yes'),
  });
  expect(await cli('check', app, '--endpoint', second, '--yes')).toMatchObject({ status: 0 });
});
