/** Follows the manual's advice for accounts that restrict functions or roles, and on grants to calls and around tasks. */
import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { App, Duration, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import { Vpc } from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Bucket } from 'aws-cdk-lib/aws-s3';
import { Queue } from 'aws-cdk-lib/aws-sqs';
import { runSample } from './run-sample';
import * as kit from '../../../src';
import { aCall, listPermissions, readTemplates } from '../../src/composition/support';
import { aFunction } from '../../src/deploy-task/support';
import {
  aFolder,
  aHandler,
  anApp,
  aProvider,
  aStack,
  captureMessage,
  getResources,
  removeTemporaryFolders,
} from '../../src/support';

afterAll(removeTemporaryFolders);

const aUser = (stack: Stack, id: string, provider: kit.ResourceProvider): kit.TypedCustomResource =>
  new kit.TypedCustomResource(stack, id, { provider, resourceType: 'Custom::User' });

/** Adds each ready-made resource, a provider that polls, and a nested stack with a call. */
function addEverything(stack: Stack): NestedStack {
  const bucket = new Bucket(stack, 'Bucket', { removalPolicy: RemovalPolicy.DESTROY });
  new kit.BucketFolder(stack, 'Folder', { bucket, path: aFolder({ 'index.html': '' }) });
  new kit.BucketObject(stack, 'Object', { bucket, key: 'a', source: kit.ObjectSource.string('a') });
  new kit.BucketEmptier(stack, 'Emptier', { bucket });
  new kit.DeployTask(stack, 'Task', { job: kit.Job.fromHandler(aHandler()) });
  bucket.grantRead(aUser(stack, 'User', aProvider(stack, { totalTimeout: Duration.hours(1) })));

  const nested = new NestedStack(stack, 'Api');
  aCall(nested, 'Call');
  return nested;
}

test('the printed blueprint puts every function in the VPC, without a warning about it', () => {
  const stack = aStack();
  const vpc = new Vpc(stack, 'Vpc', { restrictDefaultSecurityGroup: false });

  runSample(stack, 'providers/compliance.md', '...props, vpc', { declared: { vpc } });
  const nested = addEverything(stack);
  const provider = new kit.RelayProvider(stack, 'Relay', { handler: aFunction(stack) });
  new kit.TypedCustomResource(stack, 'Relayed', { provider, resourceType: 'Custom::User' });

  const resources = [stack, nested].flatMap((one) => Object.entries(getResources(one)));
  const functions = resources.filter(([, { Type }]) => Type === 'AWS::Lambda::Function');
  expect(functions.filter(([id]) => id.includes('Responder'))).toHaveLength(2);
  expect(functions.filter(([id]) => id.includes('Front'))).toHaveLength(1);
  expect(functions.filter(([, { Properties }]) => !Properties.VpcConfig)).toEqual([]);
  Annotations.fromStack(stack).hasNoWarning('*', Match.stringLikeRegexp('responderInVpc'));
});

describe('if you may create no roles or policies', () => {
  /** With `customizeRoles`, aws-cdk-lib can synthesize an app only once. */
  function synthesize(stack: Stack): { errors: unknown[]; templates: string } {
    const app = stack.node.root;
    assert(app instanceof App);
    const templates = Object.values(readTemplates(app)).join();
    const { messages } = app.synth().getStackByName(stack.stackName);
    return { errors: messages.filter(({ level }) => level === 'error'), templates };
  }

  test("the error for an immutable role names Role.customizeRoles, and the manual's sample then leaves none", () => {
    const first = aStack();
    const role = iam.Role.fromRoleName(first, 'Role', 'shop-provider', { mutable: false });
    expect(captureMessage(() => aProvider(first, { role }))).toContain('use Role.customizeRoles instead');

    const stack = aStack();
    runSample(stack, 'providers/compliance.md', 'customizeRoles(');
    new Queue(stack, 'Queue').grantPurge(aUser(stack, 'User', aProvider(stack)));

    const { errors, templates } = synthesize(stack);
    expect(errors).toEqual([]);
    expect(templates).not.toContain('AWS::IAM::');
    expect(templates).toContain('role/shop-provider');
  });

  test('synthesis fails until every role of the report has a name', () => {
    const define = (app: App, usePrecreatedRoles: Record<string, string>): Stack => {
      const stack = new Stack(app, 'Shop');
      iam.Role.customizeRoles(stack, { usePrecreatedRoles });
      addEverything(stack);
      return stack;
    };
    const app = anApp();
    expect(synthesize(define(app, {})).errors).not.toEqual([]);

    const report = readFileSync(path.join(app.outdir, 'iam-policy-report.txt'), 'utf8');
    const missing = [...report.matchAll(/<missing role> \((.+)\)/g)].map(([, role], n) => [role, `shop-${n}`]);
    const { errors, templates } = synthesize(define(anApp(), Object.fromEntries(missing)));

    expect(errors).toEqual([]);
    expect(templates).not.toContain('AWS::IAM::');
  });
});

test('a call gets iam:PassRole only from the printed grant', () => {
  const mayPassRole = (isGranted: boolean): boolean => {
    const stack = aStack();
    const scheduleRole = new iam.Role(stack, 'Role', {
      assumedBy: new iam.ServicePrincipal('scheduler.amazonaws.com'),
    });
    const parameters = { Name: 'report', Target: { RoleArn: scheduleRole.roleArn } };
    const onCreate = { service: 'Scheduler', action: 'createSchedule', parameters };
    const createSchedule = new kit.AwsCall(stack, 'Schedule', { identity: ['report'], onCreate, resources: ['*'] });
    if (isGranted) {
      runSample(stack, 'providers/permissions.md', 'grantPassRole', { declared: { createSchedule, scheduleRole } });
    }

    return listPermissions(createSchedule).some((permission) => permission.includes('iam:PassRole'));
  };

  expect([mayPassRole(false), mayPassRole(true)]).toEqual([false, true]);
});

test('a task precedes a function that is granted to another resource, if that is constructed after the task', () => {
  const synthesize = (order: readonly ('task' | 'resource')[]): void => {
    const stack = aStack();
    const provider = aProvider(stack);
    const earlier = aUser(stack, 'Earlier', provider);
    new Queue(stack, 'Queue').grantPurge(earlier);
    const web = aFunction(stack, 'Web');
    const job = kit.Job.lambdaFunction(aFunction(stack, 'Migration'));

    for (const next of order) {
      if (next === 'task') new kit.DeployTask(stack, 'Migrate', { job, after: [earlier], before: [web] });
      else web.grantInvoke(aUser(stack, 'Later', provider));
    }
    getResources(stack);
  };

  expect(() => synthesize(['resource', 'task'])).toThrow('the job depends on it');
  expect(() => synthesize(['task', 'resource'])).not.toThrow();
});
