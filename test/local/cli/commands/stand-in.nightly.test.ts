/** `deploy --stand-in`, with a handler that records each request. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CfnOutput, Fn, NestedStack, Stack, Token } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { AwsCall, DeployTask, Job, OutputType } from '../../../../src';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../../../src/support';
import { writeAssembly } from '../../support/mini-assembly';
import { Finished, runCli } from '../support/run-cli';

const CODE = `exports.handler = (event, context) => {
  const { RequestType, LogicalResourceId, PhysicalResourceId, ResourceProperties: { Fails = [], Id } } = event;
  require('node:fs').appendFileSync(process.env.JOURNAL, RequestType + ' ' + (PhysicalResourceId ?? LogicalResourceId) + '\\n');
  const status = Fails.includes(RequestType) ? 'FAILED' : 'SUCCESS';
  require('cfn-response').send(event, context, status, {}, PhysicalResourceId ?? Id ?? 'real-' + LogicalResourceId);
};`;
const Handler = {
  Type: 'AWS::Lambda::Function',
  Properties: { Code: { ZipFile: CODE }, Handler: 'index.handler', Runtime: 'nodejs22.x', Timeout: 20 },
};
const FOR_A = ['--stand-in', 'A'];

const aThing = (properties: object = {}): object => ({
  Type: 'Custom::Thing',
  Properties: { ServiceToken: { 'Fn::GetAtt': ['Handler', 'Arn'] }, ...properties },
});
const aTemplate = (resources: object, Outputs: object = {}): object => ({
  Resources: { Handler, ...resources },
  Outputs,
});
const aStack = (resources: object, outputs?: object): string =>
  writeAssembly({ stacks: { Demo: { template: aTemplate(resources, outputs) } } });

let folder: string;
beforeEach(() => {
  folder = temporaryFolder();
});
afterAll(removeTemporaryFolders);

interface Observed extends Finished {
  /** The requests of this command. */
  readonly sent: readonly string[];
  /** The arguments that its hint suggests. */
  readonly hinted: readonly string[];
}

async function run(...words: readonly string[]): Promise<Observed> {
  const journal = join(folder, 'journal');
  writeFileSync(journal, '');

  const finished = await runCli([...words, '--state', join(folder, 'local.json'), '--env', `JOURNAL=${journal}`]);

  const sent = readFileSync(journal, 'utf8').match(/.+/g) ?? [];
  const options = finished.stdout.match(/(?<=^hint: .*)--stand-in \w+/gm) ?? [];
  return { ...finished, sent, hinted: options.flatMap((option) => option.split(' ')) };
}

describe('the hint', () => {
  test('leads past three resources, one at a time, and the others still run', async () => {
    const failing = aThing({ Fails: ['Create'] });
    const app = aStack({ A: failing, B: failing, C: failing, D: aThing() });

    const first = await run('deploy', app);
    const second = await run('deploy', app, ...first.hinted);
    const third = await run('deploy', app, ...second.hinted);

    expect(first.hinted).toEqual(['--stand-in', /CREATE_FAILED.*\| (\w)\b/.exec(first.stdout)?.[1]]);
    expect(await run('deploy', app, ...third.hinted)).toMatchObject({ code: 0, sent: ['Create D'] });
  });

  test('leads past three resources whose Delete has failed the rollback', async () => {
    const failing = aThing({ Fails: ['Create', 'Delete'] });
    const app = aStack({ A: failing, B: failing, C: failing });
    const { hinted } = await run('deploy', app);

    const result = await run('deploy', app, ...hinted);

    expect(result).toMatchObject({ code: 0, sent: [] });
    expect(result.stdout.match(/No Delete was sent/g)).toHaveLength(3);
  });

  test.each([[[]], [['--no-rollback']]])(
    'leads past a resource that an update adds, with the options %j',
    async (flags) => {
      const app = aStack({ A: aThing({ Fails: ['Create', 'Delete'] }) });
      await run('deploy', aStack({}));
      const { hinted } = await run('deploy', app, ...flags);

      expect(await run('deploy', app, ...flags, ...hinted)).toMatchObject({ code: 0, sent: [] });
    },
  );

  test.each([
    ['with --strict', { Fails: ['Create'] }, ['--strict']],
    ['if the resource fails before its request', { Id: { 'Fn::ImportValue': 'absent' } }, []],
  ])('is absent %s', async (_, properties, flags) => {
    expect(await run('deploy', aStack({ A: aThing(properties) }), ...flags)).toMatchObject({ code: 1, hinted: [] });
  });
});

