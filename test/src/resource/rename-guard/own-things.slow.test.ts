/** The guard rejects a new resource that equals a removed one, if it has `neverShared` or is a task that runs once. */
import * as cdk from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { addSetting, addThing, aShop, type Declare, findGuard, isRejected, readClaims } from './support';
import * as kit from '../../../../src';
import { removeTemporaryFolders } from '../../support';

afterAll(removeTemporaryFolders);

const { aws_codebuild: codebuild, aws_ecs: ecs, aws_lambda: lambda, aws_stepfunctions: sfn } = cdk;

type Add = (scope: Construct, id: string, value: string) => unknown;

const aQueue = (scope: Construct, id = 'Queue'): string => new cdk.aws_sqs.Queue(scope, id).queueArn;

function aFunction(scope: Construct, id: string, code = 'exports.handler = async () => {};', environment = {}) {
  const props = { runtime: lambda.Runtime.NODEJS_22_X, handler: 'index.handler', environment };
  return new lambda.Function(scope, `${id}Function`, { ...props, code: lambda.Code.fromInline(code) });
}

const runOnce = (scope: Construct, id: string, job: kit.Job, props: kit.DeployTaskProps = {}) =>
  new kit.DeployTask(scope, id, { job, runs: kit.Runs.ONCE, ...props });

const addResource: Add = (scope, id, value) => addThing(scope, id, value, { namedBy: undefined, neverShared: true });
const addSeed: Add = (scope, id, tenant) =>
  runOnce(scope, id, kit.Job.lambdaFunction(aFunction(scope, id), { payload: { tenant } }));

const KINDS: Record<string, Add> = {
  'a resource with neverShared': addResource,
  'a call with neverShared': (scope, id, value) =>
    addSetting(scope, id, value, { overwrite: false, neverShared: true }),
  'a task that runs once': addSeed,
};

describe.each(Object.entries(KINDS))('%s', (_, add) => {
  const list =
    (values: Record<string, string>): Declare =>
    (stack) =>
      Object.entries(values).forEach(([id, value]) => add(stack, id, value));
  const below =
    (id: string, queueId?: string): Declare =>
    (stack) => {
      const parent = new Construct(stack, id);
      add(parent, 'Hook', aQueue(parent, queueId));
    };
  const inNestedStack: Declare = (stack) => {
    add(stack, 'Other', 'other');
    add(new cdk.NestedStack(stack, 'Data'), 'Hook', aQueue(stack));
  };

  test.each<[string, Declare, Declare]>([
    ['is renamed', list({ A: 'a' }), list({ B: 'a' })],
    ['gets a new parent, along with the queue that it refers to', below('Sales'), below('Orders')],
    ['moves into a nested stack', below('Sales'), inNestedStack],
  ])('is rejected if it %s', (_name, before, after) => {
    expect(isRejected(before, after)).toBe(true);
  });

  test.each<[string, Declare, Declare]>([
    ['is swapped for one that differs', list({ Release1: '1' }), list({ Release2: '2' })],
    ['is swapped for one that refers to another construct', below('Sales', 'Mail'), below('Orders', 'Bills')],
    ['is edited, and a new one gets its properties', list({ A: 'a' }), list({ A: 'b', B: 'a' })],
    ['is removed, and another gets its properties', list({ A: 'a', B: 'b' }), list({ B: 'a' })],
    ['exchanges its properties with another', list({ A: 'a', B: 'b' }), list({ A: 'b', B: 'a' })],
    ['gets an equal neighbour', list({ A: 'a' }), list({ A: 'a', B: 'a' })],
  ])('passes if it %s', (_name, before, after) => {
    expect(isRejected(before, after)).toBe(false);
  });
});

test.each<[string, Add, boolean]>([
  ['a resource', addResource, false],
  ['a task, whose job would still run again', addSeed, true],
])('under RETAIN, the rename of %s', (_, add, expected) => {
  const retained = (id: string) => (stack: cdk.Stack) => (cdk.RemovalPolicies.of(stack).retain(), add(stack, id, 'a'));

  expect(isRejected(retained('A'), retained('B'))).toBe(expected);
});

test('two resources of different types are not equal', () => {
  const add = (id: string) => (stack: cdk.Stack) =>
    addThing(stack, id, 'a', { resourceType: `Custom::${id}`, namedBy: undefined, neverShared: true });

  expect(isRejected(add('User'), add('Team'))).toBe(false);
});

const JOBS: Record<string, (scope: Construct, code: string) => kit.Job> = {
  'a function': (scope, code) => kit.Job.lambdaFunction(aFunction(scope, 'Seed', code, { QUEUE: aQueue(scope) })),
  'an imported function': (scope, name) => kit.Job.lambdaFunction(lambda.Function.fromFunctionName(scope, 'F', name)),
  'a state machine': (scope, code) => {
    const invoke = new cdk.aws_stepfunctions_tasks.LambdaInvoke(scope, 'Invoke', {
      lambdaFunction: aFunction(scope, 'Seed', code),
    });
    const definitionBody = sfn.DefinitionBody.fromChainable(invoke);
    return kit.Job.stateMachine(new sfn.StateMachine(scope, 'Machine', { definitionBody }));
  },
  'a build': (scope, code) => {
    const buildSpec = codebuild.BuildSpec.fromObject({ version: '0.2', phases: { build: { commands: [code] } } });
    return kit.Job.codeBuild(new codebuild.Project(scope, 'Project', { buildSpec }));
  },
  'a container': (scope, image) => {
    const taskDefinition = new ecs.FargateTaskDefinition(scope, 'Definition');
    taskDefinition.addContainer('Seed', { image: ecs.ContainerImage.fromRegistry(image) });
    return kit.Job.ecsTask({ taskDefinition, cluster: new ecs.Cluster(scope, 'Cluster') });
  },
};

test.each(Object.entries(JOBS))('the job of %s is recognized by its code, under any parent', (_, createJob) => {
  const seed = (id: string, code: string) => (stack: cdk.Stack) => {
    const parent = new Construct(stack, id);
    runOnce(parent, 'Seed', createJob(parent, code));
  };

  expect(isRejected(seed('Old', 'prices'), seed('New', 'prices'))).toBe(true);
  expect(isRejected(seed('Old', 'prices'), seed('New', 'users'))).toBe(false);
});

test('a task may get a new ID along with a new rerunOn, which runs it anyway', () => {
  const seed = (release: number) => (stack: cdk.Stack) =>
    runOnce(stack, `Seed${release}`, kit.Job.lambdaFunction(aFunction(stack, 'Seed')), { rerunOn: [release] });

  expect(isRejected(seed(1), seed(2))).toBe(false);
});

test('a task that runs on every change is not listed', () => {
  const job = (stack: cdk.Stack) => kit.Job.lambdaFunction(aFunction(stack, 'Migrate'));

  expect(findGuard(aShop((stack) => new kit.DeployTask(stack, 'Task', { job: job(stack) })))).toBeUndefined();
});

test('the digests are frozen, because an Update compares those of two versions', () => {
  const claims = readClaims((stack) => {
    const queue = aQueue(stack);
    Object.values(KINDS).forEach((add, index) => add(stack, `Thing${index}`, queue));
  });

  expect(Object.values(claims)).toMatchInlineSnapshot(`
[
  {
    "kinds": [
      "=7ca5e534",
    ],
  },
  {
    "kinds": [
      "=9139bee3",
    ],
  },
  {
    "kinds": [
      "=8427374f",
    ],
  },
]
`);
});
