/** The examples that need only an account, deployed with the cdk command as users deploy them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as path from 'node:path';
import * as cdk from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { CfnLogGroup } from 'aws-cdk-lib/aws-logs';
import type { IConstruct } from 'constructs';
import { TAG } from './account';
import type { ProbeStack } from './probe';
import type { Answer, Question } from './question';
import { PlansStack } from '../../examples/table-rows/stack';
import { WebsiteConfigStack } from '../../examples/website-config/stack';

const ROOT = path.join(__dirname, '../..');
const CDK = path.join(ROOT, 'test/emulators/ministack/cdk/node_modules/aws-cdk/bin/cdk');

type CreateStack = (app: cdk.App, name: string) => cdk.Stack;

/** The stacks, by the suffix of their names. */
export const EXAMPLE_STACKS = {
  'table-rows': (app, name) =>
    new PlansStack(app, name, { plansFile: path.join(ROOT, 'examples/table-rows/plans.json') }),
  'website-config': (app, name) => new WebsiteConfigStack(app, name, { title: 'Shop', timeoutSeconds: 10 }),
} satisfies Record<string, CreateStack>;

/** How much of the command's output a verdict quotes. */
const QUOTED_CHARACTERS = 1000;

export const EXAMPLES: readonly Question[] = Object.entries(EXAMPLE_STACKS).map(([id, createStack]) => ({
  id,
  question: `Does the CDK CLI deploy the example ${id}?`,
  readings: { works: 'yes', fails: 'no' },
  refutedBy: ['fails'],
  local: 'works',
  minutes: 5,
  cents: 0.25,
  usesLibrary: true,
  ask: async (stack, workspace) => {
    stack.account.throwIfStopped();
    return deployExample(stack, defineExample(createStack, stack, path.join(workspace, id)).synth().directory);
  },
}));

/** The assets go to the run's own bucket, so the account need not be bootstrapped. */
export function defineExample(
  createStack: CreateStack,
  { run, name }: Pick<ProbeStack, 'run' | 'name'>,
  outdir: string,
): cdk.App {
  const defaultStackSynthesizer = new cdk.CliCredentialsStackSynthesizer({ fileAssetsBucketName: run });
  const app = new cdk.App({ outdir, analyticsReporting: false, defaultStackSynthesizer });
  createStack(app, name);
  cdk.Tags.of(app).add(TAG.Key, TAG.Value);
  cdk.RemovalPolicies.of(app).destroy();
  cdk.Aspects.of(app).add({ visit: adaptToRun });
  return app;
}

async function deployExample({ account, name }: ProbeStack, assembly: string): Promise<Answer> {
  const options = ['--method', 'direct', '--require-approval', 'never', '--no-notices', '--no-color'];
  const command = spawn(process.execPath, ['--no-warnings', CDK, 'deploy', '--app', assembly, ...options], {
    cwd: assembly,
    env: { ...process.env, CI: 'true', CDK_DISABLE_CLI_TELEMETRY: 'true', CDK_HOME: assembly },
    stdio: ['ignore', 'pipe', 'pipe'],
    signal: account.stopped,
    killSignal: 'SIGKILL',
  });
  let printed = '';
  for (const stream of [command.stdout, command.stderr]) stream.on('data', (data) => (printed += String(data)));
  const [status] = await once(command, 'close');
  const { StackStatus = 'missing' } = (await account.stack(name)) ?? {};
  if (status === 0 && StackStatus === 'CREATE_COMPLETE') return { did: 'created its stack', reading: 'works' };
  const did = `cdk exited with ${status}, and the stack is ${StackStatus}: ${printed.slice(-QUOTED_CHARACTERS)}`;
  return { did, reading: 'fails' };
}

/** An aspect for every app of a run. It retains the log groups, and points the functions at an emulator. */
export function adaptToRun(node: IConstruct): void {
  // A rollback would delete the logs that explain it. The cleanup finds them by their generated names.
  if (node instanceof CfnLogGroup) node.addOverride('DeletionPolicy', 'Retain');
  const endpoint = process.env.AWS_ENDPOINT_URL;
  if (endpoint === undefined || !(node instanceof lambda.Function)) return;
  node.addEnvironment('AWS_ENDPOINT_URL', endpoint);
  // An emulator's Lambda does not include the AWS SDK.
  node.addEnvironment('NODE_PATH', path.join(ROOT, 'node_modules'));
}