describe('a function that needs a program of its layer', () => {
  const ZipFile = `exports.handler = async ({ ResponseURL, RequestType, ResourceProperties, ...ids }) => {
    const Status = ResourceProperties.Fails.includes(RequestType) ? 'FAILED' : 'SUCCESS';
    const Reason = "[Errno 2] No such file or directory: '/opt/awscli/aws'";
    const body = JSON.stringify({ ...ids, Status, Reason, PhysicalResourceId: 'upload' });
    await fetch(ResponseURL, { method: 'PUT', body, headers: { 'content-type': '' } });
  };`;
  const Layers = ['arn:aws:lambda:us-east-1:111122223333:layer:cli:1'];
  const Layered = { ...Handler, Properties: { ...Handler.Properties, Code: { ZipFile }, Layers } };
  const failingIn = (...Fails: readonly string[]): string => aStack({ Handler: Layered, A: aThing({ Fails }) });

  test('fails the deployment, which succeeds with the hinted option', async () => {
    const app = failingIn('Create', 'Delete');

    const failed = await run('deploy', app);

    expect(failed).toMatchObject({ code: 1, hinted: FOR_A });
    expect(await run('deploy', app, ...failed.hinted)).toMatchObject({ code: 0 });
    expect(await run('destroy', app)).toMatchObject({ code: 0 });
  });

  test('fails the Delete of a deployed resource, and destroy succeeds with the hinted option', async () => {
    const app = failingIn('Delete');
    await run('deploy', app);

    const failed = await run('destroy', app);

    expect(failed).toMatchObject({ code: 1, stdout: expect.stringContaining('pass --retain-resources ID') });
    expect(await run('destroy', app, '--retain-resources', 'A')).toMatchObject({ code: 0 });
  });
});

describe('a stand-in', () => {
  test('is named in the output, and has whatever the template reads', async () => {
    const outputs = {
      Name: { Value: { 'Fn::GetAtt': ['A', 'Name'] } },
      List: { Value: { 'Fn::Join': [',', { 'Fn::GetAtt': ['A', 'Hosts'] }] } },
      Part: { Value: { 'Fn::Select': [1, { 'Fn::Split': ['/', { Ref: 'A' }] }] } },
    };

    const { stdout } = await run('deploy', aStack({ A: aThing({ Name: 'bob' }) }, outputs), ...FOR_A);

    expect(stdout).toContain('here: Using a stand-in. It does not run, because of --stand-in A.');
    expect(stdout).toContain('Demo.Name = bob\nDemo.List = A-Hosts\nDemo.Part = stand-in:A\n');
  });

  test('fails until --strict is removed', async () => {
    const deploy = ['deploy', aStack({ A: aThing() }), ...FOR_A];

    expect(await run(...deploy, '--strict')).toMatchObject({
      code: 1,
      sent: [],
      stdout: expect.stringContaining('remove --strict'),
    });
    expect(await run(...deploy)).toMatchObject({ code: 0, sent: [] });
  });

  test('does not keep requests from a resource that returns its Ref as an ID', async () => {
    const app = aStack({ A: aThing(), B: aThing({ Id: { Ref: 'A' } }) });
    await run('deploy', app, ...FOR_A);

    expect(await run('destroy', app)).toMatchObject({ code: 0, sent: ['Delete stand-in:A'] });
  });

  test('can take the place of a helper that has never run', async () => {
    const aHelper = (LogGroupName: string): string =>
      aStack({ A: { ...aThing({ LogGroupName }), Type: 'Custom::LogRetention' } });
    await run('deploy', aHelper('one'));

    const result = await run('deploy', aHelper('two'), ...FOR_A);

    expect(result).toMatchObject({ code: 0, sent: [], stdout: expect.stringContaining('because of --stand-in A') });
  });
});

