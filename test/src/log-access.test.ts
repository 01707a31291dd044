/** An organization's rule that sends the logs of every function to one log group. */
import { Aspects, CfnParameter, Fn, Stack, Stage } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import { IConstruct } from 'constructs';
import { aHandler, aProvider, aStack, removeTemporaryFolders } from './support';
import { AwsCall, DeployTask, Job, ResourceProvider, ResourceProviderProps } from '../../src';

afterAll(removeTemporaryFolders);

const [WARNING, NOTE] = ['logGroupNotWritable', 'logGroupNotChecked'];

function changeFunctions(scope: IConstruct, change: (resource: lambda.CfnFunction) => void): void {
  Aspects.of(scope).add({ visit: (node) => (node instanceof lambda.CfnFunction ? change(node) : undefined) });
}

function redirect(scope: IConstruct, logGroup: string | undefined): void {
  changeFunctions(scope, (resource) => (resource.loggingConfig = { logFormat: 'JSON', logGroup }));
}

/** Returns the warnings and notes about log groups, by the path of their construct. */
function listReports(scope: IConstruct): Record<string, string> {
  Stage.of(scope)?.synth();
  const entries = scope.node.findAll().flatMap(({ node }) => node.metadata.map(({ data }) => [node.path, data]));
  return Object.fromEntries(entries.filter(([, data]) => /logGroupNot(?:Writable|Checked)/.test(String(data))));
}

const listIds = (scope: IConstruct): string[] =>
  Object.values(listReports(scope)).flatMap((report) => /logGroupNot\w+/.exec(report) ?? []);

function addEveryKind(stack: Stack, options: Pick<ResourceProviderProps, 'logGroup'> = {}): void {
  aProvider(stack, options);
  new AwsCall(stack, 'Call', { identity: [], onCreate: { service: 'SQS', action: 'listQueues' }, resources: ['*'] });
}

test('each function that cannot write to its new log group gets a warning', () => {
  const stack = aStack();
  addEveryKind(stack);
  redirect(stack, new logs.LogGroup(stack, 'Central').logGroupName);

  const message =
    'An aspect, a mixin or an override sends the logs of this function to the log group <Stack/Central/Resource>. No ' +
    'policy of the app lets the function write there. Pass that log group as logGroup to configureSharedFunctions, ' +
    "to your providers and in the functionOptions of your jobs. Or allow the function's role to write to it. " +
    '[ack: cdk-custom-resource-kit:logGroupNotWritable]';
  expect(listReports(stack)).toEqual({
    'Stack/CustomResourceKitResponder/Function': message,
    'Stack/Provider/Function': message,
    'Stack/ResourceProvider-AwsCall/Function': message,
  });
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

    expect(listIds(stack)).toEqual([WARNING, WARNING, WARNING]);
  });

  test('is not reported once it is passed as logGroup', () => {
    const stack = aStack();
    const logGroup = create(stack);
    ResourceProvider.configureSharedFunctions(stack, { logGroup });
    addEveryKind(stack, { logGroup });
    redirect(stack, logGroup.logGroupName);

    expect(listIds(stack)).toEqual([]);
  });

  test('is not reported once the roles may write to it', () => {
    const stack = aStack();
    const logGroup = create(stack);
    addEveryKind(stack);
    for (const one of stack.node.findAll()) if (one instanceof lambda.Function) logGroup.grantWrite(one);
    redirect(stack, logGroup.logGroupName);

    expect(listIds(stack)).toEqual([]);
  });
});

test.each([
  [false, [WARNING]],
  [true, []],
])('an override that names a logical ID counts, with a grant: %s', (isGranted, ids) => {
  const stack = aStack();
  const logGroup = new logs.CfnLogGroup(stack, 'Central');
  const provider = aProvider(stack);
  if (isGranted) provider.grantPrincipal.addToPrincipalPolicy(allow('logs:*', logGroup.attrArn));
  changeFunctions(provider, (resource) => resource.addPropertyOverride('LoggingConfig.LogGroup', { Ref: 'Central' }));

  expect(listIds(provider)).toEqual(ids);
});

