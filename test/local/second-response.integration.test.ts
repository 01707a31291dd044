/** A handler that responds itself, behind aws-cdk-lib's `Provider`. */
import { join } from 'node:path';
import { CustomResource, Duration, Stack } from 'aws-cdk-lib';
import { Code, Function, Runtime } from 'aws-cdk-lib/aws-lambda';
import { Provider } from 'aws-cdk-lib/custom-resources';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../src/support';
import { runCli } from './cli/support/run-cli';

afterAll(removeTemporaryFolders);

const WARNING = /sent a second response with ([\w ]+)\./g;
const RESULT = { PhysicalResourceId: 'server', Data: { Host: 'alpha' } };

const SOURCE = `exports.handler = async ({ StackId, RequestId, LogicalResourceId, ResponseURL, ResourceProperties }) => {
  const { sent, returned, sleepMs } = JSON.parse(ResourceProperties.Script);
  const body = JSON.stringify({ Status: 'SUCCESS', StackId, RequestId, LogicalResourceId, ...sent });
  if (sent) await fetch(ResponseURL, { method: 'PUT', headers: { 'content-type': '' }, body });
  await new Promise((resolve) => setTimeout(resolve, sleepMs));
  return returned;
};`;

interface Script {
  readonly sent?: object;
  readonly returned?: object;
  readonly sleepMs?: number;
}

/** Deploys one resource for each script. */
async function deploy(scripts: readonly Script[], { isDirect = false, options = new Array<string>() } = {}) {
  const app = anApp({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'Shop');
  const props = { runtime: Runtime.NODEJS_22_X, handler: 'index.handler', timeout: Duration.minutes(1) };
  const onEventHandler = new Function(stack, 'Handler', { ...props, code: Code.fromInline(SOURCE) });
  const provider = new Provider(stack, 'Provider', { onEventHandler });
  const serviceToken = isDirect ? onEventHandler.functionArn : provider.serviceToken;
  for (const [index, script] of scripts.entries()) {
    new CustomResource(stack, `Server${index}`, { serviceToken, properties: { Script: JSON.stringify(script) } });
  }
  const { code, stdout } = await runCli(['deploy', app.synth().directory, ...options]);
  return { code, stdout, differences: [...stdout.matchAll(WARNING)].map(([, difference]) => difference) };
}

test.each<[string, Script, number]>([
  ['another physical ID', { sent: RESULT }, 0],
  ['other Data', { sent: RESULT, returned: { PhysicalResourceId: 'server' } }, 0],
  ['another status', { sent: { ...RESULT, Status: 'FAILED', Reason: 'no' }, returned: RESULT }, 1],
])('a second response with %s gets a warning, and the first decides the result', async (difference, script, code) => {
  expect(await deploy([script])).toMatchObject({ code, differences: [difference] });
});

test('a deployed resource whose handler follows the advice is updated in place, without a warning', async () => {
  const options = ['--state', join(temporaryFolder(), 'local.json')];
  expect((await deploy([{ sent: RESULT }], { options })).stdout).toContain('return the physical ID that it has');

  const { stdout, differences } = await deploy([{ returned: RESULT }], { options });

  expect(differences).toEqual([]);
  expect(stdout).toContain('Shop: UPDATE_COMPLETE');
  expect(stdout).not.toContain('DELETE');
});

test('a provider gets one warning, also with --deliver-twice', async () => {
  const { differences } = await deploy([{ sent: RESULT }, { sent: RESULT }], { options: ['--deliver-twice'] });

  expect(differences).toEqual(['another physical ID']);
});

test.each<[string, Script, boolean]>([
  ['is the service token', { sent: RESULT }, true],
  ['returns what it has sent', { sent: RESULT, returned: RESULT }, false],
  ['keeps running for long after its response', { sent: RESULT, sleepMs: 50_000 }, false],
])('a handler that %s gets no warning', async (_, script, isDirect) => {
  expect(await deploy([script], { isDirect })).toMatchObject({ code: 0, differences: [] });
});
