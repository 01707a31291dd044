/** The context value that turns on logging and tracing for the library's state machines. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Aspects, Duration, NestedStack, PropertyInjectors, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Annotations, Match } from 'aws-cdk-lib/assertions';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { DeployTask, Job, ResourceProvider } from '../../../../src';
import {
  anApp,
  aProvider,
  getResources,
  listCreatedBefore,
  listTypes,
  removeTemporaryFolders,
  theOne,
} from '../../support';

afterAll(removeTemporaryFolders);

const KEY = 'cdk-custom-resource-kit:logAndTraceStateMachines';
const STATE_MACHINE = 'AWS::StepFunctions::StateMachine';
const LOG_GROUP = 'AWS::Logs::LogGroup';
const POLICY = 'AWS::IAM::ManagedPolicy';
const [POLLING, INVOKER] = [/^CustomResourceKitResponderStateMachine/, /^SeedInvoker/];

const aStackWith = (value: unknown) => new Stack(anApp({ context: { [KEY]: value } }), 'Stack');

/** Adds both kinds of state machine. */
function addTask(stack: Stack): Stack {
  new DeployTask(stack, 'Seed', { job: Job.lambdaFunction(lambda.Function.fromFunctionName(stack, 'Fn', 'seed')) });
  return stack;
}

const readLogging = (stack: Stack, owner: RegExp) => theOne(stack, STATE_MACHINE, owner)[1].LoggingConfiguration;
const readLevels = (stack: Stack) => [POLLING, INVOKER].map((owner) => readLogging(stack, owner)?.Level);

describe.each([
  ['polling', POLLING],
  ['invoking', INVOKER],
])('the %s state machine', (_name, owner) => {
  const stack = addTask(aStackWith(true));

  test('is traced, and logs all events without execution data', () => {
    const LogGroupArn = { 'Fn::GetAtt': [theOne(stack, LOG_GROUP, owner)[0], 'Arn'] };

    expect(theOne(stack, STATE_MACHINE, owner)[1]).toMatchObject({
      TracingConfiguration: { Enabled: true },
      LoggingConfiguration: {
        Level: 'ALL',
        IncludeExecutionData: false,
        Destinations: [{ CloudWatchLogsLogGroup: { LogGroupArn } }],
      },
    });
  });

  test("names its log group after the policy, with the prefix that spares the account's resource policy", () => {
    const [policy, { ManagedPolicyName }] = theOne(stack, POLICY, owner);
    const generatedName = { 'Fn::Select': [1, { 'Fn::Split': [':policy/', { Ref: policy }] }] };

    expect(ManagedPolicyName).toBeUndefined();
    expect(theOne(stack, LOG_GROUP, owner)[1]).toEqual({
      LogGroupName: { 'Fn::Join': ['', ['/aws/vendedlogs/states/', generatedName]] },
      RetentionInDays: 14,
    });
  });

  test('waits until its role has the permissions, also with an existing log group', () => {
    const central = aStackWith(true);
    const logGroup = logs.LogGroup.fromLogGroupName(central, 'Logs', 'central');
    ResourceProvider.configureSharedFunctions(central, { logGroup });
    addTask(central);

    const [stateMachine, { RoleArn }] = theOne(central, STATE_MACHINE, owner);
    const [policy, { Roles, PolicyDocument }] = theOne(central, POLICY, owner);
    expect(listCreatedBefore(central, stateMachine)).toContain(policy);
    expect(Roles).toEqual([{ Ref: RoleArn['Fn::GetAtt'][0] }]);
    expect(JSON.stringify(PolicyDocument)).toMatch(/logs:CreateLogDelivery.*xray:PutTraceSegments/);
    expect(JSON.stringify(readLogging(central, owner))).toContain(':log-group:central:*');
    expect(listTypes(central)).not.toContain(LOG_GROUP);
  });
});

test('without the value, the state machines have no configuration, log group or managed policy', () => {
  const stack = addTask(aStackWith(undefined));

  expect(JSON.stringify(getResources(stack))).not.toMatch(/Configuration":\{"(Level|Enabled)|vendedlogs|LogDelivery/);
});

test('false turns both off explicitly, because a deployed state machine would keep them otherwise', () => {
  const stack = addTask(aStackWith('false'));

  expect(readLevels(stack)).toEqual(['OFF', 'OFF']);
  expect(theOne(stack, STATE_MACHINE, INVOKER)[1].TracingConfiguration).toEqual({ Enabled: false });
  expect(listTypes(stack)).toEqual(listTypes(addTask(aStackWith(undefined))));
});

test('a value that is not a boolean is rejected', () => {
  expect(() => addTask(aStackWith('ALL'))).toThrow(
    `Stack: The context value ${KEY} must be true or false, but it is "ALL". Correct or remove it.`,
  );
});

