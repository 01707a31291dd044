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

test.concurrent.each<[string, object, object]>([
  ['a mapping', QUEUE, MAPPING],
  ["SAM's event for a queue", QUEUE_ARN, aWorker('SQS', { Queue: QUEUE_ARN })],
  ['a topic whose queue SAM creates', TOPIC, aWorker('SNS', { Topic: TOPIC, SqsSubscription: true })],
])(
  'a silent handler beside %s has an obstacle',
  async (_, target, resources) => {
    const { code, stdout } = await check(target, resources);

    expect([code, stdout]).toEqual([2, expect.stringMatching(/NOT CHECKED: .* event source mapping.*\n.*Create/)]);
    expect(stdout).not.toContain('STUCK');
  },
  60_000,
);

const IGNORES_DELETE = `exports.handler = (event, context) => {
  if (event.RequestType !== 'Delete') require('cfn-response').send(event, context, 'SUCCESS', {}, 'a');
};`;

test.concurrent.each<[string, unknown, object, string]>([
  ['would not load in Lambda either', QUEUE, MAPPING, "require('absent');"],
  ['gets a queue without a mapping', QUEUE, {}, SILENT],
  ['gets a topic without a queue', TOPIC, aWorker('SNS', { Topic: TOPIC, SqsSubscription: false }), SILENT],
  ['responds to a Create itself', QUEUE, MAPPING, IGNORES_DELETE],
])(
  'a handler that %s keeps its verdict',
  async (_, target, resources, source) => {
    expect(await check(target, resources, source)).toMatchObject({ code: 1, stdout: expect.stringContaining('STUCK') });
  },
  60_000,
);

test("an app's mapping counts, also in a nested stack and with --timeout, and --json has the result", async () => {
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
    obstacles: [{ problem: expect.stringContaining('event source mapping') }],
  });
}, 60_000);
