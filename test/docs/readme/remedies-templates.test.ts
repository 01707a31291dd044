/** Follows the manual's advice on an emptier's scope, topics, a secret's key, a shared role and a folder's prefix. */
import assert from 'node:assert';
import * as cdk from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Key } from 'aws-cdk-lib/aws-kms';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import { type ITopic, Topic } from 'aws-cdk-lib/aws-sns';
import type { IDependable } from 'constructs';
import { parseCodeBlocks } from './code-blocks';
import { readPage } from './in-process-stack';
import * as kit from '../../../src';
import { SENDERS_FOREIGN, SENDERS_VARIABLE } from '../../../src/wire';
import { BUCKET_EMPTIER_TYPE } from '../../../src/wire/s3';
import {
  aFolder,
  aHandler,
  anApp,
  aProvider,
  aStack,
  getResources,
  listCreatedBefore,
  removeTemporaryFolders,
  theOne,
} from '../../src/support';

afterAll(removeTemporaryFolders);

/** Runs the first sample that has `words`, as the statements of a stack's constructor. */
function runSample(stack: cdk.Stack, page: string, words: string, declared: object = {}): void {
  const sample = parseCodeBlocks(readPage(page)).find(({ code }) => code.includes(words));
  assert(sample, `${page} has no sample with ${words}.`);

  const names = { ...kit, ProviderHandler: { fromEntry: aHandler }, RemovalPolicy: cdk.RemovalPolicy, s3, ...declared };
  const statements = sample.code.replace(/^(?:import|declare) .*$/gm, '');
  new Function(...Object.keys(names), statements).apply(stack, Object.values(names));
}

const aBucket = (stack: cdk.Stack, id = 'Bucket') =>
  new s3.Bucket(stack, id, { removalPolicy: cdk.RemovalPolicy.DESTROY });

const listOfType = (stack: cdk.Stack, type: string) =>
  Object.entries(getResources(stack)).filter(([, { Type }]) => Type === type);

describe('a resource is deleted before the bucket is emptied', () => {
  function isDeletedFirst(stack: cdk.Stack, dependency: IDependable, condition?: cdk.CfnCondition): boolean {
    const reader = new cdk.CfnResource(stack, 'Reader', { type: 'Custom::Reader' });
    reader.cfnOptions.condition = condition;
    reader.node.addDependency(dependency);

    const [emptier] = theOne(stack, BUCKET_EMPTIER_TYPE);
    return listCreatedBefore(stack, 'Reader').includes(emptier);
  }

  test.each(['ready-made/bucket-emptier.md', 'operate/moving-from-aws-cdk-lib.md'])(
    'if it depends on the bucket of %s',
    (page) => {
      const stack = aStack();
      runSample(stack, page, 'new BucketEmptier');

      expect(isDeletedFirst(stack, stack.node.findChild('Photos'))).toBe(true);
    },
  );

  test('if it depends on the emptier of an imported bucket', () => {
    const stack = aStack();
    runSample(stack, 'ready-made/bucket-emptier.md', 'importedBucketName');

    expect(isDeletedFirst(stack, stack.node.findChild('ExportsEmptier'))).toBe(true);
  });

  test('if it depends on an emptier with the same condition', () => {
    const stack = aStack();
    const condition = new cdk.CfnCondition(stack, 'IsTest', {
      expression: cdk.Fn.conditionEquals(stack.region, 'eu-west-1'),
    });
    const emptier = new kit.BucketEmptier(stack, 'Emptier', { bucket: aBucket(stack), condition });

    expect(isDeletedFirst(stack, emptier, condition)).toBe(true);
  });
});

test("a task between two emptied buckets needs the stack as the emptiers' scope", () => {
  function synthesize(scope: 'stack' | 'bucket'): void {
    const stack = aStack();
    const [first, second] = [aBucket(stack, 'First'), aBucket(stack, 'Second')];
    for (const bucket of [first, second]) {
      new kit.BucketEmptier(scope === 'stack' ? stack : bucket, `${bucket.node.id}Emptier`, { bucket });
    }
    new kit.DeployTask(stack, 'Task', { job: kit.Job.fromHandler(aHandler()), after: [first], before: [second] });
    getResources(stack);
  }

  expect(() => synthesize('bucket')).toThrow('the job depends on it');
  expect(() => synthesize('stack')).not.toThrow();
});

describe("a provider on the vendor's topic restricts the responses of both functions", () => {
  const CUSTOMER = '111122223333';
  const RESTRICTED = { Properties: { Environment: { Variables: { [SENDERS_VARIABLE]: SENDERS_FOREIGN } } } };

  const subscribe = (stack: cdk.Stack, topic: ITopic) =>
    runSample(stack, 'providers/other-accounts.md', 'this.account', { topic });
  const listFunctions = (stack: cdk.Stack) => listOfType(stack, 'AWS::Lambda::Function').map(([, one]) => one);

  test("and writes a policy that keeps the topic's statements", () => {
    const stack = aStack();
    const topic = new Topic(stack, 'Onboarding');
    const principals = [new iam.AccountPrincipal(CUSTOMER)];
    topic.addToResourcePolicy(
      new iam.PolicyStatement({ principals, actions: ['sns:Publish'], resources: [topic.topicArn] }),
    );

    subscribe(stack, topic);

    expect(listFunctions(stack)).toMatchObject([RESTRICTED, RESTRICTED]);
    expect(JSON.stringify(theOne(stack, 'AWS::SNS::TopicPolicy'))).toMatch(new RegExp(`AWS::AccountId.*${CUSTOMER}`));
  });

  test('and writes no policy if the topic is imported', () => {
    const stack = aStack();
    const topic = new Topic(stack, 'Onboarding');

    subscribe(stack, Topic.fromTopicArn(stack, 'Imported', topic.topicArn));
    cdk.Annotations.of(stack).acknowledgeWarning('cdk-custom-resource-kit:topicPolicyNotChanged');

    expect(listFunctions(stack)).toMatchObject([RESTRICTED, RESTRICTED]);
    expect(listOfType(stack, 'AWS::SNS::TopicPolicy')).toEqual([]);
    Annotations.fromStack(stack).hasNoWarning('*', Match.anyValue());
  });
});

