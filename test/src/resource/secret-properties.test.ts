/** Which properties `PropertyTypes` marks as secret, and for which providers. */
import { Aws, CfnCondition, CfnParameter, Fn, Lazy, NestedStack, Stack } from 'aws-cdk-lib';
import { UserPool } from 'aws-cdk-lib/aws-cognito';
import { AccessKey, User } from 'aws-cdk-lib/aws-iam';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import * as z from 'zod';
import * as kit from '../../../src';
import { defineResource } from '../../../src/contract';
import { defineConstruct } from '../../../src/typed';
import { listSecretProperties } from '../../../src/wire/property-types';
import { aFunction } from '../deploy-task/support';
import { aFolder, aProject, aProvider, aStack, getResources, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const { STRING } = kit.OutputType;
const Login = defineConstruct(
  defineResource({
    resourceType: 'Custom::Login',
    properties: z.object({}),
    outputs: { user: 'string', pin: 'string', codes: 'string[]', serial: 'number' },
    secretOutputs: ['pin', 'codes', 'serial'],
  }),
);

const aLogin = (stack: Stack) => new Login(stack, 'Login', { provider: aProvider(stack) });
const aParameter = (stack: Stack): string => new CfnParameter(stack, 'Pin', { noEcho: true }).valueAsString;
const aCondition = (stack: Stack): string =>
  new CfnCondition(stack, 'Is', { expression: Fn.conditionEquals(Aws.REGION, 'eu-west-1') }).logicalId;

function readTypes(stack: Stack, props: Partial<kit.TypedCustomResourceProps>, library = kit): unknown {
  const provider = props.provider ?? new kit.ResourceProvider(stack, 'Hooks', { handler: aPrebuiltHandler() });
  new library.TypedCustomResource(stack, 'Hook', { provider, resourceType: 'Custom::Hook', ...props });
  return theOne(stack, 'Custom::Hook')[1].PropertyTypes;
}

function aPrebuiltHandler(): kit.ProviderHandler {
  return kit.ProviderHandler.fromAsset(aFolder({ 'index.js': '' }), 'index.handler');
}

function aSecretCall(stack: Stack, Name: string, more: Partial<kit.AwsCallProps> = {}): kit.AwsCall {
  const onUpdate = { service: 'SecretsManager', action: 'getRandomPassword', parameters: { ExcludeCharacters: Name } };
  const outputs = { RandomPassword: STRING };
  return new kit.AwsCall(stack, 'Call', {
    resources: ['*'],
    onUpdate,
    outputs,
    secretOutputs: ['RandomPassword'],
    ...more,
  });
}

function anOutput(stack: Stack, name: string): string {
  const props = { provider: aProvider(stack), resourceType: 'Custom::User', outputs: { [name]: STRING } };
  return new kit.TypedCustomResource(stack, 'User', props).getAttString(name);
}

test.each<[string, (stack: Stack) => unknown, string | undefined]>([
  ['a secret output', (stack) => aLogin(stack).pin, '"secret"'],
  ['the same, as a reference', (stack) => aLogin(stack).getAtt('pin'), '"secret"'],
  ['a secret list', (stack) => aLogin(stack).codes, '"secret"'],
  ['an element of it', (stack) => Fn.select(0, aLogin(stack).codes), '"secret"'],
  ['a secret number, which keeps its type', (stack) => aLogin(stack).serial, '0'],
  ["a call's secret output", (stack) => aSecretCall(stack, 'x').getAttString('RandomPassword'), '"secret"'],
  ['an output with the name of a secret', (stack) => anOutput(stack, 'api_key'), '"secret"'],
  ['the ARN of a secret', (stack) => anOutput(stack, 'password_arn'), undefined],
  ['another output', (stack) => aLogin(stack).user, undefined],
  [
    'an access key',
    (stack) => new AccessKey(stack, 'Key', { user: new User(stack, 'Mailer') }).secretAccessKey.unsafeUnwrap(),
    '"secret"',
  ],
  [
    "an app client's secret",
    (stack) =>
      new UserPool(stack, 'Users').addClient('Web', { generateSecret: true }).userPoolClientSecret.unsafeUnwrap(),
    '"secret"',
  ],
  ['a NoEcho parameter', aParameter, '"secret"'],
  ['text around a secret', (stack) => `😀 ${aParameter(stack)};`, '"secret 2 #1:%3B"'],
  [
    'a secret beside another token',
    (stack) => `-p ${aParameter(stack)} -h ${Aws.REGION}`,
    '"secret 3 #4:%20-h%20 ?0:"',
  ],
  ['joined tokens', (stack) => Fn.join(':', [Aws.REGION, Aws.PARTITION + aParameter(stack)]), '"secret 0 ?1:%3A #0:"'],
  ['a token', (stack) => anOutput(stack, 'accessToken'), '"secret"'],
  ['an output that may be the ARN of a secret', (stack) => anOutput(stack, 'dbSecret'), undefined],
  ['a list', (stack) => ['a', { pin: aParameter(stack), port: 1 }], '["",{"pin":"secret","port":0}]'],
  ['a list with an omitted element', (stack) => [Aws.NO_VALUE, aParameter(stack)], '["left out","secret"]'],
  [
    'a lazy object',
    (stack) => {
      const value = { pin: aParameter(stack), name: 'bob' };
      return Lazy.any({ produce: () => value });
    },
    '{"pin":"secret"}',
  ],
  ['an output of a nested stack', (stack) => anOutput(new NestedStack(stack, 'Inner'), 'password'), '"secret"'],
])('the type of %s', (_, getValue, type) => {
  const stack = aStack();

  expect(readTypes(stack, { properties: { key: getValue(stack) } })).toBe(type && `{"key":${type}}`);
});

test('the receiver finds each secret between other tokens', () => {
  const stack = aStack();
  const [pin, text] = [aParameter(stack), ' 😀 and a text that is long, and a text '];
  const PropertyTypes = readTypes(stack, { properties: { key: `${Aws.REGION}${text}${pin}${text}${pin}.` } });
  const key = `eu-west-1${text}wal nut${text}fer.ry.`;

  expect(listSecretProperties({ ResourceProperties: { key, PropertyTypes } })).toEqual([key, 'wal nut', 'fer.ry']);
});

test('a condition that selects the secret also selects its mark', () => {
  const stack = aStack();
  const key = Fn.conditionIf(aCondition(stack), aParameter(stack), 5);

  expect(readTypes(stack, { properties: { key } })).toEqual({
    'Fn::Join': ['', ['{"key":', { 'Fn::If': ['Is', '"secret"', '0'] }, '}']],
  });
});

test("a resource in a nested stack masks its parent's secret", () => {
  const stack = aStack();

  expect(readTypes(new NestedStack(stack, 'Inner'), { properties: { key: aLogin(stack).pin } })).toBe(
    '{"key":"secret"}',
  );
});

test("another copy of the package knows this one's secrets and providers", () => {
  const stack = aStack();
  const shared = ['aws-cdk-lib', 'constructs'].map((name) => [name, jest.requireActual(name)]);
  let other = kit;
  jest.isolateModules(() => {
    for (const [name, exported] of shared) jest.doMock(name, () => exported);
    other = jest.requireActual('../../../src');
  });

  expect(other.TypedCustomResource).not.toBe(kit.TypedCustomResource);
  expect(readTypes(stack, { properties: { key: aLogin(stack).pin } }, other)).toBe('{"key":"secret"}');
});

test('the guard against renames has no reference to a secret that names a thing', () => {
  const stack = aStack();
  readTypes(stack, { properties: { key: `key-${aLogin(stack).pin}` }, namedBy: ['key'] });

  const claims = JSON.stringify(theOne(stack, 'Custom::RenameGuard')[1].Claims);

  expect(claims).toContain('/key');
  expect(claims).not.toMatch(/"Ref"|Fn::/);
});

describe('only a resource whose Update is harmless gets a mark', () => {
  const from = (handler: kit.ProviderHandler) => (stack: Stack) => new kit.ResourceProvider(stack, 'P', { handler });
  const fromEntry = (methods: string) => {
    const code = `exports.handler = require('cdk-custom-resource-kit/runtime').defineHandler({ ${methods} });`;
    return from(kit.ProviderHandler.fromEntry(`${aProject({ 'main.js': code })}/main.js`));
  };
  const fromPython = (code: string) =>
    from(kit.ProviderHandler.fromPython(`${aFolder({ 'index.py': code })}/index.py`));
  const aRelay = (withoutFront: boolean) => (stack: Stack) =>
    new kit.RelayProvider(stack, 'P', { handler: aFunction(stack), withoutFront });
  const serviceToken = 'arn:aws:lambda:eu-west-1:111122223333:function:provider';

  test.each<[string, (stack: Stack) => kit.IResourceProvider, boolean]>([
    ['a handler', fromEntry('apply() {}'), true],
    ['one that cannot repeat its outputs', fromEntry("create() {}, update: 'replace', delete() {}"), false],
    ['a prebuilt one', from(aPrebuiltHandler()), false],
    ['a Python handler', fromPython('from custom_resource_kit import Handler\nhandler = Handler()'), true],
    ['another Python function', fromPython('def handler(event, context): pass'), false],
    ['a relay', aRelay(false), true],
    ['a relay without a front', aRelay(true), false],
    ['an import', (stack) => kit.ResourceProvider.fromResourceProviderAttributes(stack, 'P', { serviceToken }), false],
  ])('with outputs and %s: %#', (_, createProvider, isMarked) => {
    const stack = aStack();
    const props = { provider: createProvider(stack), properties: { key: aParameter(stack) }, outputs: { arn: STRING } };

    expect(readTypes(stack, props)).toBe(isMarked ? '{"key":"secret"}' : undefined);
  });

  test.each<[string, Partial<kit.AwsCallProps>, boolean]>([
    ['a call', { secretOutputs: [] }, true],
    ['a call whose secret outputs nothing keeps', {}, false],
  ])('%s', (_, props, isMarked) => {
    const stack = aStack();
    aSecretCall(stack, aParameter(stack), props);

    const marked = Object.values(getResources(stack)).filter(({ Properties }) =>
      String(Properties?.PropertyTypes).includes('secret'),
    );

    expect(marked.map(({ Type }) => Type)).toEqual(isMarked ? ['Custom::AwsCall'] : []);
  });

  test('an object in S3', () => {
    const stack = aStack();
    const source = kit.ObjectSource.string(aParameter(stack));
    new kit.BucketObject(stack, 'Object', { bucket: new Bucket(stack, 'Bucket'), key: 'pin', source });

    expect(JSON.stringify(getResources(stack))).not.toContain('\\"secret');
  });
});
