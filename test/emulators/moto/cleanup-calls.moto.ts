/** An `AwsCall` with only `onDelete`, judged by the log groups that moto has afterwards. */
import { CloudWatchLogs } from '@aws-sdk/client-cloudwatch-logs';
import { CfnCondition, CfnResource, Fn, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { CfnLogGroup } from 'aws-cdk-lib/aws-logs';
import { runSample } from '../../docs/readme/run-sample';
import { synthesize } from '../../examples/support';
import { type Moto, startMoto } from '../../support/moto';
import * as kit from 'cdk-custom-resource-kit';
import { LocalCloudFormation, succeeded } from 'cdk-custom-resource-kit/local';

/** The name in the manual's example. */
const logGroupName = '/aws/codebuild/images';

let moto: Moto;
let logs: CloudWatchLogs;
let cloud: LocalCloudFormation | undefined;

beforeAll(async () => {
  moto = await startMoto();
  logs = new CloudWatchLogs({ endpoint: moto.endpoint });
});
afterAll(() => moto.stop());
beforeEach(async () => logs.createLogGroup({ logGroupName }));
afterEach(async () => {
  await cloud?.close();
  cloud = undefined;
  if (await exists()) await logs.deleteLogGroup({ logGroupName });
});

const exists = async (): Promise<boolean> =>
  (await logs.describeLogGroups({ logGroupNamePrefix: logGroupName })).logGroups?.length === 1;

async function deploy(declare: (stack: Stack) => unknown = () => {}, forceRollback = false) {
  const assembly = synthesize((app) => {
    const stack = new Stack(app, 'Shop');
    new CfnResource(stack, 'Other', { type: 'AWS::CloudFormation::WaitConditionHandle' });
    declare(stack);
  });
  const environment = { AWS_ENDPOINT_URL: moto.endpoint };
  cloud ??= new LocalCloudFormation(assembly, { lambda: { environment }, pauseScale: 0.01 });
  return cloud.deploy('Shop', { assembly, forceRollback });
}

function addCleanup(scope: Stack, props: Partial<kit.AwsCallProps> = {}): void {
  runSample(scope, 'ready-made/aws-call.md', "'Cleanup'", {
    declared: { built: kit, props },
    edit: (code) =>
      code.replace(/import \{ AwsCall.*/, 'const { AwsCall } = built;').replace('resources:', '...props, resources:'),
  });
}

describe('for a log group that no stack has', () => {
  test.each<[string, (stack: Stack) => void]>([
    ['the call', addCleanup],
    ['its nested stack', (stack) => addCleanup(new NestedStack(stack, 'Logs'))],
  ])('the rollback of the update that adds %s keeps it, and a later removal deletes it', async (_name, add) => {
    succeeded(await deploy());

    expect((await deploy(add, true)).status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(await exists()).toBe(true);

    succeeded(await deploy(add));
    succeeded(await deploy());
    expect(await exists()).toBe(false);
  });

  test('with deleteUnknown, that rollback deletes it', async () => {
    succeeded(await deploy());

    await deploy((stack) => addCleanup(stack, { deleteUnknown: true }), true);

    expect(await exists()).toBe(false);
  });

  test('the rollback of a first deployment deletes it', async () => {
    await deploy(addCleanup, true);

    expect(await exists()).toBe(false);
  });

  test('a call with RETAIN can be removed without deleting it', async () => {
    succeeded(await deploy((stack) => addCleanup(stack, { removalPolicy: RemovalPolicy.RETAIN })));

    succeeded(await deploy());

    expect(await exists()).toBe(true);
  });
});

describe('for a log group that the stack retains', () => {
  function addGroup(stack: Stack): CfnLogGroup {
    const group = new CfnLogGroup(stack, 'Group', { logGroupName });
    group.applyRemovalPolicy(RemovalPolicy.RETAIN);
    return group;
  }

  function addBoth(stack: Stack, condition?: CfnCondition): void {
    const group = addGroup(stack);
    group.cfnOptions.condition = condition;
    addCleanup(stack, { condition });
    stack.node.findChild('Cleanup').node.addDependency(group);
  }

  test('removing only the call keeps it, and the advice deletes it', async () => {
    succeeded(await deploy(addBoth));

    const { status, events } = await deploy(addGroup);

    expect([status, await exists()]).toEqual(['UPDATE_COMPLETE', true]);
    expect(events.find((event) => event.status === 'DELETE_FAILED')?.reason).toMatch(
      /still declares Group .* add this call again, and remove both in one deployment/,
    );

    succeeded(await deploy(addBoth));
    succeeded(await deploy());
    expect(await exists()).toBe(false);
  });

  test('a condition that turns both off deletes it', async () => {
    const addIf = (isOn: boolean) => (stack: Stack) =>
      addBoth(
        stack,
        new CfnCondition(stack, 'IsOn', {
          expression: Fn.conditionEquals(stack.region, isOn ? 'us-east-1' : 'eu-west-1'),
        }),
      );
    succeeded(await deploy(addIf(true)));
    expect(await exists()).toBe(true);

    succeeded(await deploy(addIf(false)));

    expect(await exists()).toBe(false);
  });

  test('a destroy deletes it', async () => {
    succeeded(await deploy(addBoth));

    await cloud?.destroy();

    expect(await exists()).toBe(false);
  });
});