describe('a later command', () => {
  const changed = aStack({ A: aThing({ Size: 2 }) });
  beforeEach(async () => run('deploy', aStack({ A: aThing() }), ...FOR_A));

  test.each([
    ['changes it with the option', ['deploy', changed, ...FOR_A]],
    ['changes something else', ['deploy', aStack({ A: aThing(), Queue: { Type: 'AWS::SQS::Queue' } })]],
    ['removes it', ['deploy', aStack({})]],
    ['destroys the stack', ['destroy', changed]],
  ])('sends nothing for a stand-in if it %s', async (_, words) => {
    expect(await run(...words)).toMatchObject({ code: 0, sent: [] });
  });

  test('that renames a stand-in needs its new ID, and sends nothing up to destroy', async () => {
    const renamed = aStack({ B: aThing() });

    expect(await run('deploy', renamed, ...FOR_A)).toMatchObject({ code: 2, sent: [] });
    expect(await run('deploy', renamed, '--stand-in', 'B')).toMatchObject({ code: 0, sent: [] });
    expect(await run('destroy', renamed)).toMatchObject({ code: 0, sent: [] });
  });

  test('that changes a stand-in without the option sends a Create', async () => {
    const result = await run('deploy', changed);

    expect(result).toMatchObject({ code: 0, sent: ['Create A'] });
    expect(result.stdout).toContain('because you did not pass --stand-in A');
    expect(await run('destroy', changed)).toMatchObject({ code: 0, sent: ['Delete real-A'] });
  });

  test.each([
    ['fails', aStack({ A: aThing({ Fails: ['Create'] }) }), []],
    ['is rolled back', changed, ['--force-rollback']],
  ])('returns to the stand-in if that Create %s', async (_, app, flags) => {
    expect(await run('deploy', app, ...flags)).toMatchObject({ code: 1, sent: ['Create A', 'Delete real-A'] });
    expect(await run('deploy', app, ...FOR_A)).toMatchObject({ code: 0, sent: [] });
  });

  test('rolls back the change of a stand-in without the option, and without a request', async () => {
    const app = aStack({ A: aThing({ Size: 2 }), B: aThing({ Fails: ['Create'] }) });
    await run('deploy', app, '--no-rollback', ...FOR_A);

    expect(await run('rollback', app)).toMatchObject({ code: 0, sent: ['Delete real-B'] });
  });
});

describe('an ID', () => {
  const Child = {
    Type: 'AWS::CloudFormation::Stack',
    Properties: { TemplateURL: 'https://assets.invalid/child.json' },
  };
  const app = writeAssembly({
    stacks: {
      First: { template: aTemplate({ Child }) },
      Second: { template: aTemplate({ A: aThing(), B: aThing() }) },
    },
    nested: { child: aTemplate({ A: aThing() }) },
  });

  test('applies to every stack that has it', async () => {
    expect(await run('deploy', app, ...FOR_A, '--stand-in', 'B')).toMatchObject({ code: 0, sent: [] });
  });

  test.each(['Typo', 'Handler', 'B'])(
    'such as %s, which is no custom resource of the selected stack, is rejected',
    async (id) => {
      const result = await run('deploy', app, 'First', '--stand-in', id);

      expect(result).toMatchObject({ code: 2, stdout: '' });
      expect(result.stderr).toContain(`no custom resource "${id}". Pass one of these logical IDs: A.`);
    },
  );

  test('of a resource that has been created is rejected, unless its stack is left out or destroyed', async () => {
    await run('deploy', app, 'First');

    const result = await run('deploy', app, ...FOR_A);

    expect(result).toMatchObject({ code: 2, stdout: '' });
    expect(result.stderr).toMatch(/A has already been created in First.*destroy First first.*deploy only that stack/);
    expect(await run('deploy', app, 'Second', ...FOR_A)).toMatchObject({ code: 0, sent: ['Create B'] });
    await run('destroy', app, 'First');
    expect(await run('deploy', app, ...FOR_A)).toMatchObject({ code: 0, sent: [] });
  });
});

test('a DeployTask and an AwsCall in a nested stack can be stand-ins, with their outputs and onDestroy', async () => {
  const app = anApp({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'Demo');
  const nested = new NestedStack(stack, 'Data');
  const code = lambda.Code.fromInline("exports.handler = async () => { throw new Error('ENOTFOUND db.vpc'); };");
  const fn = new lambda.Function(nested, 'Fn', { code, handler: 'index.handler', runtime: lambda.Runtime.NODEJS_22_X });
  const job = Job.lambdaFunction(fn);
  const task = new DeployTask(nested, 'Task', { job, onDestroy: job, outputs: { rows: OutputType.NUMBER } });
  const call = new AwsCall(nested, 'Call', {
    onCreate: { service: 'DynamoDB', action: 'deleteTable', parameters: { TableName: 'old' } },
    outputs: { 'TableDescription.KeySchema.*.AttributeName': OutputType.STRING_LIST },
    resources: ['*'],
  });
  const keys = Fn.join(',', call.getAttStringList('TableDescription.KeySchema.*.AttributeName'));
  new CfnOutput(stack, 'Rows', { value: Token.asString(task.getAttNumber('rows')) });
  new CfnOutput(stack, 'Keys', { value: keys });
  const { directory } = app.synth();
  const { stderr } = await run('deploy', directory, '--stand-in', 'Call');
  const forCall = ['--stand-in', String(/Call[0-9A-F]{8}\b/.exec(stderr))];
  const { hinted } = await run('deploy', directory, ...forCall);

  const { stdout } = await run('deploy', directory, ...hinted);

  expect(stdout).toMatch(/Demo.Rows = 1\nDemo.Keys = Call.*AttributeName\n/);
  expect(await run('destroy', directory)).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('onDestroy does not run'),
  });
});
