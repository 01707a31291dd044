/** jsii passes the result of Go's `json.Marshal` as a list of numbers. */
import { Stack } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as s3 from 'aws-cdk-lib/aws-s3';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { AwsCall, BucketObject, DeployTask, Job, ObjectSource, TypedCustomResource } from '../../../src';
import { aFunction } from '../deploy-task/support';
import { aHandler, aProvider, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const VALUE = { tenant: 'blé' };
const BYTES = [...Buffer.from(JSON.stringify(VALUE))];

type Define = (stack: Stack, value: unknown) => unknown;

const invoke: Define = (stack, Payload) =>
  new AwsCall(stack, 'Call', {
    identity: [],
    onUpdate: { service: 'Lambda', action: 'Invoke', parameters: { FunctionName: 'a', Payload } },
    resources: ['*'],
  });
const declare: Define = (stack, policy) =>
  new TypedCustomResource(stack, 'User', {
    provider: aProvider(stack),
    resourceType: 'Custom::User',
    properties: { policy },
  });
const aStateMachine = (stack: Stack) =>
  new sfn.StateMachine(stack, 'Steps', {
    definitionBody: sfn.DefinitionBody.fromChainable(new sfn.Pass(stack, 'Pass')),
  });
const run = (stack: Stack, job: Job) => new DeployTask(stack, 'Task', { job });

function listWarnings(define: Define, value: unknown): unknown[] {
  const stack = aStack();
  define(stack, value);
  return Annotations.fromStack(stack)
    .findWarning('*', Match.stringLikeRegexp('encodedInput'))
    .map(({ entry }) => entry.data);
}

test("a call's parameter gets a warning until it is a string", () => {
  expect(listWarnings(invoke, BYTES)).toEqual([
    'onUpdate.parameters.Payload has the bytes of JSON, which are sent as a list of numbers, such as [123,34,…]. ' +
      'In Go, pass string(bytes) instead of the result of json.Marshal. [ack: cdk-custom-resource-kit:encodedInput]',
  ]);
  expect(listWarnings(invoke, JSON.stringify(VALUE))).toEqual([]);
});

test("a resource's property gets a warning until it is a string", () => {
  expect(listWarnings(declare, BYTES)).toEqual([expect.stringMatching(/^properties\.policy has .* string\(bytes\)/)]);
  expect(listWarnings(declare, JSON.stringify(VALUE))).toEqual([]);
});

test('the resource inside a ready-made construct does not repeat its warning', () => {
  const write: Define = (stack, policy) => {
    const bucket = new s3.Bucket(stack, 'B');
    const source = ObjectSource.json({ policy, bucket: bucket.bucketName });
    return new BucketObject(stack, 'Object', { bucket, key: 'a', source });
  };

  expect(listWarnings(write, BYTES)).toEqual([expect.stringContaining('source.policy has the bytes')]);
});

test.each<[string, Define]>([
  ['job.payload', (stack, payload) => run(stack, Job.lambdaFunction(aFunction(stack), { payload }))],
  ['job.payload.steps[0]', (stack, step) => run(stack, Job.fromHandler(aHandler(), { payload: { steps: [step] } }))],
  ['job.input', (stack, input) => run(stack, Job.stateMachine(aStateMachine(stack), { input }))],
  [
    'source',
    (stack, value) =>
      new BucketObject(stack, 'Object', {
        bucket: new s3.Bucket(stack, 'B'),
        key: 'a',
        source: ObjectSource.json(value),
      }),
  ],
])('%s gets a warning until it is a map', (path, define) => {
  expect(listWarnings(define, BYTES)).toEqual([expect.stringContaining(`${path} has the bytes`)]);
  expect(listWarnings(define, VALUE)).toEqual([]);
});

test.each([[[]], [[49, 50]], [[22, 80, 123]], [[123, 34]], [[123 + 256, 125]], [['123', '125']]])(
  'the list %j gets none',
  (list) => {
    expect(listWarnings(invoke, list)).toEqual([]);
    expect(listWarnings(declare, list)).toEqual([]);
  },
);
