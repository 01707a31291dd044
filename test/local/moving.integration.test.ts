/**
 * Migrates deployed resources to this package as docs/operate/moving-from-aws-cdk-lib.md describes. Their things must survive, whether the
 * migration succeeds or is rolled back.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CustomResource, CustomResourceProvider, CustomResourceProviderRuntime, Duration, Stack } from 'aws-cdk-lib';
import { Code, Function, Runtime } from 'aws-cdk-lib/aws-lambda';
import { Topic } from 'aws-cdk-lib/aws-sns';
import { LambdaSubscription } from 'aws-cdk-lib/aws-sns-subscriptions';
import { AwsCustomResource, AwsCustomResourcePolicy, Provider } from 'aws-cdk-lib/custom-resources';
import { Construct } from 'constructs';
import { findProviderLogicalIds, move, synthesize } from './support/move';
import { ProviderHandler, ProviderTransport, ResourceProvider, TypedCustomResource } from '../../src';

jest.setTimeout(60_000);

const folder = mkdtempSync(join(tmpdir(), 'moving-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The file in which the old and new functions record their calls. */
const environment = { FILE: join(folder, 'calls') };

const NOTE =
  'const note = ({ LogicalResourceId, RequestType }) => require("fs").appendFileSync(process.env.FILE, `${LogicalResourceId}: old ${RequestType}\\n`);';
const RETURNS = `${NOTE} exports.handler = async (event) => { note(event); return { PhysicalResourceId: 'bob' }; };`;
const RESPONDS = `${NOTE} exports.handler = (event, context) => {
  const request = event.Records ? JSON.parse(event.Records[0].Sns.Message) : event;
  note(request);
  const response = require('cfn-response');
  response.send(request, context, response.SUCCESS, {}, 'bob');
};`;

function inline(stack: Stack, id: string, code: string): Function {
  return new Function(stack, id, {
    runtime: Runtime.NODEJS_22_X,
    handler: 'index.handler',
    code: Code.fromInline(code),
    timeout: Duration.seconds(30),
    environment,
  });
}

/** Common kinds of provider. Each returns the `ServiceToken` for the resource with that ID. */
const OLD: Readonly<Record<string, (stack: Stack) => string>> = {
  OnEvent: (stack) =>
    new Provider(stack, 'OldOnEvent', { onEventHandler: inline(stack, 'OnEventHandler', RETURNS) }).serviceToken,
  IsComplete: (stack) =>
    new Provider(stack, 'OldIsComplete', {
      onEventHandler: inline(stack, 'Begin', RETURNS),
      isCompleteHandler: inline(stack, 'Ask', 'exports.handler = async () => ({ IsComplete: true });'),
      queryInterval: Duration.seconds(1),
    }).serviceToken,
  CfnResponse: (stack) => inline(stack, 'OldFunction', RESPONDS).functionArn,
  Core: (stack) => {
    const codeDirectory = join(folder, 'core');
    mkdirSync(codeDirectory, { recursive: true });
    writeFileSync(join(codeDirectory, 'index.js'), RETURNS);
    return CustomResourceProvider.getOrCreate(stack, 'Custom::User', {
      codeDirectory,
      runtime: CustomResourceProviderRuntime.NODEJS_22_X,
      environment,
    });
  },
};

const ofUser = { resourceType: 'Custom::User', properties: { Name: 'bob', Size: 5, Rules: [{ Open: true }] } };

function before(stack: Stack): void {
  for (const [id, serviceToken] of Object.entries(OLD)) {
    new CustomResource(stack, id, { ...ofUser, serviceToken: serviceToken(stack) });
  }
  new AwsCustomResource(stack, 'SdkCall', {
    onDelete: { service: 'SSM', action: 'deleteParameter', parameters: { Name: 'bob' } },
    policy: AwsCustomResourcePolicy.fromSdkCalls({ resources: AwsCustomResourcePolicy.ANY_RESOURCE }),
    installLatestAwsSdk: false,
  });
  const topic = new Topic(stack, 'Topic');
  const subscription = topic.addSubscription(new LambdaSubscription(inline(stack, 'Subscribed', RESPONDS)));
  new CustomResource(stack, 'Published', { ...ofUser, serviceToken: topic.topicArn }).node.addDependency(subscription);
}

/**
 * @param old the logical ID in each resource's `ServiceToken` in the previous template, by the resource's logical ID
 */
function after(stack: Stack, old: Readonly<Record<string, string>>, published: 'as it was' | 'moved'): void {
  const handler = ProviderHandler.fromEntry(join(__dirname, 'support/handlers/noting.handler'));
  const providerFor = (id: string) =>
    new ResourceProvider(stack, `${id}Provider`, { handler, environment, serviceTokenLogicalId: old[id] });
  for (const id of Object.keys(OLD)) {
    new TypedCustomResource(stack, id, { ...ofUser, provider: providerFor(id) });
  }
  // `AwsCustomResource` creates its resource as a child construct, which affects the logical ID.
  new TypedCustomResource(new Construct(stack, 'SdkCall'), 'Resource', {
    ...ofUser,
    resourceType: 'Custom::AWS',
    provider: providerFor(SDK_CALL),
  });

  const topic = new Topic(stack, 'Topic');
  const provider = new ResourceProvider(stack, 'PublishedProvider', {
    handler,
    environment,
    transport: ProviderTransport.snsTopic({ topic }),
  });
  if (published === 'moved') new TypedCustomResource(stack, 'Published', { ...ofUser, provider });
  else new CustomResource(stack, 'Published', { ...ofUser, serviceToken: provider.serviceToken });
}

const SDK_CALL = 'SdkCall380E4582';

test('every kind of provider migrates in place and rolls back, without deleting or recreating a thing', async () => {
  const deployed = synthesize(before, 'before');
  const old = findProviderLogicalIds(deployed);
  const moved = synthesize((stack) => after(stack, old, 'as it was'), 'after');
  const published = synthesize((stack) => after(stack, old, 'moved'), 'after');

  expect(await move(deployed, [moved, published])).toEqual([
    'CREATE_COMPLETE',
    'UPDATE_ROLLBACK_COMPLETE',
    'UPDATE_COMPLETE',
    'UPDATE_COMPLETE',
    'DELETE_COMPLETE',
  ]);
  // `update` receives no changed names, although the old providers received numbers and booleans as strings.
  for (const id of Object.keys(OLD)) {
    expect([id, ...readCalls(id)]).toEqual([id, 'old Create', 'update bob', 'old Update', 'update bob', 'delete bob']);
  }
  expect(readCalls('Published')).toEqual(['old Create', 'update bob', 'delete bob']);
  const update = `update ${SDK_CALL} Name Size Rules Delete InstallLatestAwsSdk`;
  expect(readCalls(SDK_CALL)).toEqual([update, update, `delete ${SDK_CALL}`]);
});

function readCalls(logicalId: string): string[] {
  const lines = readFileSync(environment.FILE, 'utf8').split('\n');
  return lines.filter((line) => line.startsWith(`${logicalId}: `)).map((line) => line.slice(logicalId.length + 2));
}
