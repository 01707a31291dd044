/** Follows the advice on gates, and on moves from `AwsCustomResource`, in local deployments. */
import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import {
  AwsCustomResource,
  AwsCustomResourcePolicy,
  PhysicalResourceId,
  PhysicalResourceIdReference,
} from 'aws-cdk-lib/custom-resources';
import { runSample } from './run-sample';
import { LocalCloudFormation, succeeded } from '../../../local';
import { AwsCall, DeployTask, Job, ProviderHandler } from '../../../src';
import { aFolder, anApp, removeTemporaryFolders } from '../../src/support';
import { SimulatedAws } from '../../support/fakes/simulated-aws';

const aws = new SimulatedAws();
let cloud: LocalCloudFormation | undefined;

beforeAll(async () => aws.listen());
afterEach(async () => {
  await cloud?.close();
  cloud = undefined;
});
afterAll(async () => aws.close());
afterAll(removeTemporaryFolders);

async function deploy(declare: (stack: Stack) => unknown) {
  const app = anApp();
  declare(new Stack(app, 'Shop'));
  const assembly = app.synth();
  const environment = { AWS_ENDPOINT_URL: aws.endpoint, AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' };
  cloud ??= new LocalCloudFormation(assembly, { lambda: { environment }, pauseScale: 0.01 });
  return cloud.deploy('Shop', { assembly });
}

const respondWithBuild = (buildStatus: string): void => {
  aws.respond = () => ({ build: { id: 'images:1' }, builds: [{ buildStatus }] });
};

test("the guide's gate fails each deployment of a failed build, and rolls back", async () => {
  const release = (commit: string) => (stack: Stack) =>
    runSample(stack, 'ready-made/aws-call.md', "'Gate'", { edit: (code) => code.replace('4f2a9c1', commit) });
  respondWithBuild('SUCCEEDED');
  succeeded(await deploy(release('first')));

  for (const buildStatus of ['FAILED', 'TIMED_OUT']) {
    respondWithBuild(buildStatus);
    const reason = expect.stringContaining(buildStatus);
    expect(await deploy(release('second'))).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE', reason });
  }

  respondWithBuild('SUCCEEDED');
  succeeded(await deploy(release('second')));
});

test("the guide's gate builds once more after a rename, and calls nothing when it is destroyed", async () => {
  const release = (id: string) => (stack: Stack) =>
    runSample(stack, 'ready-made/aws-call.md', "'Gate'", { edit: (code) => code.replace('Gate', id) });
  respondWithBuild('SUCCEEDED');
  succeeded(await deploy(release('Gate')));
  aws.calls.length = 0;

  succeeded(await deploy(release('Images')));
  expect(await cloud?.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });

  expect(aws.actions).toEqual(['StartBuild', 'BatchGetBuilds']);
});

test('an expect for a deployed onRead takes effect once it is in onUpdate, as the error advises', async () => {
  const call = { service: 'CodeBuild', action: 'batchGetBuilds', parameters: { ids: ['images:1'] } };
  const checked = { ...call, expect: [{ path: 'builds.0.buildStatus', values: ['SUCCEEDED'] }] };
  const release = (calls: object) => (stack: Stack) =>
    new AwsCall(stack, 'Gate', { identity: [], resources: ['*'], ...calls });
  respondWithBuild('FAILED');
  succeeded(await deploy(release({ onRead: call })));
  expect(() => release({ onRead: checked })(new Stack())).toThrow('repeat the call of onRead as onUpdate');

  const advised = release({ onRead: call, onUpdate: checked });
  expect(await deploy(advised)).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });

  respondWithBuild('SUCCEEDED');
  succeeded(await deploy(advised));
});

describe('with secrets', () => {
  const secrets = new Set<string>();

  beforeEach(() => {
    secrets.clear();
    aws.respond = ({ action, parameters }) => {
      if (action === 'CreateSecret') secrets.add(parameters.Name);
      if (action === 'DeleteSecret' && !secrets.delete(parameters.SecretId)) {
        return { error: 'ResourceNotFoundException' };
      }
      return {};
    };
  });

  const service = 'SecretsManager';
  const declareCalls = (Name: string) => ({
    policy: AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] }),
    installLatestAwsSdk: false,
    onCreate: {
      service,
      action: 'createSecret',
      parameters: { Name },
      physicalResourceId: PhysicalResourceId.of(Name),
    },
    onDelete: {
      service,
      action: 'deleteSecret',
      parameters: { SecretId: new PhysicalResourceIdReference() },
      ignoreErrorCodesMatching: 'ResourceNotFoundException',
    },
  });

  test.each([
    ['is orphaned', false, ['other', 'invoices']],
    ["is deleted with the manual's remedy", true, ['other']],
  ])('the replaced thing of the last moved call %s', async (_name, keepsFunction, remaining) => {
    const release = async (declare: (stack: Stack) => unknown) =>
      deploy((stack) => [declare(stack), new AwsCustomResource(stack, 'Other', declareCalls('other'))]);
    const moved = (name: string) => (stack: Stack) =>
      new AwsCall(stack, 'Secret', { ...declareCalls(name), identity: [name], migratedFromAwsCustomResource: true });
    succeeded(await release((stack) => new AwsCustomResource(stack, 'Secret', declareCalls('reports'))));
    succeeded(await release(moved('reports')));
    succeeded(await release(moved('invoices')));

    if (keepsFunction) {
      succeeded(await release((stack) => runSample(stack, 'internals/aws-call.md', "'KeepFunction'")));
    }
    const { events } = succeeded(await release(() => undefined));

    expect(events.filter(({ status }) => status.endsWith('_FAILED'))).toEqual([]);
    expect([...secrets]).toEqual(remaining);
  });

  test.each([
    ['drops what the job has written', RemovalPolicy.DESTROY, []],
    ['keeps it, if it was retained first', RemovalPolicy.RETAIN, ['seed']],
  ])('a seeding AwsCustomResource that becomes a job %s', async (_name, removalPolicy, remaining) => {
    const seed = `exports.handler = async () => {
      const headers = { 'x-amz-target': 'secretsmanager.CreateSecret' };
      await fetch(process.env.AWS_ENDPOINT_URL, { method: 'POST', headers, body: '{"Name":"seed"}' });
    };`;
    const job = Job.fromHandler(ProviderHandler.fromAsset(aFolder({ 'index.js': seed }), 'index.handler'));
    succeeded(
      await deploy((stack) => new AwsCustomResource(stack, 'Seed', { ...declareCalls('seed'), removalPolicy })),
    );
    secrets.clear();

    succeeded(await deploy((stack) => new DeployTask(stack, 'SeedTask', { job })));

    expect([...secrets]).toEqual(remaining);
  });
});
