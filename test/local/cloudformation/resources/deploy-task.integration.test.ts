/** `DeployTask` in a local deployment, in a project that has no package of the AWS SDK. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { CfnOutput, Fn, Stack, Token } from 'aws-cdk-lib';
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as ecr from 'aws-cdk-lib/aws-ecr';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { LambdaInvoke } from 'aws-cdk-lib/aws-stepfunctions-tasks';
import { LocalCloudFormation, LocalCloudFormationOptions, renderEvents } from '../../../../local';
import { DeployTask, HandlerJobOptions, Job, OutputType, ProviderHandler } from '../../../../src';
import { aFolder, anApp, removeTemporaryFolders, ROOT, temporaryFolder } from '../../../src/support';
import { getDefaultChild } from '../../../support/default-child';

const opened: LocalCloudFormation[] = [];
beforeEach(() => jest.spyOn(process, 'cwd').mockReturnValue(temporaryFolder()));
afterEach(async () => {
  jest.restoreAllMocks();
  await Promise.all(opened.splice(0).map(async (one) => one.close()));
});
afterAll(removeTemporaryFolders);

function synthesize(add: (stack: Stack) => void): string {
  const app = anApp({ outdir: temporaryFolder() });
  add(new Stack(app, 'Demo'));
  return app.synth().directory;
}

function open(assembly: string, options: LocalCloudFormationOptions = {}): LocalCloudFormation {
  const cloudFormation = new LocalCloudFormation(assembly, { pauseScale: 0.02, ...options });
  opened.push(cloudFormation);
  return cloudFormation;
}

function aFunction(stack: Stack, id: string, body: string): lambda.Function {
  const code = lambda.Code.fromInline(`exports.handler = async (event) => { ${body} };`);
  return new lambda.Function(stack, id, { code, handler: 'index.handler', runtime: lambda.Runtime.NODEJS_22_X });
}

function aJavaFunction(stack: Stack): lambda.Function {
  const fn = aFunction(stack, 'Java', '');
  getDefaultChild(fn, lambda.CfnFunction).runtime = 'java21';
  return fn;
}

function aStateMachine(stack: Stack, id: string, start: sfn.IChainable): Job {
  return Job.stateMachine(new sfn.StateMachine(stack, id, { definitionBody: sfn.DefinitionBody.fromChainable(start) }));
}

test('a function runs again without a warning or a replacement, also with credentials, and onDestroy runs last', async () => {
  const build = (version: string) =>
    synthesize((stack) => {
      const fn = aFunction(stack, 'Fn', 'console.log(`job ${event.version}`); return event;');
      const task = new DeployTask(stack, 'Task', {
        job: Job.lambdaFunction(fn, { payload: { version } }),
        onDestroy: Job.lambdaFunction(fn, { payload: { version: 'last' } }),
        outputs: { version: OutputType.STRING },
      });
      new CfnOutput(stack, 'Version', { value: task.getAttString('version') });
    });
  const lines: string[] = [];
  const environment = { AWS_ACCESS_KEY_ID: 'test' };
  const cloudFormation = open(build('1'), { lambda: { environment, log: ({ message }) => void lines.push(message) } });
  await cloudFormation.deploy();

  const { outputs, events } = await cloudFormation.deploy('Demo', { assembly: build('2') });
  const destroyed = await cloudFormation.destroy();

  expect([outputs, destroyed.status]).toEqual([{ Version: '2' }, 'DELETE_COMPLETE']);
  expect(renderEvents(events, { verbose: false })).not.toMatch(/replaced|DELETE/);
  expect(lines.filter((line) => /"level":"warn"/i.test(line))).toEqual([]);
  expect(lines.flatMap((line) => /\tjob (\w+)/.exec(line)?.[1] ?? [])).toEqual(['1', '2', 'last']);
});

test('a state machine runs, and a Fail state fails the deployment with its error and cause', async () => {
  const assembly = synthesize((stack) => {
    const result = sfn.Result.fromObject({ count: 2 });
    const double = aFunction(stack, 'Double', 'return { count: event.seed.count * 2 };');
    const start = new sfn.Pass(stack, 'Seed', { result, resultPath: '$.seed' }).next(
      new LambdaInvoke(stack, 'Invoke', { lambdaFunction: double, outputPath: '$.Payload' }),
    );
    const job = aStateMachine(stack, 'Counter', start);
    const count = new DeployTask(stack, 'Count', { job, outputs: { count: OutputType.NUMBER } }).getAttNumber('count');
    const cause = `found ${Token.asString(count)} orders`;
    new DeployTask(stack, 'Check', {
      job: aStateMachine(stack, 'Checker', new sfn.Fail(stack, 'Reject', { error: 'NotEmpty', cause })),
    });
  });

  expect(await open(assembly).deploy()).toMatchObject({
    status: 'ROLLBACK_COMPLETE',
    reason: expect.stringContaining('The execution failed: NotEmpty: found 4 orders'),
  });
});

describe('a job from an entry that returns an Error', () => {
  function aTask(source: string, options: HandlerJobOptions = {}, name: 'job' | 'onDestroy' = 'job'): string {
    const handler = ProviderHandler.fromEntry(join(aFolder({ 'job.ts': source }), 'job.ts'));
    // The project's folder has no esbuild.
    jest.mocked(process.cwd).mockReturnValue(ROOT);
    return synthesize((stack) => new DeployTask(stack, 'Task', { [name]: Job.fromHandler(handler, options) }));
  }

  const PLAIN = "export const handler = async () => new RangeError('No row 7');";

  test.each([
    ['a plain one', PLAIN],
    ['in a promise of a library', "export const handler = () => ({ then: (go) => go(new RangeError('No row 7')) });"],
    ['with a cause', "export const handler = async () => new RangeError('', { cause: new RangeError('No row 7') });"],
    ['in an ES module', `await Promise.resolve(); ${PLAIN}`],
    ['with its own JSON', PLAIN.replace(/new .*\)/, 'Object.assign($&, { toJSON: () => ({ row: 7 }) })')],
  ])('fails, and only the log has the message: %s', async (_name, source) => {
    const lines: string[] = [];
    const cloudFormation = open(aTask(source), { lambda: { log: ({ message }) => void lines.push(message) } });

    const { status, reason } = await cloudFormation.deploy();

    expect([status, reason]).toEqual(['ROLLBACK_COMPLETE', expect.stringContaining('errorType: "RangeError"')]);
    expect(reason).not.toContain('No row 7');
    expect(lines.join()).toContain('RangeError: No row 7');
  });

  test('succeeds with an empty expect, as the reason advises', async () => {
    expect(await open(aTask(PLAIN, { expect: [] })).deploy()).toMatchObject({ status: 'CREATE_COMPLETE' });
  });

  test('is not confused with an empty result', async () => {
    const assembly = aTask('export const handler = async () => ({});');

    expect(await open(assembly).deploy()).toMatchObject({ status: 'CREATE_COMPLETE' });
  });

  test.each([
    ['{ status: 404 }', 'DELETE_COMPLETE'],
    ['{ status: 503 }', 'DELETE_FAILED'],
  ])('keeps its fields, so that onDestroy with %s ends in %s', async (fields, status) => {
    const source = `export const handler = async () => Object.assign(new Error('No'), ${fields});`;
    const cloudFormation = open(aTask(source, {}, 'onDestroy'));
    await cloudFormation.deploy();

    expect(await cloudFormation.destroy()).toMatchObject({ status });
  });
});

describe('a job that cannot run locally', () => {
  const aBuild = (stack: Stack) =>
    Job.codeBuild(new codebuild.Project(stack, 'Project', { buildSpec: codebuild.BuildSpec.fromObject({}) }));

  test('is a stand-in with outputs of the declared types', async () => {
    const assembly = synthesize((stack) => {
      const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Definition');
      taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry('app') });
      const java = aJavaFunction(stack);
      const layered = aFunction(stack, 'Layered', '');
      const layerArn = 'arn:aws:lambda:us-east-1:123456789012:layer:sql:1';
      layered.addLayers(lambda.LayerVersion.fromLayerVersionArn(stack, 'Layer', layerArn));
      const code = lambda.DockerImageCode.fromEcr(ecr.Repository.fromRepositoryName(stack, 'Repository', 'app'));
      const jobs = {
        HasLayer: Job.lambdaFunction(layered),
        CallsLayer: aStateMachine(stack, 'Outer', new LambdaInvoke(stack, 'Inner', { lambdaFunction: layered })),
        InImage: Job.lambdaFunction(new lambda.DockerImageFunction(stack, 'Image', { code })),
        Container: Job.ecsTask({ cluster: new ecs.Cluster(stack, 'Cluster'), taskDefinition }),
        Imported: Job.lambdaFunction(lambda.Function.fromFunctionName(stack, 'Other', 'other')),
        InJava: Job.lambdaFunction(java),
        CallsJava: aStateMachine(stack, 'Caller', new LambdaInvoke(stack, 'Call', { lambdaFunction: java })),
        Parallel: aStateMachine(stack, 'Fan', new sfn.Parallel(stack, 'Both').branch(new sfn.Pass(stack, 'One'))),
      };
      for (const [id, job] of Object.entries(jobs)) new DeployTask(stack, id, { job });
      const { STRING, NUMBER, BOOLEAN, STRING_LIST } = OutputType;
      const outputs = { s: STRING, n: NUMBER, b: BOOLEAN, l: STRING_LIST };
      const task = new DeployTask(stack, 'Build', { job: aBuild(stack), outputs });
      const values = [task.getAttString('s'), task.getAttNumber('n'), task.getAttBoolean('b')].map((one) =>
        Token.asString(one),
      );
      new CfnOutput(stack, 'All', { value: [...values, Fn.select(0, task.getAttStringList('l'))].join(' ') });
    });
    const cloudFormation = open(assembly);

    const { events, outputs } = await cloudFormation.deploy();

    const notes = events
      .filter(({ type, reason }) => type === 'Custom::DeployTask' && reason?.includes('stand-in'))
      .map(({ logicalId, reason }) => [logicalId.slice(0, -8), reason]);
    expect(Object.fromEntries(notes)).toEqual({
      Build: expect.stringContaining('AWS_ENDPOINT_URL_CODEBUILD'),
      CallsJava: expect.stringContaining('"java21" cannot run locally'),
      CallsLayer: expect.stringContaining('It has layers'),
      HasLayer: expect.stringContaining('It has layers'),
      InImage: expect.stringContaining('container image do not run locally'),
      Container: expect.stringContaining('AWS_ENDPOINT_URL_ECS'),
      Imported: expect.stringContaining('function:other is not in a local stack'),
      InJava: expect.stringContaining('"java21" cannot run locally'),
      Parallel: expect.stringContaining('Parallel in "Both"'),
    });
    expect(outputs.All).toMatch(/^Build\w+-s 1 false Build\w+-l$/);
    expect((await cloudFormation.destroy()).status).toBe('DELETE_COMPLETE');
  });

  test('fails with strict', async () => {
    const assembly = synthesize((stack) => new DeployTask(stack, 'Build', { job: aBuild(stack) }));

    expect((await open(assembly, { strict: true }).deploy()).reason).toContain('The job does not run.');
  });

  test('is started if its service has an endpoint, which requires its client', async () => {
    const assembly = synthesize((stack) => new DeployTask(stack, 'Build', { job: aBuild(stack) }));
    const environment = { AWS_ENDPOINT_URL_CODEBUILD: 'http://never-called.invalid' };

    const { reason } = await open(assembly, { lambda: { environment } }).deploy();

    expect(reason).toContain('npm install --save-dev @aws-sdk/client-codebuild');
  });
});

test('code that needs more than the stand-ins of the SDK have fails with the package to install', () => {
  const uses = [
    ...['sfn.SFNClient', 'new sfn.SendTaskSuccessCommand()', 'new sfn.SFN().sendTaskSuccess()', 'Object.entries(sfn)'],
    ...['new cfn.CloudFormation()', 'new cfn.DescribeStacksCommand()', 'Object.entries(cfn)'],
    ...['lambda.InvocationType.Event', 'lambda.paginateListFunctions()', 'new lambda.Lambda().tagResource()'],
    // As TypeScript compiles `import * as lambda`.
    'new (lambda.__esModule ? lambda : { ...lambda }).AddPermissionCommand()',
  ];
  const script = `const [sfn, cfn, lambda] = ['sfn', 'cloudformation', 'lambda'].map((name) => require('@aws-sdk/client-' + name));
    ${uses.map((use) => `try { ${use}; console.log('works'); } catch (error) { console.log(error.message); }`).join('')}`;
  const cwd = temporaryFolder();

  const { stdout } = spawnSync(
    process.execPath,
    ['-r', join(ROOT, 'local/lambda/runtimes/node/sdk.cjs'), '-e', script],
    {
      cwd,
      env: { CUSTOM_RESOURCE_KIT_PROJECT: cwd },
      encoding: 'utf8',
    },
  );

  expect(stdout.trim().split('\n')).toEqual(
    uses.map(() => expect.stringContaining('npm install --save-dev @aws-sdk/')),
  );
});
