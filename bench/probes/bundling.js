// Measures the CPU time of an app with ten stacks that use one handler, on Linux. The shell's `times` also counts
// child processes.
const { execFileSync } = require('node:child_process');
const { mkdtempSync } = require('node:fs');
const { join } = require('node:path');

const [kind, selection, compiled, folder, isChild] = process.argv.slice(2);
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
  // `times` misses the service of esbuild, which is still running.
  const esbuild = require.cache[require.resolve('esbuild')];
  if (esbuild !== undefined) console.log(`esbuild ${measureChildren()}`);
}

/** Returns the CPU time of the children that are still running, in ms. Linux counts it in hundredths of a second. */
function measureChildren() {
  const { readdirSync, readFileSync } = require('node:fs');
  const pids = readdirSync('/proc/self/task').flatMap((task) =>
    readFileSync(`/proc/self/task/${task}/children`, 'utf8').split(' ').filter(Boolean),
  );
  const fields = pids.map((pid) => readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' '));
  return fields.reduce((sum, one) => sum + (Number(one[11]) + Number(one[12])) * 10, 0);
}

function measure() {
  const command = ['-c', '"$@" && times', 'bash', process.execPath, __filename, ...process.argv.slice(2), 'child'];
  const env = { ...process.env, CDK_VALIDATION: 'false' };
  const output = execFileSync('bash', command, { cwd: ROOT, env, encoding: 'utf8', stdio: 'pipe' });
  const seconds = [...output.matchAll(/(\d+)m([\d.,]+)s/g)].map(([, m, s]) => m * 60 + Number(s.replace(',', '.')));
  return seconds.reduce((sum, one) => sum + one * 1000, Number(/^esbuild (\d+)/m.exec(output)?.[1] ?? 0));
}

if (isChild) synthesize();
else console.log(measure());
