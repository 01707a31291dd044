/** Follows docs/providers/relay-provider.md on a thing that a failed Create has left, with its mark. */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CfnResource, NestedStack, Stack } from 'aws-cdk-lib';
import { Code, Function, Runtime } from 'aws-cdk-lib/aws-lambda';
import { LocalCloudFormation, succeeded } from '../../../local';
import { RelayProvider, TypedCustomResource } from '../../../src';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../../src/support';

/** The page's first sample. The thing is a file that holds its mark, and an invalid size fails after creating it. */
const CODE = `const fs = require('fs');
exports.handler = async ({ RequestType, StackId, LogicalResourceId, PhysicalResourceId, ResourceProperties }) => {
  const owner = StackId.replace(/[^/]+$/, LogicalResourceId);
  const found = fs.existsSync(process.env.THING) ? fs.readFileSync(process.env.THING, 'utf8') : undefined;
  if (RequestType === 'Delete') return void (PhysicalResourceId === 'bob' && found === owner && fs.rmSync(process.env.THING));
  if (found !== undefined && found !== owner) throw new Error('bob has another owner');
  fs.writeFileSync(process.env.THING, owner);
  if (ResourceProperties.size === 'invalid') throw new Error('The size is invalid');
  return { PhysicalResourceId: 'bob' };
};`;

let cloud: LocalCloudFormation;
let thing: string;

beforeEach(() => {
  thing = join(temporaryFolder(), 'bob');
  cloud = new LocalCloudFormation(synthesize(), { lambda: { environment: { THING: thing } }, pauseScale: 0.01 });
});
afterEach(async () => cloud.close());
afterAll(removeTemporaryFolders);

/** @param size without it, the nested stack has no custom resource */
function synthesize(size?: string) {
  const app = anApp();
  const nested = new NestedStack(new Stack(app, 'Shop'), 'Data');
  new CfnResource(nested, 'Other', { type: 'AWS::SNS::Topic' });

  if (size !== undefined) {
    const code = Code.fromInline(CODE);
    const handler = new Function(nested, 'Function', { code, handler: 'index.handler', runtime: Runtime.NODEJS_22_X });
    const provider = new RelayProvider(nested, 'Provider', { handler });
    new TypedCustomResource(nested, 'User', { provider, resourceType: 'Custom::User', properties: { size } });
  }
  return app.synth();
}

const deploy = async (size?: string) => cloud.deploy('Shop', { assembly: synthesize(size) });

test('after the creation of a nested stack is rolled back, a retry fails until the thing is deleted', async () => {
  expect((await deploy('invalid')).status).toBe('ROLLBACK_COMPLETE');

  expect((await deploy('small')).status).toBe('ROLLBACK_COMPLETE');
  expect(cloud.events.map(({ reason }) => reason)).toContainEqual(expect.stringContaining('bob has another owner'));

  rmSync(thing);
  expect((await deploy('small')).status).toBe('CREATE_COMPLETE');
});

test('in a nested stack that was deployed earlier, a retry finds the thing by its mark', async () => {
  succeeded(await deploy());
  expect((await deploy('invalid')).status).toBe('UPDATE_ROLLBACK_COMPLETE');
  expect(existsSync(thing)).toBe(true);

  expect((await deploy('small')).status).toBe('UPDATE_COMPLETE');

  succeeded(await cloud.destroy());
  expect(existsSync(thing)).toBe(false);
});
