/** `keepLogicalIds` leaves the template as it was. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import * as cdk from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { aThing, getHandler, synth } from './support';
import * as kit from '../../../../src';
import { RELAY_ALIAS_PREFIX } from '../../../../src/wire';
import { aFunction } from '../../deploy-task/support';
import { aFolder, anApp, removeTemporaryFolders } from '../../support';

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
}

function readTemplates(declare: (stack: cdk.Stack) => unknown): unknown[] {
  const app = anApp();
  declare(new cdk.Stack(app, 'Shop'));

  const { directory } = app.synth();
  const names = fs.readdirSync(directory).filter((name) => name.endsWith('.template.json'));
  return names
    .sort()
    .map((name): unknown => JSON.parse(fs.readFileSync(path.join(directory, name), 'utf8'), normalize));
}

/** The CDK sorts dependencies by their paths. The name of a relay's alias is no `ServiceToken`, so it may change. */
function normalize(key: string, value: unknown): unknown {
  if (key === 'DependsOn' && Array.isArray(value)) return value.map(String).sort();
  return typeof value === 'string' && value.startsWith(RELAY_ALIAS_PREFIX) ? RELAY_ALIAS_PREFIX : value;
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
