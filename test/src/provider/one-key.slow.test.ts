/**
 * Uses one KMS key for everything, as many companies do, even where a grant adds the function's role to the key's
 * policy.
 */
import { Aspects, Duration, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import * as dynamodb from 'aws-cdk-lib/aws-dynamodb';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as s3 from 'aws-cdk-lib/aws-s3';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import {
  BucketObject,
  ObjectSource,
  ProviderTransport,
  ResourceProvider,
  ResourceProviderProps,
  TypedCustomResource,
} from '../../../src';
import { checkNotCircular } from '../../support/circular';
import { runLifecycle } from '../run-lifecycle';
import { aProvider, aStack, listDependsOn, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

/** Every way to give a provider a key. */
const USES: Record<string, (key: kms.IKey) => Partial<ResourceProviderProps>> = {
  'no option': () => ({}),
  'an aspect that gives it to every function': (key) => {
    Aspects.of(Stack.of(key)).add({
      visit: (node) => {
        if (node instanceof lambda.CfnFunction) node.kmsKeyArn = key.keyArn;
      },
    });
    return {};
  },
  'the shared functions': (key) => {
    ResourceProvider.configureSharedFunctions(Stack.of(key), { environmentEncryption: key, logKey: key });
    return {};
  },
  environmentEncryption: (key) => ({ environmentEncryption: key }),
  logKey: (key) => ({ logKey: key }),
  executionKey: (key) => ({ executionKey: key, totalTimeout: Duration.minutes(40) }),
  "the topic's encryptionKey": (key) => ({ transport: ProviderTransport.snsTopic({ encryptionKey: key }) }),
  'every option': (key) => ({
    environmentEncryption: key,
    logKey: key,
    executionKey: key,
    totalTimeout: Duration.minutes(40),
    transport: ProviderTransport.snsTopic({ encryptionKey: key }),
  }),
};

/** Grants on resources that the same key encrypts. */
const GRANTS: Record<string, (stack: Stack, key: kms.Key, grantee: iam.IGrantable) => unknown> = {
  'a bucket': (stack, encryptionKey, grantee) =>
    new s3.Bucket(stack, 'Bucket', { encryptionKey }).grantReadWrite(grantee),
  'a queue': (stack, encryptionMasterKey, grantee) => {
    const queue = new sqs.Queue(stack, 'Queue', { encryptionMasterKey });
    queue.grantSendMessages(grantee);
    queue.grantConsumeMessages(grantee);
  },
  'a secret': (stack, encryptionKey, grantee) => {
    const secret = new secretsmanager.Secret(stack, 'Secret', { encryptionKey });
    secret.grantRead(grantee);
    secret.grantWrite(grantee);
  },
  'an object': (stack, encryptionKey, grantee) => {
    const bucket = new s3.Bucket(stack, 'Bucket', { encryptionKey });
    new BucketObject(stack, 'Object', { bucket, key: 'a', source: ObjectSource.string('a'), encryptionKey });
    bucket.grantRead(grantee, 'a');
  },
  'a table': (stack, encryptionKey, grantee) =>
    new dynamodb.Table(stack, 'Table', {
      partitionKey: { name: 'id', type: dynamodb.AttributeType.STRING },
      encryptionKey,
    }).grantReadWriteData(grantee),
  'the key itself, by its policy': (_stack, key, { grantPrincipal }) =>
    key.addToResourcePolicy(
      new iam.PolicyStatement({ principals: [grantPrincipal], actions: ['kms:Decrypt'], resources: ['*'] }),
    ),
};

describe.each(Object.entries(USES))('the key of %s', (_use, createProps) => {
  test.each(Object.entries(GRANTS))('can also encrypt %s that the handler is granted', (_grant, grant) => {
    for (const toProvider of [true, false]) {
      const stack = aStack();
      const key = new kms.Key(stack, 'Key');
      const provider = aProvider(stack, createProps(key));
      const resource = new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User' });
      grant(stack, key, toProvider ? provider : resource);

      expect(() =>
        checkNotCircular(Template.fromStack(stack, { skipCyclicalDependenciesCheck: true }).toJSON()),
      ).not.toThrow();
    }
  });
});

test('permissions that move from the role to a separate policy are created before the function', () => {
  const stack = aStack();
  const key = new kms.Key(stack, 'Key');
  const provider = aProvider(stack, { environmentEncryption: key, logKey: key, functionName: 'users' });
  new secretsmanager.Secret(stack, 'Secret', { encryptionKey: key }).grantRead(provider);

  const [separatePolicy, { PolicyDocument }] = theOne(stack, 'AWS::IAM::Policy', /^ProviderRole/);
  const [, { Policies }] = theOne(stack, 'AWS::IAM::Role', /^Provider/);
  const listActions = ({ Statement }: { Statement: { Action: string }[] }) => Statement.flatMap(({ Action }) => Action);
  expect(listActions(PolicyDocument)).toEqual(['logs:CreateLogStream', 'logs:PutLogEvents', 'kms:Decrypt']);
  expect(listActions(Policies[0].PolicyDocument)).toEqual(['lambda:InvokeFunction']);
  expect(listDependsOn(stack, theOne(stack, 'AWS::Lambda::Function', /^Provider/)[0])).toContain(separatePolicy);
});

test('a grant can be added later, and removed again', async () => {
  const version = (isGranted: boolean) => (stack: Stack) => {
    const encryptionKey = new kms.Key(stack, 'Key');
    const provider = aProvider(stack, { environmentEncryption: encryptionKey, logKey: encryptionKey });
    new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User' });
    const secret = new secretsmanager.Secret(stack, 'Secret', { encryptionKey });
    if (isGranted) secret.grantRead(provider);
  };

  const watched = /^(?:User|ProviderRolePolicy.*)$/;
  const events = await runLifecycle(watched, version(false), version(true), version(false));

  const [created, deleted] = [/^CREATE ProviderRolePolicy/, /^DELETE ProviderRolePolicy/];
  expect(events).toEqual([
    'CREATE User',
    expect.stringMatching(created),
    expect.stringMatching(deleted),
    'DELETE User',
  ]);
});
