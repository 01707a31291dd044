/** An organization's rule that sends the logs of every function to one log group. */
import { Annotations, Aspects, Fn, Stack, Stage } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import { IConstruct } from 'constructs';
import { AwsCall, DeployTask, Job, ResourceProvider, ResourceProviderProps } from '../../../../src';
import { aHandler, aProvider, aStack, removeTemporaryFolders } from '../../support';

afterAll(removeTemporaryFolders);

const NOTE = 'logGroupNotChecked';

function changeFunctions(scope: IConstruct, change: (resource: lambda.CfnFunction) => void): void {
  Aspects.of(scope).add({ visit: (node) => (node instanceof lambda.CfnFunction ? change(node) : undefined) });
}

function redirect(scope: IConstruct, logGroup: string | undefined): void {
  changeFunctions(scope, (resource) => (resource.loggingConfig = { logFormat: 'JSON', logGroup }));
}

/** Returns the notes about log groups, by the path of their construct. */
function listReports(scope: IConstruct): Record<string, string> {
  Stage.of(scope)?.synth();
  const entries = scope.node.findAll().flatMap(({ node }) => node.metadata.map(({ data }) => [node.path, data]));
  return Object.fromEntries(entries.filter(([, data]) => String(data).includes(NOTE)));
}

const listIds = (scope: IConstruct): string[] =>
  Object.values(listReports(scope)).flatMap((report) => /logGroupNot\w+/.exec(report) ?? []);

function addEveryKind(stack: Stack, options: Pick<ResourceProviderProps, 'logGroup'> = {}): void {
  aProvider(stack, options);
  new AwsCall(stack, 'Call', { identity: [], onCreate: { service: 'SQS', action: 'listQueues' }, resources: ['*'] });
}

test('the note has the fix, and an app that acknowledges the retired warning gets no warning', () => {
  const stack = aStack();
  Annotations.of(stack).acknowledgeWarning('cdk-custom-resource-kit:logGroupNotWritable');
  redirect(aProvider(stack), '/central');

  const { messages } = Stage.of(stack)?.synth().getStackByName('Stack') ?? {};

  const data =
    'An aspect, a mixin or an override has changed the log group of this function, whose logs are lost unless its ' +
    'role can write there. Pass that log group as logGroup to configureSharedFunctions, to your providers and in ' +
    'the functionOptions of your jobs. To keep the log group, override only what you need, such as ' +
    'LoggingConfig.LogFormat.';
  expect(messages).toMatchObject([{ level: 'info', entry: { data: expect.stringContaining(data) } }]);
});

describe.each([
  ['of the stack', (stack: Stack) => new logs.LogGroup(stack, 'Central')],
  ['of another stack', (stack: Stack) => new logs.LogGroup(new Stack(Stage.of(stack), 'Logs'), 'Central')],
  ['that is imported by name', (stack: Stack) => logs.LogGroup.fromLogGroupName(stack, 'Central', '/central')],
  [
    'whose name is exported',
    (stack: Stack) => logs.LogGroup.fromLogGroupName(stack, 'Central', Fn.importValue('central')),
  ],
])('a log group %s', (_name, create) => {
  test('is reported', () => {
    const stack = aStack();
    addEveryKind(stack);
    redirect(stack, create(stack).logGroupName);

    expect(listIds(stack)).toEqual([NOTE, NOTE, NOTE]);
  });

  test('is not reported once it is passed as logGroup', () => {
    const stack = aStack();
    const logGroup = create(stack);
    ResourceProvider.configureSharedFunctions(stack, { logGroup });
    addEveryKind(stack, { logGroup });
    redirect(stack, logGroup.logGroupName);

    expect(listIds(stack)).toEqual([]);
  });
});

test("a rule that drops the log group sends the logs to Lambda's default, which is reported", () => {
  const provider = aProvider(aStack(), { functionName: 'users' });
  redirect(provider, undefined);

  expect(listIds(provider)).toEqual([NOTE]);
});

test.each([
  [false, [NOTE]],
  [true, []],
])("a job's function is checked, too. With the log group in its functionOptions: %s", (isPassed, ids) => {
  const stack = aStack();
  const logGroup = new logs.LogGroup(stack, 'Central');
  const job = Job.fromHandler(aHandler(), { functionOptions: isPassed ? { logGroup } : {} });
  const task = new DeployTask(stack, 'Task', { job });
  redirect(task, logGroup.logGroupName);

  expect(listIds(task)).toEqual(ids);
});

test('a rule that keeps the log group is not reported', () => {
  const provider = aProvider(aStack());
  changeFunctions(provider, (resource) => resource.addPropertyOverride('LoggingConfig.LogFormat', 'JSON'));

  expect(listIds(provider)).toEqual([]);
});
