/** `keepLogicalIds` leaves the template as it was. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import * as cdk from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { aThing, getHandler, synth, type Synthesized } from './support';
import * as kit from '../../../../src';
import { findCfnResource } from '../../../../src/resource/typed-custom-resource';
import { RELAY_ALIAS_PREFIX } from '../../../../src/wire';
import { aFunction } from '../../deploy-task/support';
import { aFolder, aHandler, anApp, removeTemporaryFolders } from '../../support';

afterAll(removeTemporaryFolders);

const SITE = aFolder({ 'index.html': 'hi' });

const listIds = (declare: (stack: cdk.Stack) => unknown): string[] => Object.keys(synth(declare).resources).sort();
const aQueue = (scope: Construct, id = 'Queue') => new cdk.aws_sqs.Queue(scope, id);

function keep<Scope extends Construct>(scope: Scope, oldPath: string): Scope {
  kit.Things.of(scope).keepLogicalIds(oldPath);
  return scope;
}

function declareEverything(scope: Construct): void {
  const totalTimeout = cdk.Duration.hours(1);
  const provider = new kit.ResourceProvider(scope, 'Provider', { handler: getHandler('marked.js'), totalTimeout });
  const orders = aThing(scope, 'Orders', 'marked.js', { provider });
  aThing(scope, 'Limits', 'unmarked.py');
  aThing(new cdk.NestedStack(scope, 'Nested'), 'Inner');
  // The policy's ID is a hash of the ID of a resource that comes later.
  aQueue(scope).grantSendMessages(orders);

  const relay = new kit.RelayProvider(scope, 'Relay', { handler: aFunction(scope, 'Relayed') });
  aThing(scope, 'Old', 'marked.js', { provider: relay });

  const onUpdate = { service: 'SSM', action: 'getParameter', parameters: { Name: 'a' } };
  const value = new kit.AwsCall(scope, 'Call', { onUpdate, resources: ['*'] }).getResponseField('Parameter.Version');
  new cdk.CfnOutput(scope, 'Version', { value });
  new kit.DeployTask(scope, 'Task', { job: kit.Job.lambdaFunction(aFunction(scope, 'Job')) });

  const bucket = new cdk.aws_s3.Bucket(scope, 'Bucket', { removalPolicy: cdk.RemovalPolicy.DESTROY });
  new kit.BucketEmptier(scope, 'Emptier', { bucket });
  new kit.BucketFolder(scope, 'Site', { bucket, path: SITE });
  const files = new cdk.aws_s3.Bucket(scope, 'Files');
  new kit.BucketObject(scope, 'Banner', { bucket: files, key: 'banner', source: kit.ObjectSource.string('sale') });
}

/** The parts whose names have a hash of their path. */
function declareNamedParts(scope: Construct): void {
  const role = cdk.aws_iam.Role.fromRoleName(scope, 'Role', 'shared');
  const handler = aFunction(scope, 'Relayed', { role });
  const relay = new kit.RelayProvider(scope, 'Relay', { handler, withoutFront: true });
  aThing(scope, 'Old', 'marked.js', { provider: relay });

  const transport = kit.ProviderTransport.snsTopic();
  const provider = new kit.ResourceProvider(scope, 'Provider', { handler: getHandler('marked.js'), transport });
  const condition = new cdk.CfnCondition(scope, 'IsOn', { expression: cdk.Fn.conditionEquals(cdk.Aws.REGION, 'a') });
  const orders = aThing(scope, 'Orders', 'marked.js', { provider });
  findCfnResource(orders).cfnOptions.condition = condition;
  aQueue(scope).grantSendMessages(orders);
}