test('the value on a stack reaches its nested stacks, and no other stack', () => {
  const app = anApp();
  const [parent, other] = [new Stack(app, 'Parent'), new Stack(app, 'Other')];
  parent.node.setContext(KEY, 'true');

  const stacks = [parent, new NestedStack(parent, 'Nested'), other].map(addTask);

  expect(stacks.map((stack) => readLevels(stack).join())).toEqual(['ALL,ALL', 'ALL,ALL', ',']);
  expect(() => other.node.setContext(KEY, true)).toThrow('Cannot set context after children have been added');
});

test('the log groups have the retention, removal policy and key of the shared functions', () => {
  const stack = aStackWith(true);
  const logKey = new kms.Key(stack, 'Key');
  const logRetention = logs.RetentionDays.ONE_YEAR;
  ResourceProvider.configureSharedFunctions(stack, { logKey, logRetention, logRemovalPolicy: RemovalPolicy.RETAIN });
  addTask(stack);

  for (const owner of [POLLING, INVOKER]) {
    expect(getResources(stack)[theOne(stack, LOG_GROUP, owner)[0]]).toMatchObject({
      DeletionPolicy: 'Retain',
      Properties: { RetentionInDays: 365, KmsKeyId: stack.resolve(logKey.keyArn) },
    });
  }
});

test.each([true, undefined])('executionKey allows log delivery only with the value (%s)', (value) => {
  const stack = aStackWith(value);

  aProvider(stack, { totalTimeout: Duration.hours(1), executionKey: new kms.Key(stack, 'Key') });

  const delivery = { Action: 'kms:Decrypt', Principal: { Service: 'delivery.logs.amazonaws.com' } };
  expect(theOne(stack, 'AWS::KMS::Key')[1].KeyPolicy.Statement.slice(1)).toMatchObject(value ? [delivery] : []);
  expect(JSON.stringify(theOne(stack, 'AWS::IAM::Policy', POLLING))).toContain('kms:GenerateDataKey');
});

test('with precreated roles, the report lists the permissions, and the log groups are named after the stack', () => {
  const app = anApp({ context: { [KEY]: true } });
  const [polling, invoker] = ['Stack/CustomResourceKitResponder/StateMachine/Role', 'Stack/Seed/InvokerRole'];
  const roles = [polling, invoker, 'Stack/CustomResourceKitResponder/Role', 'Stack/ResourceProvider-AwsCall/Role'];
  iam.Role.customizeRoles(app, { usePrecreatedRoles: Object.fromEntries(roles.map((path, at) => [path, `r${at}`])) });
  const stack = addTask(new Stack(app, 'Stack'));

  const report: { readonly roles: { readonly roleConstructPath: string }[] } = JSON.parse(
    readFileSync(join(app.synth().directory, 'iam-policy-report.json'), 'utf8'),
  );

  const logging = report.roles.filter((role) => JSON.stringify(role).includes('logs:CreateLogDelivery'));
  expect(logging.map(({ roleConstructPath }) => roleConstructPath).sort()).toEqual([polling, invoker]);
  expect(listTypes(stack).filter((type) => type.startsWith('AWS::IAM::'))).toEqual([]);
  const names = [POLLING, INVOKER].map((owner) => JSON.stringify(theOne(stack, LOG_GROUP, owner)[1].LogGroupName));
  expect(new Set(names).size).toBe(2);
  for (const name of names) expect(name).toMatch(/vendedlogs\/states.*AWS::StackId/);
});

describe('execution data that the app asks for', () => {
  const WAYS: Record<string, (stack: Stack) => void> = {
    'a blueprint': (stack) => {
      const logOptions = { destination: new logs.LogGroup(stack, 'Logs'), includeExecutionData: true };
      PropertyInjectors.of(stack).add({
        constructUniqueId: sfn.StateMachine.PROPERTY_INJECTION_ID,
        inject: (props) => ({ ...props, logs: logOptions }),
      });
    },
    'an aspect': (stack) =>
      Aspects.of(stack.node.root).add({
        visit: (node) => {
          if (!(node instanceof sfn.CfnStateMachine)) return;
          node.addPropertyOverride('LoggingConfiguration', { Level: 'ERROR', IncludeExecutionData: true });
        },
      }),
  };

  test.each(Object.entries(WAYS))('with %s is not logged where it has the ResponseURL', (_name, askForData) => {
    const stack = aStackWith(undefined);
    askForData(stack);
    addTask(stack);

    expect(readLogging(stack, POLLING)).toMatchObject({ Level: 'ERROR', IncludeExecutionData: false });
    expect(readLogging(stack, INVOKER)).toMatchObject({ Level: 'ERROR', IncludeExecutionData: true });
    Annotations.fromStack(stack).hasInfo('*', Match.stringLikeRegexp('logs without execution data'));
  });
});