describe("an SNS provider that is passed to another account's stack of the app", () => {
  const CUSTOMER = '111122223333';

  function resolveServiceToken(createOptions: (stack: cdk.Stack, key: Key) => kit.SnsTopicOptions): string {
    const app = anApp();
    const platform = new cdk.Stack(app, 'Platform', { env: { account: '444455556666', region: 'eu-west-1' } });
    const shop = new cdk.Stack(app, 'Shop', { env: { account: CUSTOMER, region: 'eu-west-1' } });
    const options = { ...createOptions(platform, new Key(platform, 'Key')), publishers: [CUSTOMER] };
    const provider = aProvider(platform, { transport: kit.ProviderTransport.snsTopic(options) });
    new kit.TypedCustomResource(shop, 'Bob', { provider, resourceType: 'Custom::DatabaseUser' });

    const [, { ServiceToken }] = theOne(shop, 'Custom::DatabaseUser');
    return JSON.stringify(ServiceToken);
  }

  test('fails synthesis with its own topic', () => {
    expect(() => resolveServiceToken((_stack, encryptionKey) => ({ encryptionKey }))).toThrow('cross-environment');
  });

  test('works with a named topic', () => {
    const token = resolveServiceToken((stack, masterKey) => ({
      topic: new Topic(stack, 'Topic', { topicName: 'users', masterKey, enforceSSL: true }),
    }));

    expect(token).toContain(':sns:eu-west-1:444455556666:users');
  });
});

test.each([
  ["is in the role's policies with grantDecrypt", true, 1],
  ["is only in the key's policy otherwise", false, 0],
])("the permission to decrypt a resource's secret %s", (_name, grantsDecrypt, count) => {
  const stack = aStack();
  const key = new Key(stack, 'Key');
  const resource = new kit.TypedCustomResource(stack, 'Bob', {
    provider: aProvider(stack),
    resourceType: 'Custom::User',
  });

  new Secret(stack, 'Secret', { encryptionKey: key }).grantRead(resource);
  if (grantsDecrypt) key.grantDecrypt(resource);

  // CloudFormation deletes a resource before those that it depends on.
  const deletedLater = listCreatedBefore(stack, 'Bob');
  const policies = listOfType(stack, 'AWS::IAM::ManagedPolicy').filter(([id]) => deletedLater.includes(id));
  expect(policies.filter((policy) => JSON.stringify(policy).includes('kms:Decrypt'))).toHaveLength(count);
});

test.each([
  ['a shared role', 12, () => 'deployments0'],
  ['a role that only one of them uses', 2, (index: number) => `deployments${index}`],
])('six stacks with an emptier give %s %d managed policies', (_name, count, nameRole) => {
  const app = anApp();
  const stacks = Array.from({ length: 6 }, (_, index) => new cdk.Stack(app, `Shop${index}`));
  for (const [index, stack] of stacks.entries()) {
    kit.ResourceProvider.configureSharedFunctions(stack, {
      role: iam.Role.fromRoleName(stack, 'Role', nameRole(index)),
    });
    new kit.BucketEmptier(stack, 'Emptier', { bucket: aBucket(stack) });
  }

  const policies = stacks.flatMap((stack) => listOfType(stack, 'AWS::IAM::ManagedPolicy'));

  expect(policies.filter(([, { Properties }]) => String(Properties.Roles) === 'deployments0')).toHaveLength(count);
});

describe("a folder's new prefix", () => {
  function listPolicyIds(createPrefix: (stack: cdk.Stack) => string): string[] {
    const stack = aStack();
    new kit.BucketFolder(stack, 'Pages', {
      bucket: aBucket(stack),
      path: aFolder({ 'index.html': '' }),
      prefix: createPrefix(stack),
    });
    return listOfType(stack, 'AWS::IAM::ManagedPolicy').map(([id]) => id);
  }

  test('gets new policies if it is literal, so the old ones last until the cleanup', () => {
    const old = listPolicyIds(() => 'one/');

    expect(listPolicyIds(() => 'two/').filter((id) => old.includes(id))).toEqual([]);
  });

  test('changes the existing policies if it is a parameter', () => {
    const aParameter = (value: string) => (stack: cdk.Stack) =>
      new cdk.CfnParameter(stack, 'Prefix', { default: value }).valueAsString;

    expect(listPolicyIds(aParameter('two/'))).toEqual(listPolicyIds(aParameter('one/')));
  });
});
