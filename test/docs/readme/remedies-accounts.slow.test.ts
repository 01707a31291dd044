/** Follows the manual's remedies for new and governed accounts, and for the CDK's commands that skip custom resources. */
import { Duration, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { aResource, InProcessStack, RETAIN } from './in-process-stack';
import { findSample, runSample } from './run-sample';
import { defineHandler } from '../../../lambda/runtime';
import { bucketEmptier } from '../../../lambda/s3/emptier/contract';
import { createMethods } from '../../../lambda/s3/emptier/methods';
import { realDeps } from '../../../lambda/s3/shared/deps';
import * as kit from '../../../src';
import { EMPTIER_TAG } from '../../../src/wire/s3';
import { aRelease, Resource, s3, site, SUCCESS, useServers } from '../../lambda/s3/folder/function';
import { aFolder, aHandler, anApp, aProvider, aStack, getResources, removeTemporaryFolders } from '../../src/support';

afterAll(removeTemporaryFolders);

interface OwnOptions {
  readonly memorySize?: number;
  readonly reservedConcurrentExecutions?: number;
}

/** Adds each ready-made resource, and a provider and a job with these options. */
function addEverything(stack: Stack, { memorySize, reservedConcurrentExecutions }: OwnOptions = {}): Stack {
  const bucket = new Bucket(stack, 'Bucket', { removalPolicy: RemovalPolicy.DESTROY });
  new kit.BucketFolder(stack, 'Folder', { bucket, path: aFolder({ 'index.html': '' }) });
  new kit.BucketObject(stack, 'Object', { bucket, key: 'a', source: kit.ObjectSource.string('a') });
  new kit.BucketEmptier(stack, 'Emptier', { bucket });
  new kit.AwsCall(stack, 'Call', { onCreate: { service: 'SQS', action: 'listQueues' }, resources: ['*'] });
  aProvider(stack, { memorySize, reservedConcurrentExecutions, totalTimeout: Duration.hours(1) });
  const job = kit.Job.fromHandler(aHandler(), { memorySize, functionOptions: { reservedConcurrentExecutions } });
  new kit.DeployTask(stack, 'Task', { job });
  return stack;
}

/** Lists the functions that a new account rejects, by the beginning of their logical IDs. */
function listRejected(stack: Stack): string[] {
  return Object.entries(getResources(stack))
    .filter(([, { Type }]) => Type === 'AWS::Lambda::Function')
    .filter(([, { Properties }]) => Number(Properties.MemorySize) > 512 || 'ReservedConcurrentExecutions' in Properties)
    .map(([id]) => id.replace(/Function\w{8}$/, ''))
    .sort();
}

describe('in a new account', () => {
  const aSmallStack = () => runSample(aStack(), 'operate/troubleshooting.md', 'memorySize');

  test('only the two functions that the manual names are rejected', () => {
    expect(listRejected(addEverything(aStack()))).toEqual([
      'ResourceProviderBucketEmptier',
      'ResourceProviderBucketFolder',
    ]);
  });

  test("the printed remedy is enough if the app's provider and job have the defaults", () => {
    expect(listRejected(addEverything(aSmallStack()))).toEqual([]);
  });

  test.each([
    [{ memorySize: 1024 }, ['Provider', 'TaskJob']],
    [{ reservedConcurrentExecutions: 1 }, ['Provider', 'TaskJob']],
    [{ memorySize: 512 }, []],
  ])('a provider and a job with %j need a remedy of their own: %j', (options, rejected) => {
    expect(listRejected(addEverything(aSmallStack(), options))).toEqual(rejected);
  });
});

test.each([
  [
    'in cdk.json',
    () => new Stack(anApp(JSON.parse(findSample('providers/compliance.md', 'json', 'context'))), 'Stack'),
  ],
  ['on a stack', () => runSample(aStack(), 'providers/compliance.md', 'setContext')],
])("with the printed value %s, each state machine has what Control Tower's controls require", (_where, createStack) => {
  const template = Template.fromStack(addEverything(createStack()));

  template.resourceCountIs('AWS::StepFunctions::StateMachine', 2);
  template.allResourcesProperties('AWS::StepFunctions::StateMachine', {
    LoggingConfiguration: { Level: 'ALL', Destinations: [{}] },
    TracingConfiguration: { Enabled: true },
  });
});

describe('moving a bucket with cdk refactor', () => {
  useServers();

  const BUCKET = { Type: 'AWS::S3::Bucket', Properties: { BucketName: 'photos' } };

  test.each([
    ['gets no Delete if it was retained first', RETAIN, 0],
    ['gets one otherwise', {}, 1],
  ])('a folder that is removed %s', async (_name, attributes, deletes) => {
    const remove = jest.fn();
    const stack = new InProcessStack(defineHandler({ apply: async () => undefined, delete: remove }));
    await stack.deploy({ Bucket: BUCKET, Folder: aResource({}) });

    await stack.deploy({ Bucket: BUCKET, Folder: aResource({}, attributes) });
    expect(await stack.deploy({ Bucket: BUCKET })).toBe('UPDATE_COMPLETE');

    expect(remove).toHaveBeenCalledTimes(deletes);
  });

  test('removing the emptier deletes nothing', async () => {
    const deps = {
      ...realDeps,
      readStackPhase: async () => undefined,
      findBucketInStack: async () => 'Bucket',
      isBucketStaying: async () => false,
      isStackDeleting: async () => false,
      readTemplateResources: async () => ({}),
    };
    const stack = new InProcessStack(defineHandler(bucketEmptier, createMethods(deps)));
    stack.onOperation = (logicalId, _operation, { Tags }) => {
      if (logicalId === 'Bucket') s3.bucket.tags = Tags === undefined ? {} : { [EMPTIER_TAG]: 'Emptier' };
    };
    s3.bucket.fill(3);
    await stack.deploy({
      Bucket: { ...BUCKET, Properties: { ...BUCKET.Properties, Tags: [{ Key: EMPTIER_TAG, Value: 'Emptier' }] } },
      Emptier: { ...aResource({ bucketName: { Ref: 'Bucket' } }), Type: bucketEmptier.resourceType },
    });

    expect(await stack.deploy({ Bucket: BUCKET })).toBe('UPDATE_COMPLETE');

    expect([stack.cloud.requests.at(-1)?.RequestType, s3.bucket.size]).toEqual(['Delete', 3]);
  });

  describe('the folder in the new stack', () => {
    const FILES = { 'index.html': 'two', 'two.js': '' };
    const StackId = 'arn:aws:cloudformation:eu-west-1:111122223333:stack/New/0a1b2c3d';
    const aNewFolder = () => new Resource('Site', 'Folder', { StackId });

    beforeEach(async () => {
      const old = new Resource();
      await old.create(aRelease({ 'index.html': 'one', 'one.js': '' }));
      await old.update(aRelease(FILES));
    });

    test('fails without overwrite', async () => {
      expect((await aNewFolder().create(aRelease(FILES))).Reason).toMatch(
        /that the resource Site-\w+ wrote.*overwrite: true/,
      );
    });

    test('takes over the files of its release, and leaves those of earlier ones', async () => {
      const folder = aNewFolder();

      expect(await folder.create(aRelease(FILES, { overwrite: true }))).toMatchObject(SUCCESS);
      expect(await folder.update(aRelease(FILES))).toMatchObject(SUCCESS);
      expect(site()).toEqual({ ...FILES, 'one.js': '' });

      await folder.delete();
      expect(site()).toEqual({ 'one.js': '' });
    });
  });
});
