import { join } from 'node:path';
import { Stack } from 'aws-cdk-lib';
import { PYTHON } from './support';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { synthesize, withCloudFormation } from '../../examples/support';
import { aFolder, removeTemporaryFolders } from '../../src/support';

afterAll(removeTemporaryFolders);

const PLAIN = 'def handler(event, context): return {}';
const FIXED = `from custom_resource_kit import Handler
handler = Handler()
@handler.apply
def apply(request): pass`;

test.each([
  ['fails its first request, whose reason names Handler', PLAIN, expect.stringContaining('use `Handler` of')],
  ['works once it is a Handler', FIXED, 'CREATE_COMPLETE'],
])("a provider's plain function %s", async (_, code, expected) => {
  const assembly = synthesize((app) => {
    const stack = new Stack(app, 'Shop');
    const handler = ProviderHandler.fromPython(join(aFolder({ 'index.py': code }), 'index.py'));
    const provider = new ResourceProvider(stack, 'Provider', { handler });
    new TypedCustomResource(stack, 'Seed', { provider, resourceType: 'Custom::Seed' });
  });

  await withCloudFormation(assembly, { pauseScale: 0.02, lambda: { python: PYTHON } }, async (cloudFormation) => {
    const { status, reason } = await cloudFormation.deploy();

    expect(reason ?? status).toEqual(expected);
  });
});
