/** An app with two copies of this package, or with two installations of a library that uses it. */
import * as fs from 'fs';
import * as path from 'path';
import { Annotations, App, Duration, PropertyInjectors, Stack, Stage } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import { Construct } from 'constructs';
import * as own from '../../../src';
import {
  aFolder,
  aHandler,
  anApp,
  aProject,
  aStack,
  captureMessage,
  getResources,
  listTypes,
  removeTemporaryFolders,
  ROOT,
} from '../support';

type Copy = typeof own;

const OWN_VERSION: string = JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8')).version;
const ONE_YEAR = { logRetention: logs.RetentionDays.ONE_YEAR };

let otherFolder: string;
let other: Copy;

beforeAll(() => {
  otherFolder = aProject({ 'package.json': '{ "name": "cdk-custom-resource-kit", "version": "9.8.7" }' });
  for (const name of ['lib', 'assets']) {
    fs.cpSync(path.join(ROOT, name), path.join(otherFolder, name), { recursive: true });
  }
  other = jest.requireActual(path.join(otherFolder, 'lib'));
});
afterEach(() => jest.restoreAllMocks());
afterAll(removeTemporaryFolders);

function addCall(copy: Copy, scope: Construct, props: own.SharedFunctionProps = {}): void {
  const onCreate = { service: 'SQS', action: 'listQueues' };
  new copy.AwsCall(scope, 'Call', { identity: [], onCreate, resources: ['*'], ...props });
}

function addTask(copy: Copy, scope: Construct, props: own.SharedFunctionProps = {}): void {
  const job = copy.Job.lambdaFunction(lambda.Function.fromFunctionName(scope, 'Seeder', 'seeder'));
  new copy.DeployTask(scope, 'Task', { job, ...props });
}

const countFunctions = (stack: Stack): number =>
  listTypes(stack).filter((type) => type === 'AWS::Lambda::Function').length;

function listWarnings(app: App, wanted = 'warning'): string[] {
  const messages = app
    .synth()
    .stacksRecursively.flatMap((stack) => stack.messages)
    .filter(({ level }) => level === wanted);
  return messages.map(({ entry }) => String(entry.data)).filter((data) => data.includes('functionOfOtherCopy'));
}

test("a resource may wait for less than the default timeout of another copy's provider", () => {
  const stack = aStack();
  const handler = other.ProviderHandler.fromAsset(
    aFolder({ 'index.js': 'exports.handler = () => {};' }),
    'index.handler',
  );
  const provider = new other.ResourceProvider(stack, 'Provider', { handler });

  new own.TypedCustomResource(stack, 'User', {
    provider,
    resourceType: 'Custom::User',
    serviceTimeout: Duration.minutes(1),
  });

  expect(getResources(stack).User?.Properties.ServiceTimeout).toBe(60);
});

describe('ready-made resources of two copies that need the same function', () => {
  test('are an error with both folders and versions', () => {
    const stack = aStack();
    addCall(other, stack);

    expect(captureMessage(() => addTask(own, stack))).toBe(
      'Stack/Task: This needs the provider Stack/ResourceProvider-AwsCall, but another copy of ' +
        'cdk-custom-resource-kit has created it, and two copies cannot share a provider. Its code is from ' +
        `${path.join(otherFolder, 'assets', 'aws-call')} (cdk-custom-resource-kit 9.8.7), but this one's is from ` +
        `${path.join(ROOT, 'assets', 'aws-call')} (cdk-custom-resource-kit ${OWN_VERSION}). If the resources of one ` +
        'copy are not deployed yet, give them a functionId of their own, or create them in another stack. Otherwise ' +
        'install only one copy (npm ls cdk-custom-resource-kit shows who asks for each).',
    );
  });

  test('are not said to come from the cloud assembly if assets are not staged', () => {
    const stack = new Stack(anApp({ context: { 'aws:cdk:disable-asset-staging': true } }), 'Stack');
    addCall(other, stack);

    expect(captureMessage(() => addTask(own, stack))).toContain('from an unknown folder');
  });

  test.each(['before', 'after'])('fit in one stack with a functionId, %s the deployed one', (order) => {
    const [deployed, stack] = [aStack(), aStack()];
    addTask(other, deployed);

    const steps = [() => addCall(own, stack, { functionId: 'App' }), () => addTask(other, stack)];
    for (const step of order === 'before' ? steps : steps.reverse()) step();

    expect(countFunctions(stack)).toBe(3);
    expect(Object.keys(getResources(stack))).toEqual(expect.arrayContaining(Object.keys(getResources(deployed))));
  });

  test('fit in two stacks', () => {
    const app = anApp();
    const [first, second] = [new Stack(app, 'First'), new Stack(app, 'Second')];
    addCall(own, first);
    addTask(other, second);

    expect([first, second].map(countFunctions)).toEqual([2, 2]);
  });
});

