/** A task's properties contain no secret, but change with it. */
import { Aws, CfnCondition, CfnParameter, Fn, NestedStack, SecretValue, Stack } from 'aws-cdk-lib';
import { CfnAccessKey } from 'aws-cdk-lib/aws-iam';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { Queue } from 'aws-cdk-lib/aws-sqs';
import { Construct } from 'constructs';
import { aFargateTask, aFunction, listWarnings, theTask } from './support';
import { DeployTask, type DeployTaskProps, Job, OutputType, TypedCustomResource } from '../../../src';
import { aProvider, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const aKey = (scope: Construct, serial = 1) => new CfnAccessKey(scope, 'Key', { userName: 'mailer', serial });
const aSecret = (scope: Construct, serial?: number): string => aKey(scope, serial).attrSecretAccessKey;

function aPassword(stack: Stack, properties: object): string {
  const props = { provider: aProvider(stack), resourceType: 'Custom::User', outputs: { password: OutputType.STRING } };
  return new TypedCustomResource(stack, 'User', { ...props, properties }).getAttString('password');
}

/** Returns the version of a task whose function has the value in its environment, as JSON. */
function readVersion(getValue: (stack: Stack) => string): string {
  const stack = aStack();
  const environment = { KEY: getValue(stack) };
  new DeployTask(stack, 'Task', { job: Job.lambdaFunction(aFunction(stack, 'Fn', { environment })) });
  return JSON.stringify(theTask(stack)[1].version);
}

test.each<[string, (stack: Stack) => string]>([
  ['by itself', aSecret],
  ['in a URL', (stack) => `smtp://mailer:${aSecret(stack)}@example.com`],
  ['encoded', (stack) => Fn.base64(aSecret(stack))],
  ['split', (stack) => Fn.select(1, Fn.split(':', aSecret(stack)))],
  ['substituted', (stack) => Fn.sub('key=${key}', { key: aSecret(stack) })],
  ['in a nested stack', (stack) => aSecret(new NestedStack(stack, 'Inner'))],
  ['as the source of another secret', (stack) => aPassword(stack, { key: aSecret(stack) })],
])('a secret attribute %s is replaced by the ID of its resource', (_, getValue) => {
  const version = readVersion(getValue);

  expect(version).toMatch(/<secret>[\da-f]{16} .*Key.*<\/secret>/);
  expect(version).not.toMatch(/SecretAccessKey|password/);
});

describe.each<[string, (stack: Stack) => string]>([
  ['secret attribute', (stack) => aSecret(new Construct(stack, 'Admin'))],
  ['NoEcho parameter', (stack) => new CfnParameter(stack, 'Pin', { noEcho: true }).valueAsString],
])("a parent's %s", (_, getSecret) => {
  const derive = (stack: Stack, nested: Stack): string =>
    new CfnAccessKey(nested, 'Derived', { userName: getSecret(stack) }).attrSecretAccessKey;

  test.each<[string, (stack: Stack, nested: Stack) => [Stack, string]]>([
    ['a nested task', (stack, nested) => [nested, `${getSecret(stack)} ${aSecret(stack)}`]],
    ['a nested task, through another secret', (stack, nested) => [nested, derive(stack, nested)]],
    ["the parent's task, through a nested secret", (stack, nested) => [stack, derive(stack, nested)]],
  ])('is not in the version of %s', (_name, declare) => {
    const stack = aStack();
    const [scope, KEY] = declare(stack, new NestedStack(stack, 'Inner'));
    new DeployTask(scope, 'Task', { job: Job.lambdaFunction(aFunction(scope, 'Fn', { environment: { KEY } })) });

    const version = JSON.stringify(theTask(scope)[1].version);

    expect(version).toContain('<secret>');
    expect(version).not.toMatch(/SecretAccessKey|Pin/);
  });
});

test("a sibling's secret has the same placeholder, whatever else the task's stack reads from the parent", () => {
  const readWith = (readsParent: boolean): string => {
    const stack = aStack();
    const { queueArn } = new Queue(stack, 'Queue');
    const KEY = new CfnAccessKey(new NestedStack(stack, 'Keys'), 'Key', { userName: queueArn }).attrSecretAccessKey;
    const jobs = new NestedStack(stack, 'Jobs');
    if (readsParent) aFunction(jobs, 'Other', { description: queueArn });
    new DeployTask(jobs, 'Task', { job: Job.lambdaFunction(aFunction(jobs, 'Fn', { environment: { KEY } })) });
    return JSON.stringify(theTask(jobs)[1].version);
  };

  expect(readWith(true)).toBe(readWith(false));
});

test("a container's secret is replaced, too", () => {
  const stack = aStack();
  const task = aFargateTask(stack);
  task.taskDefinition.defaultContainer?.addEnvironment('KEY', aSecret(stack));
  new DeployTask(stack, 'Task', { job: Job.ecsTask(task) });

  expect(JSON.stringify(theTask(stack))).not.toContain('SecretAccessKey');
});

test('the placeholder has a fixed format, because another would run deployed jobs', () => {
  expect(readVersion(aSecret)).toMatchInlineSnapshot(
    `"{"Fn::Join":["",["f7a740ae134ab3ea70754425e4a3a64ce89e172e9f2ac296027b97e3f1cb3a79 <secret>b9b472450cb12ec3 ",{"Ref":"Key"},"</secret>"]]}"`,
  );
});

test("the version changes with the properties of the secret's resource, but not with its path", () => {
  const keepId = (id: string, serial: number) => (stack: Stack) => {
    const key = aKey(new Construct(stack, id), serial);
    key.overrideLogicalId('Key');
    return key.attrSecretAccessKey;
  };

  expect(readVersion(keepId('Mail', 1))).not.toBe(readVersion(keepId('Mail', 2)));
  expect(readVersion(keepId('Mail', 1))).toBe(readVersion(keepId('Post', 1)));
});

test('it follows the properties of a custom resource whose output the source reads, but copies no output', () => {
  const readWith = (serial: number) =>
    readVersion((stack) => {
      const props = { provider: aProvider(new NestedStack(stack, 'Admins')), resourceType: 'Custom::Admin' };
      const admin = new TypedCustomResource(stack, 'Admin', {
        ...props,
        properties: { serial },
        outputs: { session: OutputType.STRING },
      });
      return aPassword(stack, { session: admin.getAttString('session') });
    });

  expect(readWith(1)).not.toBe(readWith(2));
  expect(readWith(1)).not.toContain('GetAtt');
});

test('it follows the values of those properties that are only known at deployment, as strings and without secrets', () => {
  const version = readVersion((stack) => {
    const queue = new Queue(stack, 'Queue');
    return aPassword(stack, {
      serial: new CfnParameter(stack, 'Serial', { type: 'Number' }).valueAsNumber,
      zones: new CfnParameter(stack, 'Zones', { type: 'CommaDelimitedList' }).valueAsList,
      salt: new CfnParameter(stack, 'Salt', { noEcho: true }).valueAsString,
      arn: queue.queueArn,
      mayBeList: aKey(stack).getAtt('Id'),
    });
  });

  const values = JSON.parse(version)['Fn::Join'][1].filter((part: unknown) => typeof part === 'object');
  expect(values).toEqual([
    { Ref: expect.stringMatching(/^User/) },
    { Ref: 'Key' },
    { Ref: expect.stringMatching(/^Queue/) },
    { Ref: 'Serial' },
    { 'Fn::Join': [',', { Ref: 'Zones' }] },
  ]);
});

test('a condition still selects between the secret and another value, and guards the ID of its resource', () => {
  const version = readVersion((stack) => {
    const key = aKey(stack);
    key.cfnOptions.condition = new CfnCondition(stack, 'Is', { expression: Fn.conditionEquals(Aws.REGION, 'a') });
    return Fn.conditionIf('Is', key.attrSecretAccessKey, 'none').toString();
  });

  expect(version).toMatch(/"Fn::If":\["Is",.*<secret>.*\{"Fn::If":\["Is",\{"Ref":"Key"\},""\]\}.*"none"/);
});

describe("a secret in a task's input", () => {
  const warnOf = (getProps: (stack: Stack) => DeployTaskProps): string[] => {
    const stack = aStack();
    return listWarnings(new DeployTask(stack, 'Task', getProps(stack)));
  };
  const aJob = (stack: Stack, key: string): Job => Job.lambdaFunction(aFunction(stack), { payload: { key } });
  const aParameter = (stack: Stack): string => new CfnParameter(stack, 'Key', { noEcho: true }).valueAsString;

  test.each<[string, (stack: Stack) => DeployTaskProps]>([
    ['job', (stack) => ({ job: aJob(stack, aSecret(stack)) })],
    ['onDestroy', (stack) => ({ onDestroy: aJob(stack, aParameter(stack)) })],
    ['rerunOn', (stack) => ({ job: aJob(stack, ''), rerunOn: [aSecret(stack)] })],
  ])('is rejected in %s', (prop, getProps) => {
    expect(warnOf(getProps)).toEqual([
      expect.stringMatching(`^${prop} contains a secret of \\w+/Key.*secretInJobInput`),
    ]);
  });

  test('is accepted after either remedy', () => {
    const store = (stack: Stack): string =>
      new Secret(stack, 'Stored', { secretStringValue: SecretValue.resourceAttribute(aSecret(stack)) }).secretArn;
    const inEnvironment = (stack: Stack) => aFunction(stack, 'Fn', { environment: { KEY: aSecret(stack) } });

    expect(warnOf((stack) => ({ job: aJob(stack, store(stack)) }))).toEqual([]);
    expect(warnOf((stack) => ({ job: Job.lambdaFunction(inEnvironment(stack)) }))).toEqual([]);
  });
});
