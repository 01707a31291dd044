/** Custom resources whose functions are in a VPC. */
import { CustomResource, Stack } from 'aws-cdk-lib';
import { Vpc } from 'aws-cdk-lib/aws-ec2';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Provider } from 'aws-cdk-lib/custom-resources';
import { RelayProvider, TypedCustomResource } from '../../../../src';
import { DELIVERY_RETURN, DELIVERY_VARIABLE } from '../../../../src/wire';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../../../src/support';
import { runCli } from '../support/run-cli';

afterAll(removeTemporaryFolders);

const RETURNS = 'exports.handler = async () => ({});';
const RESPONDS = "exports.handler = (event, context) => { require('cfn-response').send(event, context, 'SUCCESS'); };";

type Add = (stack: Stack, vpc: Vpc, handler: lambda.Function) => void;

/** @returns the notices about a route */
async function deploy(source: string, add: Add): Promise<readonly string[]> {
  const app = anApp({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'Shop');
  const vpc = new Vpc(stack, 'Vpc', { maxAzs: 1 });
  const code = lambda.Code.fromInline(source);
  const runtime = lambda.Runtime.NODEJS_22_X;
  add(stack, vpc, new lambda.Function(stack, 'Handler', { vpc, code, runtime, handler: 'index.handler' }));

  const { stdout } = await runCli(['deploy', app.synth().directory, '--timeout', '30']);

  expect(stdout).toContain('Shop: CREATE_COMPLETE');
  return stdout.match(/responds from a VPC. On AWS, that needs a route to S3/g) ?? [];
}

function addResources(stack: Stack, serviceToken: string): void {
  for (const id of ['One', 'Two']) new CustomResource(stack, id, { serviceToken });
}

test('a Provider responds, with one notice', async () => {
  const add: Add = (stack, vpc, onEventHandler) =>
    addResources(stack, new Provider(stack, 'Provider', { vpc, onEventHandler }).serviceToken);

  expect(await deploy(RETURNS, add)).toHaveLength(1);
});

test('a function with cfn-response responds, with one notice', async () => {
  expect(await deploy(RESPONDS, (stack, _, handler) => addResources(stack, handler.functionArn))).toHaveLength(1);
});

test.each<[string, Add]>([
  [
    "a Provider's own function",
    (stack, _, onEventHandler) => addResources(stack, new Provider(stack, 'Provider', { onEventHandler }).serviceToken),
  ],
  [
    'the responder of a RelayProvider',
    (stack, _, handler) =>
      void new TypedCustomResource(stack, 'Thing', {
        provider: new RelayProvider(stack, 'Provider', { handler }),
        resourceType: 'Custom::Thing',
      }),
  ],
])('there is no notice if %s responds from outside the VPC', async (_, add) => {
  expect(await deploy(RETURNS, add)).toEqual([]);
});

test("there is no notice for a function that is set to return its responses, as a ResourceProvider's is", async () => {
  const add: Add = (stack, _, handler) =>
    addResources(stack, handler.addEnvironment(DELIVERY_VARIABLE, DELIVERY_RETURN).functionArn);

  expect(await deploy(RESPONDS, add)).toEqual([]);
});