function declareJobs(scope: Construct): void {
  const definitionBody = cdk.aws_stepfunctions.DefinitionBody.fromChainable(
    new cdk.aws_stepfunctions_tasks.LambdaInvoke(scope, 'Step', { lambdaFunction: aFunction(scope) }),
  );
  const machine = new cdk.aws_stepfunctions.StateMachine(scope, 'Machine', { definitionBody });
  new kit.DeployTask(scope, 'Execution', { job: kit.Job.stateMachine(machine) });

  const buildSpec = cdk.aws_codebuild.BuildSpec.fromObject({ version: '0.2' });
  const project = new cdk.aws_codebuild.Project(scope, 'Project', { buildSpec });
  new kit.DeployTask(scope, 'Build', { job: kit.Job.codeBuild(project) });
  new kit.DeployTask(scope, 'Seed', { job: kit.Job.fromHandler(aHandler()), runs: kit.Runs.ONCE });
}

function readTemplates(declare: (stack: cdk.Stack) => unknown): unknown[] {
  const app = anApp();
  declare(new cdk.Stack(app, 'Shop'));

  const { directory, stacks } = app.synth();
  expect(JSON.stringify(stacks.map(({ messages }) => messages))).not.toContain('notKept');
  const names = fs.readdirSync(directory).filter((name) => name.endsWith('.template.json'));
  return names
    .sort()
    .map((name): unknown => JSON.parse(fs.readFileSync(path.join(directory, name), 'utf8'), normalize));
}

/** The CDK sorts dependencies by their paths. */
function normalize(key: string, value: unknown): unknown {
  return key === 'DependsOn' && Array.isArray(value) ? value.map(String).sort() : value;
}

test.each<[string, (stack: cdk.Stack) => void]>([
  ['before', (stack) => declareEverything(keep(new Construct(stack, 'Broker'), ''))],
  [
    'after',
    (stack) => {
      const parent = new Construct(stack, 'Broker');
      declareEverything(parent);
      keep(parent, '');
    },
  ],
])("a new parent around each of the library's constructs changes no template, with the call %s them", (_, wrap) => {
  expect(readTemplates(wrap)).toEqual(readTemplates(declareEverything));
});

test.each<[string, (scope: Construct) => void]>([
  ["a relay's alias, a shared role's policy and a grant with a condition", declareNamedParts],
  ['the versions of jobs', declareJobs],
])('a rename keeps %s', (_, declare) => {
  const renamed = readTemplates((stack) => {
    const parent = new Construct(stack, 'New');
    declare(parent);
    keep(parent, 'Old');
  });

  expect(renamed).toEqual(readTemplates((stack) => declare(new Construct(stack, 'Old'))));
});

test("with precreated roles, a rename keeps the log group of a job's state machine", () => {
  const declareIn = (id: string) => (stack: cdk.Stack) => {
    stack.node.setContext('cdk-custom-resource-kit:logAndTraceStateMachines', true);
    cdk.aws_iam.Role.customizeRoles(stack);
    const parent = keep(new Construct(stack, id), 'Old');
    new kit.DeployTask(parent, 'Task', { job: kit.Job.lambdaFunction(aFunction(parent)) });
  };

  expect(readTemplates(declareIn('New'))).toEqual(readTemplates(declareIn('Old')));
});

test("a relay's alias is named after its own path without the call, and aliasName keeps that name with the call", () => {
  const addRelay = (stack: cdk.Stack, aliasName?: string) =>
    new kit.RelayProvider(stack, 'Relay', { handler: aFunction(stack), withoutFront: true, aliasName });
  const listNames = ({ resources }: Synthesized): unknown[] =>
    Object.values(resources).flatMap(({ Properties }) => Properties?.Name ?? []);
  const deployed = RELAY_ALIAS_PREFIX + new Construct(new cdk.Stack(anApp(), 'Shop'), 'Relay').node.addr.slice(-16);

  const pinned = synth((stack) => keep(addRelay(stack, deployed), 'Old'));

  expect(listNames(synth((stack) => addRelay(stack)))).toEqual([deployed]);
  expect([listNames(pinned), pinned.errors]).toEqual([[deployed], []]);
});

