/** Follows "Relayed functions" of docs/internals/providers.md, for a stack that moves into a `Stage`. */
import * as fs from 'fs';
import * as path from 'path';
import { Duration, Stack, Stage } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { LocalCloudFormation } from '../../../local';
import { RelayProvider, RelayProviderProps, TypedCustomResource } from '../../../src';
import { aFolder, anApp, removeTemporaryFolders, theOne } from '../support';

afterAll(removeTemporaryFolders);

const CODE = `exports.handler = async ({ RequestType, ResourceProperties: { size } }) => {
  require('fs').appendFileSync(process.env.LOG, RequestType + ' ' + size + '\\n');
  return {};
};`;

const LOG = path.join(aFolder({}), 'requests');

function defineStack(scope: Stage, size: string, options: Omit<RelayProviderProps, 'handler'>): Stack {
  const stack = new Stack(scope, 'Shop', { stackName: 'Shop' });
  const handler = new lambda.Function(stack, 'Function', {
    code: lambda.Code.fromInline(CODE),
    handler: 'index.handler',
    runtime: lambda.Runtime.NODEJS_22_X,
    timeout: Duration.seconds(10),
    environment: { LOG },
  });
  const provider = new RelayProvider(stack, 'Provider', { handler, ...options });
  new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User', properties: { size } });
  return stack;
}

const readRequests = (): string[] => fs.readFileSync(LOG, 'utf8').trim().split('\n');

beforeEach(() => fs.rmSync(LOG, { force: true }));

test('with a front, a stack that moves into a Stage needs no option', async () => {
  const before = anApp();
  defineStack(before, 'small', {});
  const cloudFormation = new LocalCloudFormation(before.synth());
  const deployMoved = async (size: string, forceRollback = false) => {
    const app = anApp();
    defineStack(new Stage(app, 'Prod'), size, {});
    return cloudFormation.deploy(undefined, { assembly: app.synth(), forceRollback });
  };

  try {
    await cloudFormation.deploy();

    expect(await deployMoved('huge', true)).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });
    expect(await deployMoved('large')).toMatchObject({ status: 'UPDATE_COMPLETE' });
    expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
  } finally {
    await cloudFormation.close();
  }

  expect(readRequests()).toEqual(['Create small', 'Update huge', 'Update small', 'Update large', 'Delete large']);
});

test('without a front, a stack that moves into a Stage keeps its things if aliasName is the deployed name', async () => {
  const before = anApp();
  const [, { Name: deployedName }] = theOne(defineStack(before, 'small', { withoutFront: true }), 'AWS::Lambda::Alias');
  const cloudFormation = new LocalCloudFormation(before.synth());
  const deployMoved = async (size: string, aliasName?: string, forceRollback = false) => {
    const app = anApp();
    defineStack(new Stage(app, 'Prod'), size, { withoutFront: true, aliasName });
    return cloudFormation.deploy(undefined, { assembly: app.synth(), forceRollback });
  };

  try {
    await cloudFormation.deploy();

    expect(await deployMoved('small')).toMatchObject({
      status: 'UPDATE_ROLLBACK_COMPLETE',
      reason: expect.stringMatching(/service ?token/i),
    });
    expect(await deployMoved('small', deployedName)).toMatchObject({ failed: false });
    expect(await deployMoved('huge', deployedName, true)).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });
    expect(await deployMoved('large', deployedName)).toMatchObject({ status: 'UPDATE_COMPLETE' });
    expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
  } finally {
    await cloudFormation.close();
  }

  expect(readRequests()).toEqual(['Create small', 'Update huge', 'Update small', 'Update large', 'Delete large']);
});
