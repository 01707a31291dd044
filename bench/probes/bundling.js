// Measures the CPU time of an app with ten stacks that use one handler.
const { mkdtempSync } = require('node:fs');
const { join } = require('node:path');
const { printCpuTime } = require('./cpu-time');

const [kind, selection, compiled, folder] = process.argv.slice(2);
const STACKS = 10;
const ROOT = join(__dirname, '..', '..');
const ENTRY = join(
  ROOT,
  selection === 'large' ? 'examples/database-user/handler.ts' : 'test/package/install/greeting.handler.mjs',
);

function createFunction(stack) {
  const { NodejsFunction } = require('aws-cdk-lib/aws-lambda-nodejs');
  return new NodejsFunction(stack, 'Function', {
    entry: ENTRY,
    runtime: require('aws-cdk-lib/aws-lambda').Runtime.NODEJS_22_X,
    depsLockFilePath: join(ROOT, 'package-lock.json'),
    // The same work as fromEntry does by default.
    bundling: { minify: true, keepNames: true, bundleAwsSDK: true },
  });
}

/** Each returns a service token. */
const kinds = {
  ours(stack) {
    const { ProviderHandler, ResourceProvider } = require(compiled);
    return new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromEntry(ENTRY) }).serviceToken;
  },
  provider(stack) {
    const { Provider } = require('aws-cdk-lib/custom-resources');
    return new Provider(stack, 'Provider', { onEventHandler: createFunction(stack) }).serviceToken;
  },
  plain: (stack) => createFunction(stack).functionArn,
};

function synthesize() {
  const { App, CustomResource, Stack } = require('aws-cdk-lib');
  const context = { 'aws:cdk:bundling-stacks': selection === 'none' ? [] : ['**'] };
  const app = new App({ outdir: mkdtempSync(join(folder, 'cdk.out-')), context });
  for (let index = 0; index < STACKS; index += 1) {
    const stack = new Stack(app, `Stack${index}`);
    new CustomResource(stack, 'Resource', { serviceToken: kinds[kind](stack) });
  }
  app.synth();
}

printCpuTime(synthesize, ROOT);
