/** A policy that names a part of a nested stack waits for all of it. `getResources` throws for a cycle. */
import {
  AspectPriority,
  Aspects,
  Aws,
  CfnCondition,
  CfnParameter,
  CfnResource,
  Fn,
  NestedStack,
  RemovalPolicy,
  Stack,
} from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as s3 from 'aws-cdk-lib/aws-s3';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import { aCall, formatPermission, Grantee, listPermissions } from './support';
import {
  AwsCall,
  type AwsCallProps,
  BucketEmptier,
  DeployTask,
  Job,
  ResourceProvider,
  TypedCustomResource,
} from '../../../src';
import { getDefaultChild } from '../../support/default-child';
import { addStackDependency } from '../../support/stack-dependency';
import { aFunction } from '../deploy-task/support';
import { aProvider, aStack, getResources, listCreatedBefore, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const aUser = (stack: Stack, id: string, provider: ResourceProvider): TypedCustomResource =>
  new TypedCustomResource(stack, id, { provider, resourceType: 'Custom::User' });

function aGrantedQueue(stack: Stack, grantee: Grantee): sqs.Queue {
  const queue = new sqs.Queue(stack, 'Queue');
  queue.grantPurge(grantee);
  return queue;
}

function expectGrant({ queueArn }: sqs.Queue, grantee: Grantee): void {
  expect(listPermissions(grantee)).toContain(formatPermission(grantee, 'sqs:PurgeQueue', queueArn));
}

function addMigration(stack: Stack, later: Stack): DeployTask {
  return new DeployTask(stack, 'Migrate', { job: Job.lambdaFunction(aFunction(stack)), before: [aFunction(later)] });
}

describe("a grant on a nested stack's queue forms no cycle", () => {
  test.each<[string, (stack: Stack, nested: Stack) => void]>([
    ["a task is before that stack's function", addMigration],
    ['a task is before a stack within it', (stack, nested) => addMigration(stack, new NestedStack(nested, 'Inner'))],
    [
      'a task is before a stack that it depends on',
      (stack, nested) => {
        const sibling = new NestedStack(stack, 'Sibling');
        addStackDependency(nested, sibling);
        addMigration(stack, sibling);
      },
    ],
    [
      "that stack reads another call's output",
      (stack, nested) => aFunction(nested, 'Fn', { description: aCall(stack, 'Lookup').getAttString('NextToken') }),
    ],
  ])('if %s', (_, addDependency) => {
    const stack = aStack();
    const nested = new NestedStack(stack, 'Api');
    addDependency(stack, nested);
    const call = aCall(stack, 'Announce');

    expectGrant(aGrantedQueue(nested, call), call);
  });

  test('if that stack has a resource of the same provider', () => {
    const stack = aStack();
    const provider = aProvider(stack);
    aGrantedQueue(stack, provider);
    const nested = new NestedStack(stack, 'Api');
    aUser(nested, 'Inner', provider);
    const outer = aUser(stack, 'Outer', provider);

    expectGrant(aGrantedQueue(nested, outer), outer);
  });

  test('if a later nested stack reads an output, and declares that dependency as the guide advises', () => {
    const stack = aStack();
    const lookup = aCall(stack, 'Lookup');
    const call = aCall(stack, 'Announce');
    const nested = new NestedStack(stack, 'Api');
    aFunction(nested, 'Fn', { description: lookup.getAttString('NextToken') });
    nested.node.addDependency(lookup);

    expectGrant(aGrantedQueue(nested, call), call);
  });
});

test('grants on nested stacks share a policy if the custom resources in them cannot wait for it', () => {
  const stack = aStack();
  const provider = aProvider(stack);
  for (const id of ['East', 'West']) {
    const nested = new NestedStack(stack, id);
    new s3.Bucket(nested, 'Logs', { removalPolicy: RemovalPolicy.DESTROY, autoDeleteObjects: true });
    const bucket = new s3.Bucket(nested, 'Bucket', { removalPolicy: RemovalPolicy.DESTROY });
    new BucketEmptier(nested, 'Emptier', { bucket });
    bucket.grantRead(aUser(stack, `${id}User`, provider));
  }

  expect(Object.keys(getResources(stack)).filter((id) => id.includes('Rights'))).toHaveLength(1);
});

test("grants on nested stacks share policies if separate ones would exceed the role's quota", () => {
  const stack = aStack();
  const provider = aProvider(stack);
  const outer = aUser(stack, 'Outer', provider);
  aGrantedQueue(stack, aUser(stack, 'Second', provider));
  const stacks = Array.from({ length: 25 }, (_, index) => new NestedStack(stack, `Site${index}`));
  for (const nested of stacks) aUser(nested, 'Inner', provider);

  const queues = stacks.map((nested) => aGrantedQueue(nested, outer));

  for (const queue of queues) expectGrant(queue, outer);
});

test.each([[['West']], [['West', 'North']]])('no policy changes in place if only the grants on %j remain', (kept) => {
  const ids = ['East', 'West', 'North'];
  const synthesize = (granted: readonly string[]) => {
    const stack = aStack();
    const provider = aProvider(stack);
    for (const id of ids) {
      const nested = new NestedStack(stack, id);
      aUser(nested, 'Inner', provider);
      if (granted.includes(id)) aGrantedQueue(nested, aUser(stack, `${id}User`, provider));
    }
    return getResources(stack);
  };

  const before = synthesize(ids);
  const policies = Object.entries(synthesize(kept)).filter(([id]) => id.includes('Rights'));

  expect(policies).toHaveLength(kept.length);
  for (const [id, policy] of policies) expect([undefined, policy]).toContainEqual(before[id]);
});

test('an earlier nested stack keeps what an aspect adds to the construct that it visits', () => {
  const stack = aStack();
  const nested = new NestedStack(stack, 'Web');
  const image = ecs.ContainerImage.fromRegistry('web:1');
  const definition = new ecs.FargateTaskDefinition(nested, 'Definition');
  definition.addContainer('web', { image });
  aGrantedQueue(nested, aCall(stack, 'First')).grantPurge(aCall(stack, 'Second'));

  Aspects.of(stack).add({ visit: (node) => node === definition && definition.addContainer('sidecar', { image }) });

  expect(theOne(nested, 'AWS::ECS::TaskDefinition')[1].ContainerDefinitions).toHaveLength(2);
});

test('a later nested stack keeps what an aspect adds to it', () => {
  const stack = aStack();
  const call = aCall(stack, 'Call');
  aGrantedQueue(stack, aCall(stack, 'Second'));
  const nested = new NestedStack(stack, 'Web');
  aGrantedQueue(nested, call);
  const image = ecs.ContainerImage.fromRegistry('web:1');
  const definition = new ecs.FargateTaskDefinition(nested, 'Definition');
  definition.addContainer('web', { image });

  const visit = (node: unknown): unknown => node === definition && definition.addContainer('sidecar', { image });
  Aspects.of(stack).add({ visit }, { priority: AspectPriority.MUTATING });

  expect(theOne(nested, 'AWS::ECS::TaskDefinition')[1].ContainerDefinitions).toHaveLength(2);
});

test.each([
  ['only one resource has grants', { calls: ['Call'], isOtherRoot: false }],
  ['it belongs to another root stack', { calls: ['First', 'Second'], isOtherRoot: true }],
])('an earlier nested stack keeps what an aspect adds from a later construct, if %s', (_, { calls, isOtherRoot }) => {
  const parent = aStack();
  const nested = new NestedStack(parent, 'Web');
  const queue = new sqs.Queue(nested, 'Queue');
  const image = ecs.ContainerImage.fromRegistry('web:1');
  const definition = new ecs.FargateTaskDefinition(nested, 'Definition');
  definition.addContainer('web', { image });
  const stack = isOtherRoot ? new Stack(parent.node.root, 'Other') : parent;
  for (const id of calls) queue.grantPurge(aCall(stack, id));

  const later = new sqs.Queue(stack, 'Later');
  Aspects.of(later).add({ visit: (node) => node === later && definition.addContainer('sidecar', { image }) });

  expect(theOne(nested, 'AWS::ECS::TaskDefinition')[1].ContainerDefinitions).toHaveLength(2);
});

test('the tag of a bucket that a nested stack reads has the condition that an aspect gives its later emptier', () => {
  const stack = aStack();
  const bucket = new s3.Bucket(stack, 'Bucket', { removalPolicy: RemovalPolicy.DESTROY });
  const nested = new NestedStack(stack, 'Web');
  aFunction(nested, 'Fn', { description: bucket.bucketName });
  aGrantedQueue(nested, aCall(stack, 'Call'));
  aGrantedQueue(stack, aCall(stack, 'Second'));
  const condition = new CfnCondition(stack, 'Empties', { expression: Fn.conditionEquals(Aws.REGION, 'eu-west-1') });

  Aspects.of(new BucketEmptier(stack, 'Emptier', { bucket })).add({
    visit: (node) => {
      if (CfnResource.isCfnResource(node)) node.cfnOptions.condition = condition;
    },
  });

  expect(JSON.stringify(theOne(stack, 'AWS::S3::Bucket')[1].Tags)).toContain('Empties');
});

describe('if a parent and its nested stack have roles with equal logical IDs', () => {
  const readCall = (stack: Stack, nested: Stack): unknown =>
    aCall(nested, 'Reader', { input: aCall(stack, 'Outer').getAttString('NextToken') });

  test.each([
    ['call', readCall],
    ['task', addMigration],
  ])("the nested stack can wait for the parent's %s", (_, addEarlier) => {
    const stack = aStack();
    const nested = new NestedStack(stack, 'Api');
    const inner = aCall(nested, 'Inner');
    const queue = aGrantedQueue(nested, inner);
    aCall(stack, 'Unrelated');
    addEarlier(stack, nested);

    expect(() => getResources(stack)).not.toThrow();
    expectGrant(queue, inner);
  });

  function waitsForNestedStack(connect: (outer: AwsCall, nested: Stack) => void): boolean {
    const stack = aStack();
    const nested = new NestedStack(stack, 'Api');
    aCall(nested, 'Inner');
    const outer = aCall(stack, 'Outer');
    connect(outer, nested);

    const [call] = theOne(stack, 'Custom::AwsCall');
    return listCreatedBefore(stack, call).includes(theOne(stack, 'AWS::CloudFormation::Stack')[0]);
  }

  test("the parent's call does not wait for the nested stack", () => {
    expect(waitsForNestedStack(() => {})).toBe(false);
  });

  test('it does after addDependency, as the upgrade page advises', () => {
    expect(waitsForNestedStack((outer, nested) => outer.node.addDependency(nested))).toBe(true);
  });

  test("it does if a policy there refers to the parent's role", () => {
    const addPolicy = ({ handlerRole }: AwsCall, nested: Stack): unknown => aPolicy(nested, handlerRole.roleName);

    expect(waitsForNestedStack(addPolicy)).toBe(true);
  });
});

test.each<[string, (stack: Stack, nested: Stack) => [iam.IRole, iam.CfnPolicy], boolean]>([
  [
    'by Fn.ref, in its own stack',
    (stack) => {
      const role = new iam.Role(stack, 'Role', { assumedBy: new iam.ServicePrincipal('lambda.amazonaws.com') });
      getDefaultChild(role, iam.CfnRole).overrideLogicalId('HandlerRole');
      return [role, aPolicy(stack, Fn.ref('HandlerRole'))];
    },
    true,
  ],
  [
    'by its imported name, in a nested stack',
    (stack, nested) => [iam.Role.fromRoleName(stack, 'Role', 'central'), aPolicy(nested, 'central')],
    true,
  ],
  [
    'only seemingly, by an equal parameter of a nested stack',
    (stack, nested) => {
      const [outer = '', inner = ''] = [stack, nested].map((one) => new CfnParameter(one, 'RoleName').valueAsString);
      return [iam.Role.fromRoleName(stack, 'Role', outer), aPolicy(nested, inner)];
    },
    false,
  ],
])('whether a resource waits for a policy that names its role %s', (_, create, isAwaited) => {
  const stack = aStack();
  const [role, policy] = create(stack, new NestedStack(stack, 'Api'));
  aUser(stack, 'User', aProvider(stack, { role }));

  const awaited = stack.resolve((policy.stack.nestedStackResource ?? policy).logicalId);
  expect(listCreatedBefore(stack, 'User').includes(awaited)).toBe(isAwaited);
});

test("a resource does not wait for the rule of a nested stack's provider that has the same construct ID", () => {
  const stack = aStack();
  const vpc = new ec2.Vpc(stack, 'Vpc', { maxAzs: 1 });
  const database = new ec2.SecurityGroup(stack, 'Database', { vpc });
  for (const scope of [stack, new NestedStack(stack, 'Api')]) {
    const provider = aProvider(scope, { vpc });
    database.connections.allowFrom(provider, ec2.Port.POSTGRES);
    aUser(scope, 'User', provider);
  }

  const rules = listCreatedBefore(stack, 'User').filter((id) => id.startsWith('Databasefrom'));

  expect(rules).toEqual([expect.stringContaining('StackProvider')]);
});

test.each<[string, (stack: Stack, nested: Stack) => Partial<AwsCallProps>]>([
  [
    'shares its role',
    (stack) => ({ role: new iam.Role(stack, 'Role', { assumedBy: new iam.AccountRootPrincipal() }) }),
  ],
  [
    'has a VPC endpoint',
    (stack, nested) => {
      const vpc = new ec2.Vpc(stack, 'Vpc', { maxAzs: 1 });
      new ec2.InterfaceVpcEndpoint(nested, 'Endpoint', { vpc, service: ec2.InterfaceVpcEndpointAwsService.SQS });
      return { vpc };
    },
  ],
])("a nested stack that %s can read a parent's call only with the manual's addDependency", (_, createProps) => {
  const synthesize = (isDeclared: boolean): unknown => {
    const stack = aStack();
    const nested = new NestedStack(stack, 'Api');
    const props = { ...createProps(stack, nested), identity: [], resources: ['*'] };
    const list = (NextToken?: string) => ({ service: 'SQS', action: 'listQueues', parameters: { NextToken } });
    const outer = new AwsCall(stack, 'Outer', { ...props, onRead: list() });
    new AwsCall(nested, 'Inner', { ...props, onRead: list(outer.getResponseField('NextToken')) });
    if (isDeclared) nested.node.addDependency(outer);
    return getResources(stack);
  };

  expect(() => synthesize(false)).toThrow('dependency cycle');
  expect(() => synthesize(true)).not.toThrow();
});

function aPolicy(stack: Stack, roleName: string): iam.CfnPolicy {
  return new iam.CfnPolicy(stack, 'Access', { policyName: 'access', policyDocument: {}, roles: [roleName] });
}
