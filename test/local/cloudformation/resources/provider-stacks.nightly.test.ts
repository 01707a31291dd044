/** Follows "Providers and functions in other stacks" of docs/providers/providers.md, in an app with weak references. */
import { CrossStackReferences, Duration, NestedStack, ReferenceStrength, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import type { CloudAssembly } from 'aws-cdk-lib/cx-api';
import { LocalCloudFormation } from '../../../../local';
import { RelayProvider, TypedCustomResource } from '../../../../src';
import { aFunction } from '../../../src/deploy-task/support';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../../../src/support';

let cloud: LocalCloudFormation;

afterEach(async () => cloud.close());
afterAll(removeTemporaryFolders);

/** Returns the stack of the function, and that of the provider. */
type Layout = (shared: Stack, users: Stack) => [Stack, Stack];

function synthesize(
  layout: Layout,
  functionId: string,
  strength?: ReferenceStrength,
  providerId = `${functionId}Provider`,
): CloudAssembly {
  const app = anApp({ outdir: temporaryFolder(), context: { '@aws-cdk/core:defaultCrossStackReferences': 'weak' } });
  const shared = new Stack(app, 'Shared');
  const users = new Stack(app, 'Users');
  if (strength !== undefined) CrossStackReferences.of(users).consume(strength);

  const [functionStack, providerStack] = layout(shared, users);
  const code = lambda.Code.fromInline('exports.handler = async () => ({})');
  const handler = aFunction(functionStack, functionId, { code, timeout: Duration.seconds(10) });
  const provider = new RelayProvider(providerStack, providerId, { handler });
  new TypedCustomResource(users, 'Bob', { provider, resourceType: 'Custom::User' });
  return app.synth();
}

/** Deploys both stacks, renames the function and its provider, and deletes the resource's stack. */
async function renameAndDelete(layout: Layout, strength?: ReferenceStrength, fixedProviderId?: string) {
  cloud = new LocalCloudFormation(synthesize(layout, 'Old', strength, fixedProviderId));
  for (const name of ['Shared', 'Users']) expect(await cloud.deploy(name)).toMatchObject({ failed: false });

  const renamed = await cloud.deploy('Shared', { assembly: synthesize(layout, 'New', strength, fixedProviderId) });
  const deleted = await cloud.destroy('Users');
  return { renamed, deleted };
}

const PROTECTED = {
  renamed: { failed: true, reason: expect.stringMatching(/export/i) },
  deleted: { status: 'DELETE_COMPLETE' },
};

test('a provider in a top-level stack cannot be renamed while another stack has a resource', async () => {
  expect(await renameAndDelete((shared) => [shared, shared])).toMatchObject(PROTECTED);
});

test("a relayed function in its provider's stack can be renamed, because the front stays", async () => {
  expect(await renameAndDelete((shared) => [shared, shared], undefined, 'Provider')).toMatchObject({
    renamed: { failed: false },
    deleted: { status: 'DELETE_COMPLETE' },
  });
});

test('a provider in a nested stack cannot be renamed while another stack has a resource', async () => {
  const layout: Layout = (shared) => {
    const nested = new NestedStack(shared, 'Nested');
    return [nested, nested];
  };

  expect(await renameAndDelete(layout)).toMatchObject(PROTECTED);
});

describe('a relayed function in another stack', () => {
  const layout: Layout = (shared, users) => [shared, users];

  test("can be renamed, after which the resource's stack cannot be deleted", async () => {
    expect(await renameAndDelete(layout)).toMatchObject({
      renamed: { failed: false },
      deleted: { status: 'DELETE_FAILED' },
    });
  });

  test('cannot be renamed if the references are strong', async () => {
    expect(await renameAndDelete(layout, ReferenceStrength.STRONG)).toMatchObject(PROTECTED);
  });
});