test("another account can refer to a relay's alias", () => {
  const inAccount = (app: cdk.App, account: string) =>
    new cdk.Stack(app, `In${account}`, { env: { account, region: 'eu-west-1' } });
  const declare = (_: cdk.Stack, app: cdk.App): unknown => {
    const own = inAccount(app, '111122223333');
    const handler = aFunction(own, 'Fn', { functionName: 'things' });
    const { serviceToken } = new kit.RelayProvider(own, 'Relay', { handler, withoutFront: true });
    return new cdk.CustomResource(inAccount(app, '444455556666'), 'Thing', { serviceToken });
  };

  expect(synth(declare).errors).toEqual([]);
});

test.each<[string, (stack: cdk.Stack) => unknown]>([
  ['is renamed', (stack) => keep(aQueue(new Construct(stack, 'Users'), 'Robert'), 'Users/Bob')],
  ['has a renamed parent', (stack) => aQueue(keep(new Construct(stack, 'People'), 'Users'), 'Bob')],
  ['has lost its parent', (stack) => keep(aQueue(stack, 'Bob'), '/Users/Bob/')],
  ['is renamed, and then wrapped', (stack) => keep(aQueue(keep(new Construct(stack, 'New'), ''), 'B'), 'Users/Bob')],
])('a construct that %s keeps its logical ID', (_, declare) => {
  expect(listIds(declare)).toEqual(listIds((stack) => aQueue(new Construct(stack, 'Users'), 'Bob')));
});

test('a renamed nested stack keeps its logical ID', () => {
  const renamed = listIds((stack) => aQueue(keep(new cdk.NestedStack(stack, 'Storage'), 'Data')));

  expect(renamed).toEqual(listIds((stack) => aQueue(new cdk.NestedStack(stack, 'Data'))));
});

test('an overridden logical ID stays, and so does that of a construct beside the scope', () => {
  const ids = listIds((stack) => {
    const parent = keep(new Construct(stack, 'New'), 'Old');
    new cdk.aws_sqs.CfnQueue(parent, 'Queue').overrideLogicalId('Pinned');
    new cdk.aws_sqs.CfnQueue(stack, 'Beside');
  });

  expect(ids).toEqual(['Beside', 'Pinned']);
});

test("a path that begins with the stack's ID is rejected, and the advice for a construct with that ID works", () => {
  const original = listIds((stack) => aQueue(stack, 'Shop'));

  expect(() => listIds((stack) => keep(aQueue(stack), 'Shop/Bob'))).toThrow(
    'Shop/Queue: The old path must be relative to the stack, but it is "Shop/Bob". Remove "Shop" from it. If a ' +
      'construct had the ID Shop, begin the path with "./".',
  );
  expect(listIds((stack) => keep(aQueue(stack), './Shop'))).toEqual(original);
});

test.each<[string, (stack: cdk.Stack) => unknown, string]>([
  ['on a top-level stack', (stack) => keep(stack, 'Store'), 'For a renamed stack, call movedFrom'],
  ['twice', (stack) => keep(keep(aQueue(stack), 'A'), 'B'), 'is called twice'],
  ['without a path', (stack) => keep(aQueue(stack), undefined as never), 'must be a string, but it is undefined'],
])('a call %s is rejected', (_, declare, words) => {
  expect(() => synth(declare)).toThrow(words);
});

test("a stack whose scheme is another language's is rejected", () => {
  const declare = (stack: cdk.Stack): unknown =>
    keep(aQueue(Object.defineProperty(stack, 'allocateLogicalId', { value: () => 'Own', writable: false })), 'Old');

  expect(() => synth(declare)).toThrow('overrideLogicalId');
});

test('a stack with a scheme of its own is rejected, because the old IDs are unknown', () => {
  class PlainStack extends cdk.Stack {
    protected override allocateLogicalId(element: cdk.CfnElement): string {
      return super.allocateLogicalId(element).slice(0, -8);
    }
  }

  expect(() => synth((_, app) => keep(aQueue(new PlainStack(app, 'Plain')), 'Old'))).toThrow('overrideLogicalId');
});
