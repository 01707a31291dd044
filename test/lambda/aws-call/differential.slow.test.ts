/**
 * Sends the same calls through aws-cdk-lib's own `AwsCustomResource` and through `AwsCall`, from the
 * construct to the wire, and compares the HTTP requests.
 */
import { EventEmitter } from 'node:events';
import https from 'node:https';
import * as path from 'node:path';
import { App, CfnResource, Stack } from 'aws-cdk-lib';
import { AwsCustomResource, AwsCustomResourcePolicy, PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import type { Construct } from 'constructs';
import { CALLS, DIFFERENCES, REFS, type Call } from './differential-calls';
import { aResource, useSimulatedAws } from './support';
import { AwsCall } from '../../../src';
import { resolveResource } from '../../../src/private/template-graph';
import { restoreProperties } from '../../../src/wire/property-types';

const THEIR_HANDLER = path.join(
  require.resolve('aws-cdk-lib/package.json'),
  '../custom-resource-handlers/dist/custom-resources/aws-custom-resource-handler/index.js',
);

const aws = useSimulatedAws();
const stack = new Stack(new App(), 'Stack');
const policy = AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] });

beforeEach(() => {
  aws.respond = () => ({ raw: '' });
  jest.spyOn(console, 'log').mockImplementation(() => {});
  // Their handler responds to CloudFormation on port 443 only.
  jest
    .spyOn(https, 'request')
    .mockImplementation((_options: unknown, done: any): any =>
      Object.assign(new EventEmitter(), { write: () => {}, end: done }),
    );
});
afterEach(() => jest.restoreAllMocks());

/** The properties as CloudFormation sends them: every intrinsic is resolved, and every scalar is a string. */
function evaluate(value: any): any {
  if (Array.isArray(value)) return value.map(evaluate);
  if (typeof value !== 'object') return String(value);
  if ('Ref' in value) return REFS[value.Ref];
  if ('Fn::Join' in value) return evaluate(value['Fn::Join'][1]).join(value['Fn::Join'][0]);
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, evaluate(member)]));
}

function render(construct: Construct): Record<string, unknown> {
  const resource = construct.node.defaultChild?.node.defaultChild as CfnResource;
  const { Properties = {} } = resolveResource(resource);
  return evaluate(Properties);
}

/** These differ between any two requests. The user agent also shows the settings of the client. */
const VOLATILE = /^(?:authorization|x-amz-date|amz-sdk-invocation-id|(?:x-amz-)?user-agent)$/;

function takeRequests() {
  return aws.calls.splice(0).map(({ request: { method, url, headers }, region, body }) => ({
    line: `${method} ${url}`,
    region,
    headers: Object.fromEntries(Object.entries(headers).filter(([name]) => !VOLATILE.test(name))),
    body: body.toString('latin1'),
  }));
}

async function sendThroughBoth([service, action, parameters]: Call) {
  const onCreate = {
    service,
    action,
    parameters,
    region: 'us-west-2',
    physicalResourceId: PhysicalResourceId.of('the-id'),
  };
  const id = String(stack.node.children.length);
  // `AwsCustomResource` accepts a reference to the physical ID only in later calls.
  const { Update, ...theirProperties } = render(
    new AwsCustomResource(stack, `Theirs${id}`, {
      onCreate: { ...onCreate, parameters: {} },
      onUpdate: onCreate,
      policy,
      installLatestAwsSdk: false,
    }),
  );
  const event = {
    RequestType: 'Create',
    ResponseURL: 'https://localhost/',
    ResourceProperties: { ...theirProperties, Create: Update },
  };
  await jest.requireActual(THEIR_HANDLER).handler(event, {});
  const theirs = takeRequests();

  const { status, reason } = await aResource().create(
    restoreProperties(render(new AwsCall(stack, `Ours${id}`, { onCreate, policy }))),
  );
  expect({ status, reason }).toEqual({ status: 'SUCCESS' });
  return { theirs, ours: takeRequests() };
}

describe.each(Object.entries(CALLS))('%s', (_protocol, calls) => {
  test.each(calls)('the request for %s %s is the same', async (service, action, parameters) => {
    const { theirs, ours } = await sendThroughBoth([service, action, parameters]);

    expect(theirs).toHaveLength(1);
    expect(ours).toEqual(theirs);
  });
});

test.each(DIFFERENCES)('the request differs for %s', async (_name, call, inTheirs, inOurs) => {
  const { theirs, ours } = await sendThroughBoth(call);

  expect(theirs[0]?.body).toContain(inTheirs);
  expect(theirs[0]?.body).not.toContain(inOurs);
  expect(ours[0]?.body).toContain(inOurs);
});
