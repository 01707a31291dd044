/** A handler that sends no response, beside a queue whose event source mapping does not run locally. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App, CustomResource, NestedStack, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Queue } from 'aws-cdk-lib/aws-sqs';
import { skipAllBut } from '../../../check/support/run';
import { writeFiles } from '../../handler-file/write-files';
import { records, runCli } from '../../support/run-cli';

const FEW_RULES = Object.keys(skipAllBut('delete') ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

const SILENT = 'exports.handler = async () => {};';
const QUEUE_ARN = { 'Fn::GetAtt': ['Jobs', 'Arn'] };
const [QUEUE, TOPIC] = [{ Ref: 'Jobs' }, { Ref: 'Topic' }];
const TO_QUEUE = { Protocol: 'sqs', Endpoint: QUEUE_ARN };

const aWorker = (Type: string, Properties: object) => ({
  Worker: { Type: 'AWS::Serverless::Function', Properties: { Events: { Job: { Type, Properties } } } },
});
/** Its function and its condition would each keep the template from being checked. */
const MAPPING = {
  Mapping: {
    Type: 'AWS::Lambda::EventSourceMapping',
    Condition: 'NeedsParameter',
    Properties: { EventSourceArn: QUEUE_ARN, FunctionName: { 'Fn::ImportValue': 'worker' } },
  },
};

async function check(Target: unknown, more: object, InlineCode = SILENT) {
  const program = { InlineCode, Handler: 'index.handler', Runtime: 'nodejs22.x', Timeout: 30 };
  const Resources = {
    Jobs: { Type: 'AWS::SQS::Queue' },
    Topic: { Type: 'AWS::SNS::Topic' },
    Front: { Type: 'AWS::Serverless::Function', Properties: program },
    Job: {
      Type: 'Custom::Job',
      DependsOn: 'Jobs',
      Properties: { ServiceToken: { 'Fn::GetAtt': 'Front.Arn' }, Target },
    },
    ...more,
  };
  return runCli(['check', writeFiles({ 'template.json': JSON.stringify({ Resources }) }), ...FEW_RULES]);
}

test.concurrent.each<[string, object, object, string]>([
  ["a mapping's queue", QUEUE, MAPPING, 'Mapping'],
  ["the queue of SAM's event", QUEUE_ARN, aWorker('SQS', { Queue: QUEUE_ARN }), 'WorkerJob'],
  [
    'a topic that the queue subscribes to',
    TOPIC,
    { ...MAPPING, Feed: { Type: 'AWS::SNS::Subscription', Properties: { TopicArn: TOPIC, ...TO_QUEUE } } },
    'Mapping',
  ],
  [
    'a topic that lists the queue',
    TOPIC,
    { ...MAPPING, Topic: { Type: 'AWS::SNS::Topic', Properties: { Subscription: [TO_QUEUE] } } },
    'Mapping',
  ],
  [
    'a topic whose queue SAM creates',
    TOPIC,
    aWorker('SNS', { Topic: TOPIC, SqsSubscription: true }),
    'WorkerJobEventSourceMapping',
  ],
])(
  'a silent handler that gets %s has an obstacle',
  async (_, target, resources, mapping) => {
    const { code, stdout } = await check(target, resources);

    expect([code, stdout]).toEqual([2, expect.stringMatching(`NOT CHECKED: .* event source mapping ${mapping},`)]);
    expect(stdout).not.toContain('STUCK');
  },
  60_000,
);

const IGNORES_DELETE = `exports.handler = (event, context) => {
  if (event.RequestType !== 'Delete') require('cfn-response').send(event, context, 'SUCCESS', {}, 'a');
};`;

test.concurrent.each<[string, unknown, object, string]>([
  ['only depends on the queue', 'other', MAPPING, SILENT],
  ['gets a queue without a mapping', QUEUE, {}, SILENT],
  ['gets a topic that does not feed the queue', TOPIC, MAPPING, SILENT],
  ['responds to a Create itself', QUEUE, MAPPING, IGNORES_DELETE],
])(
  'a handler that %s keeps its verdict',
  async (_, target, resources, source) => {
    expect(await check(target, resources, source)).toMatchObject({ code: 1, stdout: expect.stringContaining('STUCK') });
  },
  60_000,
);

test("a queue in a function's variable counts, also in a nested stack and with --timeout, and --json has the result", async () => {
  const app = new App({ outdir: mkdtempSync(join(tmpdir(), 'app-')) });
  const stack = new Stack(app, 'Shop');
  const nested = new NestedStack(stack, 'Providers');
  const program = {
    code: lambda.Code.fromInline(SILENT),
    handler: 'index.handler',
    runtime: lambda.Runtime.NODEJS_22_X,
  };
  const queue = new Queue(nested, 'Jobs');
  const front = new lambda.Function(nested, 'Front', { ...program, environment: { QUEUE: queue.queueUrl } });
  new lambda.Function(nested, 'Worker', program).addEventSourceMapping('Jobs', { eventSourceArn: queue.queueArn });
  new CustomResource(stack, 'Job', { serviceToken: front.functionArn });

  const { stdout } = await runCli(['check', app.synth().directory, '--json', '--timeout=1', ...FEW_RULES]);

  expect(records(stdout).at(-1)).toMatchObject({
    verdict: 'unchecked',
    broken: [],
    obstacles: [{ problem: expect.stringContaining('event source mapping WorkerJobs') }],
  });
}, 60_000);
