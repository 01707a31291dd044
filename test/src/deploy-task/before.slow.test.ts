/** `before` holds, or synthesis reports that it does not. `getResources` fails for a cycle. */
import { CfnCondition, CustomResource, Fn, NestedStack, Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as patterns from 'aws-cdk-lib/aws-ecs-patterns';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { LogGroup } from 'aws-cdk-lib/aws-logs';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { LambdaDestination } from 'aws-cdk-lib/aws-s3-notifications';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { LambdaInvoke } from 'aws-cdk-lib/aws-stepfunctions-tasks';
import { Provider } from 'aws-cdk-lib/custom-resources';
import { Construct, IConstruct } from 'constructs';
import { aFunction, listWarnings, theTask } from './support';
import { DeployTask, Job, RelayProvider, ResourceProvider } from '../../../src';
import { aHandler, aStack, getResources, listCreatedBefore, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const SERVICE = 'AWS::ECS::Service';
const FUNCTION = 'AWS::Lambda::Function';

/** An app whose constructs have IDs that begin with `App`. */
interface Scene {
  readonly listed: IConstruct;
  /** The type and the ARN of the resource whose order matters. */
  readonly type: string;
  readonly arn: string;
  readonly job: Job;
  readonly jobRole?: iam.IRole;
}

function aDeployer(stack: Stack, arn: string, passed?: iam.IRole): iam.Role {
  const deployer = new iam.Role(stack, 'Deployer', { assumedBy: new iam.AccountRootPrincipal() });
  const actions = ['ecs:UpdateService', 'lambda:UpdateFunctionCode'];
  deployer.addToPrincipalPolicy(new iam.PolicyStatement({ actions, resources: [arn] }));
  passed?.grantPassRole(deployer);
  return deployer;
}

function aFunctionJob(stack: Stack): Pick<Scene, 'job' | 'jobRole'> {
  const fn = aFunction(stack);
  return { job: Job.lambdaFunction(fn), jobRole: fn.role };
}

function aPatternScene(
  listed: patterns.ApplicationLoadBalancedFargateService | patterns.QueueProcessingFargateService,
) {
  const { cluster, taskDefinition, service } = listed;
  const job = Job.ecsTask({ cluster, taskDefinition, command: ['migrate'] });
  return { listed, type: SERVICE, arn: service.serviceArn, job, jobRole: taskDefinition.taskRole };
}

function aWebScene(scope: Construct): Scene {
  const taskImageOptions = { image: ecs.ContainerImage.fromRegistry('shop:1') };
  return aPatternScene(new patterns.ApplicationLoadBalancedFargateService(scope, 'App', { taskImageOptions }));
}

/** A user's own construct, which has no default child. */
function aBackend(scope: Construct) {
  const backend = new Construct(scope, 'App');
  new s3.Bucket(backend, 'Files');
  return { backend, worker: aFunction(backend, 'Worker') };
}

const SCENES: Record<string, (stack: Stack) => Scene> = {
  'a load-balanced service': aWebScene,
  'a queue-processing service': (stack) => {
    const image = ecs.ContainerImage.fromRegistry('shop:1');
    return aPatternScene(new patterns.QueueProcessingFargateService(stack, 'App', { image }));
  },
  'a function with an alias': (stack) => {
    const listed = aFunction(stack, 'App');
    return { listed, type: 'AWS::Lambda::Alias', arn: listed.addAlias('live').functionArn, ...aFunctionJob(stack) };
  },
  'a notified function': (stack) => {
    const listed = aFunction(stack, 'App');
    new s3.Bucket(stack, 'Uploads').addObjectCreatedNotification(new LambdaDestination(listed));
    return { listed, type: FUNCTION, arn: listed.functionArn, ...aFunctionJob(stack) };
  },
  "a user's own construct": (stack) => {
    const { backend, worker } = aBackend(stack);
    return { listed: backend, type: FUNCTION, arn: worker.functionArn, ...aFunctionJob(stack) };
  },
};

describe.each(Object.entries(SCENES))('%s', (_, define) => {
  test.each([
    ['before', 'without'],
    ['before', 'with'],
    ['after', 'without'],
    ['after', 'with'],
  ])('keeps its place in %s, %s a deployment role', (prop, deployer) => {
    const stack = aStack();
    const { listed, type, arn, job, jobRole } = define(stack);
    const task = new DeployTask(stack, 'Task', { job, [prop]: [listed] });
    if (deployer === 'with') aDeployer(stack, arn, jobRole);

    const [[taskId], [partId]] = [theTask(stack), theOne(stack, type, /^App/)];
    const [first, second] = prop === 'before' ? [taskId, partId] : [partId, taskId];
    expect(listCreatedBefore(stack, second)).toContain(first);
    expect(listWarnings(task)).toEqual([]);
  });
});

describe('a policy that depends on a function in before', () => {
  test('still precedes the job if it lets the state machine invoke that function', () => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    new DeployTask(stack, 'Task', { job: Job.lambdaFunction(worker), before: [backend] });
    aDeployer(stack, worker.functionArn, worker.role);

    const [policyId] = theOne(stack, 'AWS::IAM::Policy', /^TaskInvokerPolicy/);
    expect(listCreatedBefore(stack, theTask(stack)[0])).toContain(policyId);
  });

  test.each<[string, (stack: Stack, role: iam.IRole, statement: iam.PolicyStatement) => unknown]>([
    ['a Policy', (stack, role, one) => new iam.Policy(stack, 'Own', { roles: [role], statements: [one] })],
    [
      'a ManagedPolicy',
      (stack, role, one) => new iam.ManagedPolicy(stack, 'Own', { roles: [role], statements: [one] }),
    ],
    [
      'a CfnRolePolicy',
      (stack, { roleName }, one) => {
        const policyDocument = new iam.PolicyDocument({ statements: [one] });
        return new iam.CfnRolePolicy(stack, 'Own', { roleName, policyName: 'own', policyDocument });
      },
    ],
  ])("still precedes the job if it is %s of the job's role", (_, attach) => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const role = iam.Role.fromRoleName(stack, 'Role', 'jobs');
    attach(
      stack,
      role,
      new iam.PolicyStatement({ actions: ['lambda:InvokeFunction'], resources: [worker.functionArn] }),
    );
    new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack, 'Fn', { role })), before: [backend] });

    expect(listCreatedBefore(stack, theTask(stack)[0])).toContainEqual(expect.stringMatching(/^Own/));
  });

  test('does not keep a separate role in after, which the job assumes, from preceding it', () => {
    const stack = aStack();
    const listed = aFunction(stack, 'App');
    const { job, jobRole } = aFunctionJob(stack);
    aDeployer(stack, listed.functionArn, jobRole);
    const assumed = new iam.Role(stack, 'Assumed', { assumedBy: new iam.AccountRootPrincipal() });
    new s3.Bucket(stack, 'Files').grantWrite(assumed);
    new DeployTask(stack, 'Task', { job, after: [assumed], before: [listed] });

    const [taskId] = theTask(stack);
    expect(listCreatedBefore(stack, taskId)).toContainEqual(expect.stringMatching(/^AssumedDefaultPolicy/));
    expect(listCreatedBefore(stack, theOne(stack, FUNCTION, /^App/)[0])).toContain(taskId);
  });

  test('does not precede an earlier task either', () => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const { job, jobRole } = aFunctionJob(stack);
    const after = [new DeployTask(stack, 'First', { job })];
    new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack, 'Seed')), after, before: [backend] });
    aDeployer(stack, worker.functionArn, jobRole);

    expect(listCreatedBefore(stack, theOne(stack, FUNCTION, /^App/)[0])).toContain(theTask(stack)[0]);
  });
});

