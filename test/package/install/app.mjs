// The app that test/package/install/run.sh deploys. It is an ECMAScript module, as most new projects are.
import { accessSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { App, CfnOutput, Stack } from 'aws-cdk-lib';
import { OutputType, ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

// Each way of installing brings the manual.
const manifest = import.meta.resolve('cdk-custom-resource-kit/package.json');
for (const page of ['API.md', 'docs/README.md']) accessSync(new URL(page, manifest));

const app = new App({ outdir: 'cdk.out' });
const stack = new Stack(app, 'Greetings');
const provider = new ResourceProvider(stack, 'Provider', {
  handler: ProviderHandler.fromEntry(fileURLToPath(new URL('greeting.handler.mjs', import.meta.url))),
});
const greeting = new TypedCustomResource(stack, 'Greeting', {
  provider,
  resourceType: 'Custom::Greeting',
  properties: { name: 'Bob' },
  outputs: { text: OutputType.STRING },
  neverShared: true,
});
new CfnOutput(stack, 'Text', { value: greeting.getAttString('text') });
app.synth();
