/** Turns logging and tracing on and off for a stack that is deployed locally. */
import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { LocalCloudFormation } from '../../../local';
import { DeployTask, Job, ResourceProvider } from '../../../src';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../support';

afterAll(removeTemporaryFolders);

function synthesize(isOn: boolean | undefined, version = '1'): string {
  const context = { 'cdk-custom-resource-kit:logAndTraceStateMachines': isOn };
  const app = anApp({ outdir: temporaryFolder(), context });
  const stack = new Stack(app, 'Demo');
  ResourceProvider.configureSharedFunctions(stack, { logRemovalPolicy: RemovalPolicy.RETAIN });
  const fn = new lambda.Function(stack, 'Fn', {
    code: lambda.Code.fromInline('exports.handler = async ({ version }) => console.log(`job ${version}`);'),
    handler: 'index.handler',
    runtime: lambda.Runtime.NODEJS_22_X,
  });
  new DeployTask(stack, 'Seed', { job: Job.lambdaFunction(fn, { payload: { version } }) });
  return app.synth().directory;
}

test('a change of the value sends no request, a retained log group is not in the way, and a job still runs', async () => {
  const jobs: string[] = [];
  const cloudFormation = new LocalCloudFormation(synthesize(undefined), {
    pauseScale: 0.02,
    lambda: { log: ({ message }) => void jobs.push(...(/(?<=\tjob )\d/.exec(message) ?? [])) },
  });
  const deploy = async (assembly: string) => {
    const { status, events } = await cloudFormation.deploy('Demo', { assembly });
    expect(status).toBe('UPDATE_COMPLETE');
    return events;
  };
  try {
    await cloudFormation.deploy();

    const on = synthesize(true);
    const events = [...(await deploy(on)), ...(await deploy(synthesize(false))), ...(await deploy(on))];
    await deploy(synthesize(true, '2'));

    expect(events.filter(({ type }) => type.startsWith('Custom::'))).toEqual([]);
    expect(jobs).toEqual(['1', '2']);
    const logGroups = events
      .filter(({ type, status }) => type === 'AWS::Logs::LogGroup' && status === 'CREATE_COMPLETE')
      .map(({ physicalId }) => physicalId);
    expect([...new Set(logGroups)]).toEqual(Array(4).fill(expect.stringMatching(/^\/aws\/vendedlogs\/states\/Demo-/)));
  } finally {
    await cloudFormation.close();
  }
});