test("a rule that drops the log group sends the logs to Lambda's default, which is reported", () => {
  const provider = aProvider(aStack(), { functionName: 'users' });
  redirect(provider, undefined);

  expect(Object.values(listReports(provider))).toEqual([expect.stringMatching(/\/aws\/lambda\/users\. No policy/)]);
});

test.each([
  [false, [WARNING]],
  [true, []],
])("a job's function is checked, too. With the log group in its functionOptions: %s", (isPassed, ids) => {
  const stack = aStack();
  const logGroup = new logs.LogGroup(stack, 'Central');
  const job = Job.fromHandler(aHandler(), { functionOptions: isPassed ? { logGroup } : {} });
  const task = new DeployTask(stack, 'Task', { job });
  redirect(task, logGroup.logGroupName);

  expect(listIds(task)).toEqual(ids);
});

test('a rule that drops a named log group is told to keep it', () => {
  const stack = aStack();
  const provider = aProvider(stack, { logGroup: logs.LogGroup.fromLogGroupName(stack, 'Central', '/central') });
  redirect(provider, undefined);

  expect(Object.values(listReports(provider))).toEqual([
    expect.stringMatching(/lambda\/<Stack\/Provider\/Function\/Resource>\. No policy.*LoggingConfig\.LogFormat/),
  ]);
});

test('a rule that keeps the log group is not reported', () => {
  const provider = aProvider(aStack());
  changeFunctions(provider, (resource) => resource.addPropertyOverride('LoggingConfig.LogFormat', 'JSON'));

  expect(listIds(provider)).toEqual([]);
});

function allow(action: string, resource: string): iam.PolicyStatement {
  return new iam.PolicyStatement({ actions: [action], resources: [resource] });
}

describe('for the log group /org/central, a role with', () => {
  const grant = (action: string, resource: string) => (role: iam.IRole) =>
    role.addToPrincipalPolicy(allow(action, resource));
  const manage = (name: string) => (role: iam.IRole) =>
    role.addManagedPolicy(iam.ManagedPolicy.fromAwsManagedPolicyName(name));

  test.each<[string, (role: iam.IRole, stack: Stack) => unknown, string[]]>([
    ['all resources', grant('logs:*', '*'), []],
    ['no permission to create a stream', grant('logs:Put*', '*'), [WARNING]],
    [
      'a grant through an import of itself',
      (role, stack) => grant('logs:*', '*')(iam.Role.fromRoleArn(stack, 'Imported', role.roleArn)),
      [NOTE],
    ],
    ['a prefix', grant('logs:*', 'arn:aws:logs:*:*:log-group:/org/*'), []],
    ["AWS's basic policy", manage('service-role/AWSLambdaBasicExecutionRole'), []],
    [
      'a managed policy of the app',
      (role, stack) => role.addManagedPolicy(new iam.ManagedPolicy(stack, 'Logs', { statements: [allow('*', '*')] })),
      [],
    ],
    ['another prefix', grant('logs:*', 'arn:aws:logs:*:*:log-group:/team/*'), [WARNING]],
    ['only the permission to read', grant('logs:GetLogEvents', '*'), [WARNING]],
    ['an unknown managed policy', manage('CloudWatchFullAccessV2'), [NOTE]],
    [
      'an ARN from a parameter',
      (role, stack) => grant('logs:*', new CfnParameter(stack, 'Arn').valueAsString)(role),
      [NOTE],
    ],
  ])('%s', (_name, permit, ids) => {
    const stack = aStack();
    const provider = aProvider(stack);
    permit(provider.role, stack);
    redirect(provider, '/org/central');

    expect(listIds(provider)).toEqual(ids);
  });

  test('policies outside the app', () => {
    const stack = aStack();
    const role = iam.Role.fromRoleName(stack, 'Role', 'given');
    const provider = new ResourceProvider(stack, 'Provider', { handler: aHandler(), role });
    redirect(provider, '/org/central');

    expect(listIds(provider)).toEqual([NOTE]);
  });
});
