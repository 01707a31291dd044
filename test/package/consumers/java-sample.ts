/** Runs Java functions with the bootstrap of docs/providers/relay-provider.md: `tsx java-sample.ts FOLDER_WITH_BOOTSTRAP`. */
import { deepStrictEqual, match } from 'node:assert';
import { mkdtempSync } from 'node:fs';
import { App, CfnOutput, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { LocalCloudFormation } from '../../../local';
import { DeployTask, Job, OutputType, ProviderHandler, RelayProvider, TypedCustomResource } from '../../../src';

const [build = ''] = process.argv.slice(2);
const runtime = lambda.Runtime.PROVIDED_AL2023;

/** Their functions start together, and can crash if the bootstrap lets them share the client's native library. */
const PAGES = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H'];

function createProvider(stack: Stack, id: string, totalTimeout?: Duration): RelayProvider {
  const handler = new lambda.Function(stack, `${id}Function`, {
    code: lambda.Code.fromAsset(build),
    handler: `com.example.handler.${id}Handler::handle`,
    runtime,
    timeout: Duration.minutes(1),
  });
  return new RelayProvider(stack, `${id}Provider`, { handler, totalTimeout });
}

function synthesize(): string {
  const app = new App({ outdir: mkdtempSync(`${build}-assembly-`) });
  const stack = new Stack(app, 'Java');
  const provider = createProvider(stack, 'Slug');
  for (const Text of PAGES) {
    new TypedCustomResource(stack, Text, { provider, resourceType: 'Custom::Slug', properties: { Text } });
  }
  const work = new TypedCustomResource(stack, 'Work', {
    provider: createProvider(stack, 'Polled', Duration.minutes(10)),
    resourceType: 'Custom::Work',
    outputs: { State: OutputType.STRING },
  });
  new CfnOutput(stack, 'State', { value: work.getAttString('State') });
  const task = new DeployTask(stack, 'Task', {
    job: Job.fromHandler(ProviderHandler.fromAsset(build, 'com.example.handler.SlugHandler::handle'), {
      runtime,
      payload: { RequestType: 'Create', ResourceProperties: { Text: 'A job' } },
    }),
    outputs: { 'Data.Slug': OutputType.STRING },
  });
  new CfnOutput(stack, 'Slug', { value: task.getAttString('Data.Slug') });
  const failing = new Stack(app, 'Failing');
  new TypedCustomResource(failing, 'User', {
    provider: createProvider(failing, 'Failing'),
    resourceType: 'Custom::User',
  });
  return app.synth().directory;
}

async function play(): Promise<void> {
  const cloudFormation = new LocalCloudFormation(synthesize(), { pauseScale: 0.1 });
  try {
    const { status, outputs } = await cloudFormation.deploy('Java');
    deepStrictEqual([status, outputs], ['CREATE_COMPLETE', { State: 'started', Slug: 'a-job' }]);
    const { reason = '' } = await cloudFormation.deploy('Failing');
    match(reason, /Cannot create the user: connection reset/);
    console.log(`${build}: the functions and the job ran`);
  } finally {
    await cloudFormation.close();
  }
}

play().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
