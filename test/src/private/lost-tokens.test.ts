/** The strings are what Python 3, Go 1.26, Java 17 and .NET write for a token. */
import { CfnParameter, Stack, Token } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { PhysicalResourceId } from 'aws-cdk-lib/custom-resources';
import {
  AwsCall,
  AwsCallProps,
  BucketFolder,
  BucketFolderProps,
  BucketObject,
  BucketObjectProps,
  DeployTask,
  Job,
  ObjectSource,
  TypedCustomResource,
} from '../../../src';
import { aFunction } from '../deploy-task/support';
import { aFolder, aHandler, aProvider, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);
afterEach(() => delete process.env.JSII_AGENT);

const ADDRESS = '<aws_cdk.Reference object at 0x7fd12a826650>/x';
const GO = 'go1.26.0/linux/amd64';
/** A number token in fixed notation. */
const DIGITS = BigInt(-1.8881545897087498e289);
const PUT = { service: 'S3', action: 'PutObject', parameters: { Bucket: 'site', Key: 'a' } };

type Define = (stack: Stack) => unknown;

const aBucket = (stack: Stack) => s3.Bucket.fromBucketName(stack, 'Bucket', 'site');
const aResource = (stack: Stack, properties: Record<string, unknown>) =>
  new TypedCustomResource(stack, 'User', { provider: aProvider(stack), resourceType: 'Custom::User', properties });
const aCall = (stack: Stack, props: Partial<AwsCallProps>) =>
  new AwsCall(stack, 'Call', { identity: [], onUpdate: PUT, resources: ['*'], ...props });
const anObject = (stack: Stack, props: Partial<BucketObjectProps>) =>
  new BucketObject(stack, 'Object', { bucket: aBucket(stack), key: 'a', source: ObjectSource.string(''), ...props });
const aSite = (stack: Stack, props: Partial<BucketFolderProps>) =>
  new BucketFolder(stack, 'Site', { bucket: aBucket(stack), path: aFolder({ 'index.html': '' }), ...props });

function listWarnings(define: Define): unknown[] {
  const stack = aStack();
  define(stack);
  return Annotations.fromStack(stack)
    .findWarning('*', Match.stringLikeRegexp('tokenIsLost'))
    .map(({ entry }) => entry.data);
}

test('the warning has the path and the fix, but not the value', () => {
  expect(listWarnings((stack) => aResource(stack, { url: ADDRESS, hosts: ['db:-1.8881545897087498E289'] }))).toEqual([
    "properties.url contains a Python object's address instead of its value. That can change in each synthesis, so " +
      'an unchanged app can update or replace the resource. In the f-string, write {value.to_string()} for a token, ' +
      'or an attribute of any other object. [ack: cdk-custom-resource-kit:tokenIsLost]',
    "properties.hosts[0] contains a number token's placeholder instead of its value. That can change in each " +
      'synthesis, so an unchanged app can update or replace the resource. Convert the number with Token.asString ' +
      'before you add it to the string. [ack: cdk-custom-resource-kit:tokenIsLost]',
  ]);
});

test.each([
  '<jsii._reference_map.InterfaceDynamicProxy object at 0x7fd12a826cd0>',
  '<aws_cdk.custom_resources.PhysicalResourceIdReference object at 0x7fd12a833710>',
  '<cdk_custom_resource_kit.TypedCustomResource object at 0x7fd12a838810>',
  '-1.88815458970875E289',
  '-1.9490628022799996E289',
  '-1.8881545897088128E+289',
  '-1,8881545897088128E+289',
  '-1.888155e+289',
  '-3.7763091794175e+289',
  `db:${DIGITS}`,
  `${DIGITS}.000000`,
  DIGITS.toLocaleString('en-US'),
  `${BigInt(-1.9490628022799996e289)}`,
  '%!s(*string=0x355da8b59bf0)',
  '%!d(float64=5432)',
])('%s gets a warning', (value) => {
  expect(listWarnings((stack) => aResource(stack, { value }))).toHaveLength(1);
});

test.each([-1.5, '-1.5E289', '-1.8881545897087498E28', 'the object at 0x7f', '<app.User object at 0x7fd12a826650>'])(
  'the ordinary value %j gets none',
  (value) => {
    expect(listWarnings((stack) => aResource(stack, { value }))).toEqual([]);
  },
);