describe('a function inside before that precedes the job', () => {
  function anInvokingJob(stack: Stack, worker: lambda.IFunction): Job {
    const fn = aFunction(stack);
    worker.grantInvoke(fn);
    return Job.lambdaFunction(fn);
  }

  test('causes a warning with the path to it', () => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const task = new DeployTask(stack, 'Task', { job: anInvokingJob(stack, worker), before: [backend] });

    expect(listWarnings(task)).toEqual([
      'before contains Stack/App/Worker, but the job depends on it, so it is deployed first: Stack/Task -> ' +
        'Stack/Fn/ServiceRole/DefaultPolicy -> Stack/App/Worker. Remove one of these dependencies, such as a grant or ' +
        'a reference. If the job needs its new version, list Stack/App/Worker in after. ' +
        '[ack: cdk-custom-resource-kit:partRunsBeforeJob]',
    ]);
  });

  test.each([
    ['waits for the job once the grant is removed', false],
    ['causes no warning once after lists it', true],
  ])('%s', (_, isNeeded) => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const props = isNeeded ? { job: anInvokingJob(stack, worker), after: [worker] } : { job: aFunctionJob(stack).job };
    const task = new DeployTask(stack, 'Task', { ...props, before: [backend] });

    const [taskId] = theTask(stack);
    expect(listWarnings(task)).toEqual([]);
    expect(listCreatedBefore(stack, theOne(stack, FUNCTION, /^App/)[0]).includes(taskId)).toBe(!isNeeded);
    expect(listCreatedBefore(stack, theOne(stack, 'AWS::S3::Bucket')[0])).toContain(taskId);
  });

  test('causes a warning if a bucket in after notifies it', () => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const bucket = new s3.Bucket(stack, 'Uploads');
    bucket.addObjectCreatedNotification(new LambdaDestination(worker));
    const task = new DeployTask(stack, 'Task', { job: aFunctionJob(stack).job, after: [bucket], before: [backend] });

    expect(listWarnings(task)).toEqual([expect.stringMatching(/Uploads\/Notifications -> Stack\/App\/Worker\./)]);
  });

  test("causes a warning if a provider's handler only refers to it", () => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const onEventHandler = aFunction(stack, 'OnEvent', { environment: { WORKER: worker.functionArn } });
    const { serviceToken } = new Provider(stack, 'Provider', { onEventHandler });
    const after = [new CustomResource(stack, 'Thing', { serviceToken })];
    const task = new DeployTask(stack, 'Task', { job: aFunctionJob(stack).job, after, before: [backend] });

    expect(listWarnings(task)).toEqual([expect.stringContaining('before contains Stack/App/Worker,')]);
  });

  test('causes a warning, and no error, if a deployment role names it and only the task has a condition', () => {
    const stack = aStack();
    const condition = new CfnCondition(stack, 'Enabled', { expression: Fn.conditionEquals(stack.region, 'eu-west-1') });
    const backend = new Construct(stack, 'App');
    new s3.CfnBucket(backend, 'Files').cfnOptions.condition = condition;
    const role = iam.Role.fromRoleName(stack, 'Role', 'worker');
    const worker = aFunction(backend, 'Worker', { role, logGroup: LogGroup.fromLogGroupName(stack, 'Log', 'worker') });
    const { job, jobRole } = aFunctionJob(stack);
    const task = new DeployTask(stack, 'Task', { job, condition, before: [backend] });
    aDeployer(stack, worker.functionArn, jobRole);

    expect(listWarnings(task)).toEqual([expect.stringContaining('Stack/Deployer/DefaultPolicy -> Stack/App/Worker')]);
  });

  test.each<[string, (stack: Stack, worker: lambda.Function) => Job]>([
    ['it', (_, worker) => Job.lambdaFunction(worker)],
    ['its alias', (_, worker) => Job.lambdaFunction(worker.addAlias('live'))],
    [
      'a state machine that invokes its alias',
      (stack, worker) => {
        const step = new LambdaInvoke(stack, 'Invoke', { lambdaFunction: worker.addAlias('live') });
        const definitionBody = sfn.DefinitionBody.fromChainable(step);
        return Job.stateMachine(new sfn.StateMachine(stack, 'Machine', { definitionBody }));
      },
    ],
  ])('causes no warning if the job runs %s', (_, define) => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);

    expect(listWarnings(new DeployTask(stack, 'Task', { job: define(stack, worker), before: [backend] }))).toEqual([]);
  });

  test('causes no warning if after lists its alias', () => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const after = [worker.addAlias('live')];
    const task = new DeployTask(stack, 'Task', { job: aFunctionJob(stack).job, after, before: [backend] });

    expect(listWarnings(task)).toEqual([]);
  });

  test('causes a warning if the function behind an alias in after depends on it', () => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const api = aFunction(stack, 'Api');
    api.node.addDependency(worker);
    const after = [api.addAlias('live')];
    const task = new DeployTask(stack, 'Task', { job: aFunctionJob(stack).job, after, before: [backend] });

    expect(listWarnings(task)).toEqual([expect.stringContaining('before contains Stack/App/Worker,')]);
  });

  test('causes no warning if an earlier task runs it', () => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const after = [new DeployTask(stack, 'First', { job: Job.lambdaFunction(worker) })];
    const task = new DeployTask(stack, 'Task', { job: aFunctionJob(stack).job, after, before: [backend] });

    expect(listWarnings(task)).toEqual([]);
  });

  test("causes no warning if it drains the instances of the job's cluster", () => {
    const stack = aStack();
    const { backend } = aBackend(stack);
    const cluster = new ecs.Cluster(backend, 'Cluster');
    cluster.addCapacity('Instances', { instanceType: new ec2.InstanceType('t3.small') });
    const taskDefinition = new ecs.Ec2TaskDefinition(backend, 'Definition');
    taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry('shop:1'), memoryLimitMiB: 256 });
    const task = new DeployTask(stack, 'Task', { job: Job.ecsTask({ cluster, taskDefinition }), before: [backend] });

    expect(listCreatedBefore(stack, theTask(stack)[0])).toContain(theOne(stack, FUNCTION, /Drain/)[0]);
    expect(listWarnings(task)).toEqual([]);
  });

  test.each<[string, (scope: Construct, fn: lambda.Function) => { serviceToken: string }]>([
    ['directly', (_, fn) => ({ serviceToken: fn.functionArn })],
    [
      "through aws-cdk-lib's Provider",
      (scope, onEventHandler) =>
        new Provider(scope, 'Provider', { onEventHandler, isCompleteHandler: aFunction(scope, 'IsComplete') }),
    ],
    ['through a RelayProvider', (scope, handler) => new RelayProvider(scope, 'Provider', { handler })],
    ['in a ResourceProvider', (scope) => new ResourceProvider(scope, 'Provider', { handler: aHandler() })],
  ])('causes no warning if it serves a custom resource %s', (_, define) => {
    const stack = aStack();
    const { backend, worker } = aBackend(stack);
    const after = [new CustomResource(backend, 'Thing', { serviceToken: define(backend, worker).serviceToken })];
    const task = new DeployTask(stack, 'Task', { job: aFunctionJob(stack).job, after, before: [backend] });

    expect(listWarnings(task)).toEqual([]);
  });
});

test('a service that the job refers to causes a warning', () => {
  const stack = aStack();
  const { backend } = aBackend(stack);
  const { arn, job, jobRole } = aWebScene(backend);
  const policy = new iam.Policy(stack, 'Own', {
    statements: [new iam.PolicyStatement({ actions: ['ecs:DescribeServices'], resources: [arn] })],
  });
  jobRole?.attachInlinePolicy(policy);
  const task = new DeployTask(stack, 'Task', { job, before: [backend] });

  expect(listWarnings(task)).toEqual([expect.stringContaining('Stack/Own -> Stack/App/App/Service')]);
});

test("a deployment role in the task's nested stack causes no cycle with a function in the parent", () => {
  const stack = aStack();
  const { backend, worker } = aBackend(stack);
  const nested = new NestedStack(stack, 'Nested');
  const { job, jobRole } = aFunctionJob(nested);
  const task = new DeployTask(nested, 'Task', { job, before: [backend] });
  aDeployer(nested, worker.functionArn, jobRole);

  expect(() => getResources(stack)).not.toThrow();
  expect(listWarnings(task)).toEqual([expect.stringContaining('before contains Stack/App/Worker,')]);
});
