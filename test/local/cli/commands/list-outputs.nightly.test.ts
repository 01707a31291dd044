/** `check` and `invoke` deploy a custom resource as a stand-in, whose outputs are strings. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  App,
  CfnOutput,
  CfnResource,
  CustomResource,
  Fn,
  NestedStack,
  ResolutionTypeHint,
  Stack,
  Token,
} from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { StringListParameter } from 'aws-cdk-lib/aws-ssm';
import { skipAllBut } from '../../check/support/run';
import { runCli } from '../support/run-cli';

const FEW_RULES = Object.keys(skipAllBut() ?? {}).flatMap((rule) => ['--skip', `${rule}=to save time`]);

const CODE = `exports.handler = (event, context) =>
  require('cfn-response').send(event, context, 'SUCCESS', { hosts: ['a', 'b'] }, 'cluster');`;

function addCluster(stack: Stack): string[] {
  const handler = new lambda.Function(stack, 'Handler', {
    runtime: lambda.Runtime.NODEJS_22_X,
    handler: 'index.handler',
    code: lambda.Code.fromInline(CODE),
  });
  const { defaultChild } = handler.node;
  if (defaultChild instanceof lambda.CfnFunction) defaultChild.overrideLogicalId('Handler');
  const cluster = new CustomResource(stack, 'Cluster', { serviceToken: handler.functionArn });
  const resource = cluster.node.defaultChild;
  if (!CfnResource.isCfnResource(resource)) throw new Error('The cluster has no resource.');
  return Token.asList(resource.getAtt('hosts', ResolutionTypeHint.STRING_LIST));
}

function read(stack: Stack, hosts: string[]): void {
  new StringListParameter(stack, 'Hosts', { stringListValue: hosts });
  new CfnOutput(stack, 'Second', { value: Fn.select(1, hosts) });
}

const app = new App({ outdir: mkdtempSync(join(tmpdir(), 'lists-')) });
const shop = new Stack(app, 'Shop');
const hosts = addCluster(shop);
const importer = new Stack(app, 'Importer');
addCluster(importer);
for (const stack of [shop, new NestedStack(shop, 'Nested'), importer]) read(stack, hosts);
const { directory } = app.synth();

test.each([
  ['its own stack and a nested one', 'Shop'],
  ['a stack that imports it', 'Importer'],
])(
  'check works if a list output is joined and selected from in %s',
  async (_, stackName) => {
    const { code, stderr } = await runCli(['check', directory, stackName, 'Cluster', '--yes', ...FEW_RULES]);

    expect({ code, stderr }).toEqual({ code: 0, stderr: 'checking: create\n' });
  },
  60_000,
);

test('invoke works if a list output is joined and selected from', async () => {
  const words = ['invoke', directory, 'Shop', 'Handler', '--event', '-'];

  const { code, stderr } = await runCli(words, { stdin: '{ "RequestType": "Create" }' });

  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
});