test.each([`${-DIGITS}`, `${DIGITS}0`, `${DIGITS / 10n}`, `-${'5'.repeat(290)}`, '100%!', '50%!s(ale)'])(
  'another long number, or an ordinary "%%!", gets none: %#',
  (value) => {
    expect(listWarnings((stack) => aResource(stack, { value }))).toEqual([]);
  },
);

test.each([
  'https://0x355da8b59bf0/x',
  'user0xc000012348',
  '&[0x14000123450]',
  'tls=&{{{0}}}',
  'db:-9223372036854775808',
])('%s gets a warning only in a Go app', (value) => {
  expect(listWarnings((stack) => aResource(stack, { value }))).toEqual([]);

  process.env.JSII_AGENT = GO;

  expect(listWarnings((stack) => aResource(stack, { value }))).toHaveLength(1);
});

test.each([
  '0xff8800',
  '0xfffffff0',
  '0x355da8b59bf1',
  '0x0000a8b59bf0',
  '0x355DA8B59BF0',
  '0x355da8b59bf0a8b0',
  '0x52908400098527886e0f7030069857d2e4169ee0',
  '9223372036854775807',
])('in a Go app, the ordinary number %s gets none', (value) => {
  process.env.JSII_AGENT = GO;

  expect(listWarnings((stack) => aResource(stack, { value }))).toEqual([]);
});

test.each([
  ['Python/3.13.1', `${DIGITS}`, 'with Token.as_string before'],
  [GO, `${DIGITS}`, 'with *awscdk.Token_AsString(value, nil) before'],
  [GO, '0x355da8b59bf0', 'such as with GetAttString, and dereference that: fmt.Sprintf("%s", *value).'],
])('the fix is in the language of the app: %s', (agent, value, fix) => {
  process.env.JSII_AGENT = agent;

  expect(listWarnings((stack) => aResource(stack, { value }))).toEqual([expect.stringContaining(fix)]);
});

test('a token that the CDK recognizes in a string gets none', () => {
  const warnings = listWarnings((stack) => {
    const { value, valueAsNumber } = new CfnParameter(stack, 'Port', { type: 'Number' });
    aResource(stack, {
      texts: [`db:${value.toString()}`, `db:${Token.asString(valueAsNumber)}`, `db:${valueAsNumber}`],
    });
  });

  expect(warnings).toEqual([]);
});

test.each<[string, Define]>([
  ['properties.myRules[0].baseUrl', (stack) => aResource(stack, { myRules: [{ baseUrl: ADDRESS }] })],
  ['A key in properties.routes', (stack) => aResource(stack, { routes: { [ADDRESS]: 'a' } })],
  ['identity[0]', (stack) => aCall(stack, { identity: [ADDRESS] })],
  [
    'on_delete.parameters.Key',
    (stack) => aCall(stack, { onDelete: { ...PUT, parameters: { Bucket: 'site', Key: ADDRESS } } }),
  ],
  [
    'on_update.physical_resource_id',
    (stack) => aCall(stack, { onUpdate: { ...PUT, physicalResourceId: PhysicalResourceId.of(ADDRESS) } }),
  ],
  ['key', (stack) => anObject(stack, { key: ADDRESS })],
  ['source', (stack) => anObject(stack, { source: ObjectSource.string(ADDRESS) })],
  ['source.apiUrl', (stack) => anObject(stack, { source: ObjectSource.json({ apiUrl: ADDRESS }) })],
  ['prefix', (stack) => aSite(stack, { prefix: `${ADDRESS}/` })],
  ['headers[0].cache_control', (stack) => aSite(stack, { headers: [{ files: '**', cacheControl: ADDRESS }] })],
  [
    'rerun_on[0]',
    (stack) => new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack)), rerunOn: [ADDRESS] }),
  ],
  [
    'on_destroy.payload.apiUrl',
    (stack) =>
      new DeployTask(stack, 'Task', {
        onDestroy: Job.lambdaFunction(aFunction(stack), { payload: { apiUrl: ADDRESS } }),
      }),
  ],
  [
    'job.environment.URL',
    (stack) => new DeployTask(stack, 'Task', { job: Job.fromHandler(aHandler(), { environment: { URL: ADDRESS } }) }),
  ],
])('one warning names the path as a Python app has it: %s', (path, define) => {
  process.env.JSII_AGENT = 'Python/3.13.1';

  expect(listWarnings(define).map((warning) => String(warning).split(' contains ')[0])).toEqual([path]);
});
