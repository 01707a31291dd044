/**
 * `DeployTask` in an app with several stacks, and in place of other constructs. Amazon ECS is the fake in
 * test/support/fakes/jobs.
 */
import { App, CrossStackReferences, Duration, NestedStack, ReferenceStrength, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as rds from 'aws-cdk-lib/aws-rds';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import type { CloudAssembly } from 'aws-cdk-lib/cx-api';
import { Trigger } from 'aws-cdk-lib/triggers';
import { LocalCloudFormation } from '../../../../local';
import { AwsCall, DeployTask, Job } from '../../../../src';
import { aFargateTask, aFunction, listWarnings } from '../../../src/deploy-task/support';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../../../src/support';
import { JobServices } from '../../../support/fakes/jobs';
import { SimulatedAws } from '../../../support/fakes/simulated-aws';

const aws = new SimulatedAws();
let services: JobServices;
let cloud: LocalCloudFormation | undefined;

beforeAll(async () => aws.listen());
beforeEach(() => {
  services = new JobServices();
  services.chooseCourse = () => ({ polls: 0 });
  aws.respond = (call) => services.respond(call);
});
afterEach(async () => cloud?.close());
afterAll(async () => {
  await aws.close();
  removeTemporaryFolders();
});

function open({ directory }: CloudAssembly): LocalCloudFormation {
  const environment = {
    AWS_ENDPOINT_URL: aws.endpoint,
    AWS_ENDPOINT_URL_ECS: aws.endpoint,
    AWS_ACCESS_KEY_ID: 'test',
    AWS_SECRET_ACCESS_KEY: 'test',
    AWS_EC2_METADATA_DISABLED: 'true',
  };
  return (cloud = new LocalCloudFormation(directory, { lambda: { environment }, pauseScale: 0.01 }));
}

const listRuns = (): Record<string, any>[] => services.jobs.map(({ start }) => JSON.parse(start.request));

interface Release {
  readonly references: 'strong' | 'weak';
  readonly image?: string;
  /** The strength of the references to the job's task definition. */
  readonly override?: ReferenceStrength;
}

/** The data stack has the database and its migration. The service stack runs the migration before its service. */
function addShop(app: App, name: string, { image = 'shop:1', override }: Release): DeployTask {
  const network = new Stack(app, `${name}Network`);
  const vpc = new ec2.Vpc(network, 'Vpc', { natGateways: 1, restrictDefaultSecurityGroup: false });

  const data = new Stack(app, `${name}Data`);
  const database = new rds.DatabaseInstance(data, 'Database', { vpc, engine: rds.DatabaseInstanceEngine.POSTGRES });
  const taskDefinition = new ecs.FargateTaskDefinition(data, 'Migration');
  taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry(image) });
  if (override !== undefined) CrossStackReferences.of(taskDefinition).produce(override);

  const stack = new Stack(app, `${name}Service`);
  const cluster = new ecs.Cluster(stack, 'Cluster', { vpc, enableFargateCapacityProviders: true });
  const web = new ecs.FargateTaskDefinition(stack, 'Web');
  web.addContainer('app', { image: ecs.ContainerImage.fromRegistry('web:1') });
  const service = new ecs.FargateService(stack, 'Service', { cluster, taskDefinition: web, minHealthyPercent: 100 });
  const job = Job.ecsTask({ cluster, taskDefinition, capacityProviderStrategies: [{ capacityProvider: 'FARGATE' }] });
  const task = new DeployTask(stack, 'Migrate', { job, after: [database], before: [service] });
  task.connections.allowToDefaultPort(database);
  return task;
}

function synthesize(release: Release, names = ['Staging']): { assembly: CloudAssembly; warnings: string[] } {
  const context = { '@aws-cdk/core:defaultCrossStackReferences': release.references };
  const app = anApp({ outdir: temporaryFolder(), context });
  const tasks = names.map((name) => addShop(app, name, release));
  return { assembly: app.synth(), warnings: tasks.flatMap(listWarnings) };
}

let templates: Map<string, string>;
beforeEach(() => (templates = new Map()));

/** Like `cdk deploy`, it skips each stack whose template is unchanged. Returns the first failure. */
async function deploy(release: Release): Promise<string | undefined> {
  const { assembly } = synthesize(release);
  const local = templates.size === 0 ? open(assembly) : cloud;
  for (const name of ['StagingNetwork', 'StagingData', 'StagingService']) {
    const template = JSON.stringify(assembly.getStackByName(name).template);
    if (templates.get(name) === template) continue;
    const result = await local?.deploy(name, { assembly: assembly.directory });
    if (result?.failed !== false) return result?.reason;
    templates.set(name, template);
  }
  return undefined;
}

