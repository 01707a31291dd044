// Measures the CPU time of a stack with different handlers, which `figures/handlers.ts` has written to `project`.
const { mkdtempSync } = require('node:fs');
const { join } = require('node:path');
const { printCpuTime } = require('./cpu-time');

const [kind, sdk, count, format, project] = process.argv.slice(2);

/** Each returns a service token. */
const kinds = {
  ours(stack, id, entry) {
    const { ProviderHandler, ResourceProvider } = require('../../lib');
    return new ResourceProvider(stack, id, { handler: ProviderHandler.fromEntry(entry) }).serviceToken;
  },
  provider(stack, id, entry) {
    const { NodejsFunction } = require('aws-cdk-lib/aws-lambda-nodejs');
    const { Provider } = require('aws-cdk-lib/custom-resources');
    const onEventHandler = new NodejsFunction(stack, `${id}Function`, {
      entry,
      runtime: require('aws-cdk-lib/aws-lambda').Runtime.NODEJS_22_X,
      bundling: { format, ...(sdk === 'bundled' && { minify: true, keepNames: true, bundleAwsSDK: true }) },
    });
    return new Provider(stack, id, { onEventHandler }).serviceToken;
  },
};

function synthesize() {
  const { App, CustomResource, Stack } = require('aws-cdk-lib');
  const app = new App({ outdir: mkdtempSync(join(project, 'cdk.out-')) });
  const stack = new Stack(app, 'Stack');
  for (let index = 0; index < Number(count); index += 1) {
    const serviceToken = kinds[kind](stack, `Provider${index}`, join(project, `${kind}-${index}.ts`));
    new CustomResource(stack, `Resource${index}`, { serviceToken });
  }
  app.synth();
}

printCpuTime(synthesize, project);
