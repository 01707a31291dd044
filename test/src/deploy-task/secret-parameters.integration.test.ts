/** A job's version cannot have the value of a `NoEcho` parameter, so a new one would run no job. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { CfnParameter, NestedStack, Stack } from 'aws-cdk-lib';
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import { Code } from 'aws-cdk-lib/aws-lambda';
import { Queue } from 'aws-cdk-lib/aws-sqs';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { LambdaInvoke } from 'aws-cdk-lib/aws-stepfunctions-tasks';
import { aFargateTask, aFunction, listWarnings } from './support';
import { LocalCloudFormation, succeeded } from '../../../local';
import { DeployTask, type DeployTaskProps, Job, Runs } from '../../../src';
import { acknowledge } from '../../support/acknowledge';
import { anApp, aStack, removeTemporaryFolders, temporaryFolder } from '../support';

afterAll(removeTemporaryFolders);

type Declare = (stack: Stack, password: string) => DeployTaskProps;

const aParameter = (stack: Stack): string => new CfnParameter(stack, 'Password', { noEcho: true }).valueAsString;
const withVariable = (stack: Stack, PASSWORD: string) => aFunction(stack, 'Fn', { environment: { PASSWORD } });
const invoking: Declare = (stack, password) => ({ job: Job.lambdaFunction(withVariable(stack, password)) });

function findWarnings(declare: Declare): string[] {
  const stack = aStack();
  const task = new DeployTask(stack, 'Task', declare(stack, aParameter(stack)));
  return listWarnings(task);
}

test.each<[string, Declare]>([
  ['a function', invoking],
  ['a function in a nested stack', (stack, password) => invoking(new NestedStack(stack, 'Jobs'), password)],
  ['a task that also has rerunOn', (stack, password) => ({ ...invoking(stack, password), rerunOn: [1] })],
  [
    "a state machine's function",
    (stack, password) => {
      const step = new LambdaInvoke(stack, 'Step', { lambdaFunction: withVariable(stack, password) });
      const definitionBody = sfn.DefinitionBody.fromChainable(step);
      return { job: Job.stateMachine(new sfn.StateMachine(stack, 'Machine', { definitionBody })) };
    },
  ],
  [
    'a project',
    (stack, value) => {
      const buildSpec = codebuild.BuildSpec.fromObject({ version: '0.2' });
      const environmentVariables = { PASSWORD: { value } };
      return { job: Job.codeBuild(new codebuild.Project(stack, 'Project', { buildSpec, environmentVariables })) };
    },
  ],
])('a NoEcho parameter in the environment of %s is an error', (_, declare) => {
  expect(findWarnings(declare)).toEqual([
    expect.stringMatching(/NoEcho parameter Stack\/Password, but a new value .*codeChangeNotDetected/),
  ]);
});

test.each<[string, Declare]>([
  ['a job that runs once', (stack, password) => ({ ...invoking(stack, password), runs: Runs.ONCE })],
  ['one that always runs', (stack, password) => ({ ...invoking(stack, password), runs: Runs.EVERY_DEPLOYMENT })],
  ['onDestroy', (stack, password) => ({ onDestroy: invoking(stack, password).job })],
  [
    'a container, whose task definition gets a new revision',
    (stack, password) => {
      const task = aFargateTask(stack);
      task.taskDefinition.defaultContainer?.addEnvironment('PASSWORD', password);
      return { job: Job.ecsTask(task) };
    },
  ],
  [
    "the function's description",
    (stack, description) => ({ job: Job.lambdaFunction(aFunction(stack, 'Fn', { description })) }),
  ],
  [
    'a name from another stack',
    (stack) => invoking(stack, new Queue(new Stack(stack.node.root, 'Data'), 'Queue').queueName),
  ],
])('%s is no error', (_, declare) => {
  expect(findWarnings(declare)).toEqual([]);
});

test('the parameter itself is rejected in rerunOn', () => {
  const warnings = findWarnings((stack, password) => ({ ...invoking(stack, password), rerunOn: [password] }));

  expect(warnings).toContainEqual(expect.stringContaining('secretInJobInput'));
});

test.each(['function', 'version'])('with the advised number, a %s runs with each new value', async (kind) => {
  const RUNS = path.join(temporaryFolder(), 'runs');
  const code = "exports.handler = async () => require('fs').appendFileSync(process.env.RUNS, process.env.PASSWORD);";
  const synthesize = (number: number) => {
    const app = anApp({ outdir: temporaryFolder() });
    const stack = new Stack(app, 'Shop');
    const fn = aFunction(stack, 'Fn', { code: Code.fromInline(code), environment: { PASSWORD: aParameter(stack) } });
    if (kind === 'version') fn.invalidateVersionBasedOn(String(number));
    acknowledge(
      new DeployTask(stack, 'Task', {
        job: Job.lambdaFunction(kind === 'version' ? fn.currentVersion : fn),
        rerunOn: [number],
      }),
      'codeChangeNotDetected',
    );
    return app.synth();
  };
  const cloud = new LocalCloudFormation(synthesize(1), { pauseScale: 0.02, lambda: { environment: { RUNS } } });

  try {
    succeeded(await cloud.deploy('Shop', { parameters: { Password: 'one,' } }));
    succeeded(await cloud.deploy('Shop', { assembly: synthesize(2), parameters: { Password: 'two' } }));
  } finally {
    await cloud.close();
  }

  expect(fs.readFileSync(RUNS, 'utf8')).toBe('one,two');
});