test.each(['strong', 'weak'] as const)('two copies have the same dependencies, with %s references', (references) => {
  const { assembly } = synthesize({ references }, ['Staging', 'Production']);

  const [staging, production] = ['Staging', 'Production'].map((name) => {
    const { template, dependencies } = assembly.getStackByName(`${name}Service`);
    const resources = Object.entries<{ Type: string; DependsOn?: string[] }>(template.Resources);
    const [, { DependsOn = [] } = {}] = resources.find(([, { Type }]) => Type === 'Custom::DeployTask') ?? [];
    expect(DependsOn.map((id) => template.Resources[id].Type)).toEqual(
      expect.arrayContaining(['AWS::ECS::ClusterCapacityProviderAssociations', 'AWS::EC2::SecurityGroupIngress']),
    );
    // The hashes in logical IDs depend on the stack's name.
    const normalize = (id: string): string =>
      id.replaceAll(name, '').replace(/(?<=Rights)[0-9a-f]{8}|[0-9A-F]{8}/g, '');
    const order = resources.map(([id, one]) => [normalize(id), one.DependsOn?.map(normalize).sort()]);
    return [order, dependencies.map(({ id }) => normalize(id)).sort()];
  });

  expect(production).toEqual(staging);
});

test('with weak references, a new image in another stack runs the job', async () => {
  const references = 'weak';

  expect(synthesize({ references }).warnings).toEqual([]);
  expect([await deploy({ references }), await deploy({ references, image: 'shop:2' })]).toEqual([undefined, undefined]);
  expect(listRuns().map(({ taskDefinition }) => taskDefinition.split(':').pop())).toEqual(['1', '2']);
});

test("with strong references, the warning's advice runs nothing, and then a new image runs the job", async () => {
  const references = 'strong';
  expect(synthesize({ references }).warnings).toEqual([expect.stringContaining('ReferenceStrength.BOTH first')]);
  expect(await deploy({ references })).toBeUndefined();
  expect(await deploy({ references, image: 'shop:2' })).toMatch(/export/i);

  for (const override of [ReferenceStrength.BOTH, ReferenceStrength.WEAK]) {
    expect(await deploy({ references, override })).toBeUndefined();
  }
  expect(listRuns()).toHaveLength(1);

  const release = { references, override: ReferenceStrength.WEAK, image: 'shop:2' } as const;
  expect([synthesize(release).warnings, await deploy(release)]).toEqual([[], undefined]);
  expect(new Set(listRuns().map(({ taskDefinition }) => taskDefinition)).size).toBe(2);
});

test('onDestroy runs when the app is deleted, but not when its nested stack is renamed', async () => {
  const build = (id: string): CloudAssembly => {
    const app = anApp({ outdir: temporaryFolder() });
    const stack = new Stack(app, 'Shop');
    const job = Job.ecsTask({ ...aFargateTask(stack), command: ['drop'] });
    new DeployTask(new NestedStack(stack, id), 'Task', { onDestroy: job });
    return app.synth();
  };
  const local = open(build('Data'));

  expect(await local.deploy()).toMatchObject({ status: 'CREATE_COMPLETE' });
  const renamed = await local.deploy('Shop', { assembly: build('Database').directory });
  expect([renamed.status, listRuns().length]).toEqual(['UPDATE_COMPLETE', 0]);
  expect([(await local.destroy('Shop')).status, listRuns().length]).toEqual(['DELETE_COMPLETE', 1]);
});

test('the move from a Trigger runs its function once, and an AwsCall starts a job without waiting', async () => {
  const build = (isMoved: boolean): CloudAssembly => {
    const app = anApp({ outdir: temporaryFolder() });
    const stack = new Stack(app, 'Shop');
    const report = "fetch(process.env.AWS_ENDPOINT_URL, { method: 'POST', headers: { 'x-amz-target': 'Seed' } })";
    const fn = aFunction(stack, 'Fn', {
      code: lambda.Code.fromInline(`exports.handler = async () => { await ${report} }`),
    });
    if (!isMoved) {
      new Trigger(stack, 'Seed', { handler: fn });
      return app.synth();
    }
    new DeployTask(stack, 'Seed', { job: Job.lambdaFunction(fn) });
    const definitionBody = sfn.DefinitionBody.fromChainable(
      new sfn.Wait(stack, 'Work', { time: sfn.WaitTime.duration(Duration.days(30)) }),
    );
    const { stateMachineArn } = new sfn.StateMachine(stack, 'Machine', { definitionBody });
    const parameters = { stateMachineArn, name: AwsCall.IDEMPOTENCY_TOKEN, input: '{"version":"1"}' };
    const onUpdate = { service: 'SFN', action: 'startExecution', parameters };
    new AwsCall(stack, 'Backfill', { onUpdate, resources: [stateMachineArn] });
    return app.synth();
  };
  const local = open(build(false));
  expect(await local.deploy()).toMatchObject({ status: 'CREATE_COMPLETE' });
  aws.calls.length = 0;

  const { status, reason } = await local.deploy('Shop', { assembly: build(true).directory });

  expect([status, reason, aws.actions]).toEqual(['UPDATE_COMPLETE', undefined, ['Seed']]);
});
