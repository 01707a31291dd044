/** With the default timeout, the runtime responds before a short wait of CloudFormation ends. */
import { Duration, Stack } from 'aws-cdk-lib';
import { LocalCloudFormation } from '../../../local';
import { ProviderHandler, TypedCustomResource } from '../../../src';
import { anApp, aProject, aProvider, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const WAIT = Duration.seconds(10);

const HANGS = `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
  export const handler = defineHandler({ apply: () => new Promise(() => {}) });`;

test.concurrent.each([
  ["the provider's serviceTimeout", { serviceTimeout: WAIT }, {}],
  ["the provider's totalTimeout", { totalTimeout: WAIT }, {}],
  ["the resource's serviceTimeout", {}, { serviceTimeout: WAIT }],
])('a method that hangs fails with its own reason before %s ends', async (_name, ofProvider, ofResource) => {
  const app = anApp();
  const stack = new Stack(app, 'Stack');
  const handler = ProviderHandler.fromEntry(`${aProject({ 'user.ts': HANGS })}/user.ts`);
  const provider = aProvider(stack, { handler, ...ofProvider });
  new TypedCustomResource(stack, 'User', { provider, resourceType: 'Custom::User', ...ofResource });
  const cloudFormation = new LocalCloudFormation(app.synth());

  const { status, reason } = await cloudFormation.deploy().finally(async () => cloudFormation.close());

  expect(status).toBe('ROLLBACK_COMPLETE');
  expect(reason).toMatch(/Create timed out after .*serviceTimeout/);
});