describe('a library that is installed twice', () => {
  function install(version: string): string {
    return aFolder({
      'package.json': JSON.stringify({ name: 'users', version }),
      'handler/index.js': 'exports.handler = async () => {};',
    });
  }

  function addUser(copy: Copy, library: string, stack: Stack): void {
    const scope = new Construct(stack, `User${stack.node.children.length}`);
    const handler = copy.ProviderHandler.fromAsset(path.join(library, 'handler'), 'index.handler');
    const provider = copy.ResourceProvider.getOrCreate(scope, 'Users', { handler });
    new copy.TypedCustomResource(scope, 'Resource', { provider, resourceType: 'Custom::User' });
  }

  describe.each([
    ['one copy of this package', () => own],
    ['a copy of this package for each', () => other],
  ])('with %s', (_name, getCopy) => {
    test("is an error with both folders and versions, and a fix for the app's author", () => {
      const [hoisted, nested, stack] = [install('1.0.0'), install('2.0.0'), aStack()];
      addUser(getCopy(), hoisted, stack);

      const message = captureMessage(() => addUser(own, nested, stack));

      expect(message).toContain(`${path.join(hoisted, 'handler')} (users 1.0.0)`);
      expect(message).toContain(`${path.join(nested, 'handler')} (users 2.0.0)`);
      expect(message).toMatch(/depend on one version .* in another stack/);
    });

    test('works in two stacks', () => {
      const app = anApp();
      const [first, second] = [new Stack(app, 'First'), new Stack(app, 'Second')];
      addUser(getCopy(), install('1.0.0'), first);
      addUser(own, install('2.0.0'), second);

      expect([first, second].map(countFunctions)).toEqual([2, 2]);
    });
  });

  test('works with one installation', () => {
    const [library, stack] = [install('2.0.0'), aStack()];
    addUser(own, library, stack);
    addUser(own, library, stack);

    expect(countFunctions(stack)).toBe(2);
  });
});

describe('configureSharedFunctions', () => {
  test('warns once of each function of another copy, with the options that it misses', () => {
    const app = anApp();
    const stack = new Stack(app, 'Stack');
    own.ResourceProvider.configureSharedFunctions(app, ONE_YEAR);
    own.ResourceProvider.configureSharedFunctions(stack, { memorySize: 1024 });
    addCall(other, stack, { functionId: 'Library' });
    addTask(own, stack);

    expect(listWarnings(app).sort()).toEqual([
      expect.stringContaining('(logRetention) do not reach Stack/CustomResourceKitResponder,'),
      'The options of configureSharedFunctions (logRetention, memorySize) do not reach ' +
        'Stack/ResourceProvider-AwsCall-Library, because another copy of cdk-custom-resource-kit has created it, from ' +
        `${path.join(otherFolder, 'assets', 'aws-call')} (cdk-custom-resource-kit 9.8.7). Configure the function with a ` +
        'blueprint, which reaches every copy, and acknowledge this. Or install only one copy, unless a library ' +
        'bundles its own. [ack: cdk-custom-resource-kit:functionOfOtherCopy]',
    ]);
    expect(listWarnings(app, 'error')).toHaveLength(2);
  });

  test('does not warn of its own copy, of other stacks, or of functions that the options are not for', () => {
    const app = anApp();
    const [configured, withProvider] = [new Stack(app, 'Configured'), new Stack(app, 'WithProvider')];
    own.ResourceProvider.configureSharedFunctions(configured, ONE_YEAR);
    addCall(own, configured);
    own.ResourceProvider.configureSharedFunctions(withProvider, { memorySize: 1024 });
    other.ResourceProvider.getOrCreate(withProvider, 'Users', { handler: aHandler() });
    addCall(other, new Stack(app, 'Plain'));

    expect(listWarnings(app)).toEqual([]);
  });

  test('on the app fails synthesis for a stage, whose assembly is already written, unless it is acknowledged', () => {
    const synth = (isAcknowledged: boolean): unknown => {
      const app = anApp();
      own.ResourceProvider.configureSharedFunctions(app, ONE_YEAR);
      const stack = new Stack(new Stage(app, 'Production'), 'Stack');
      addCall(other, stack);
      if (isAcknowledged) Annotations.of(stack).acknowledgeWarning('cdk-custom-resource-kit:functionOfOtherCopy');
      return app.synth();
    };

    expect(() => synth(false)).toThrow(/do not reach Production\/Stack.*:functionOfOtherCopy/);
    expect(() => synth(true)).not.toThrow();
  });

  test("a blueprint reaches the other copy's functions instead, and no log group of the app", () => {
    const app = anApp();
    const stack = new Stack(app, 'Stack');
    own.ResourceProvider.configureSharedFunctions(stack, ONE_YEAR);
    PropertyInjectors.of(stack).add({
      constructUniqueId: logs.LogGroup.PROPERTY_INJECTION_ID,
      inject: (props: logs.LogGroupProps, { scope }) => {
        const isShared = /[/](ResourceProvider-|CustomResourceKitResponder)/.test(scope.node.path);
        return isShared ? { retention: logs.RetentionDays.ONE_YEAR, ...props } : props;
      },
    });
    Annotations.of(stack).acknowledgeWarning('cdk-custom-resource-kit:functionOfOtherCopy');
    addCall(other, stack);
    new logs.LogGroup(stack, 'Audit');

    const groups = Object.values(getResources(stack)).filter(({ Type }) => Type === 'AWS::Logs::LogGroup');
    expect(groups.map(({ Properties }) => Properties.RetentionInDays)).toEqual([365, 365, 731]);
    expect(listWarnings(app)).toEqual([]);
  });

  test("a blueprint that overrides logGroup sends the other copy's logs there, with the permission", () => {
    const app = anApp();
    const stack = new Stack(app, 'Stack');
    const logGroup = new logs.LogGroup(stack, 'Central');
    PropertyInjectors.of(stack).add({
      constructUniqueId: lambda.Function.PROPERTY_INJECTION_ID,
      inject: (props: lambda.FunctionProps) => ({ ...props, logGroup }),
    });
    addCall(other, stack);

    const functions = Object.values(getResources(stack)).filter(({ Type }) => Type === 'AWS::Lambda::Function');
    const central = { LogGroup: stack.resolve(logGroup.logGroupName) };
    expect(functions.map(({ Properties }) => Properties.LoggingConfig)).toMatchObject([central, central]);
    expect(JSON.stringify(app.synth().getStackByName('Stack').messages)).not.toContain('logGroupNot');
  });
});
