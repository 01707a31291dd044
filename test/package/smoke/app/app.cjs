/** Synthesizes each version of the stack into `versions/NAME`. Each resource is a note: a file in the folder `notes`. */
const { join } = require('node:path');
const { App, Duration, Stack } = require('aws-cdk-lib');
const { DeployTask, Job, ProviderHandler, ResourceProvider, TypedCustomResource } = require('cdk-custom-resource-kit');

const folder = join(__dirname, 'notes');
const HANDLERS = {
  node: ProviderHandler.fromEntry('note.mjs'),
  python: ProviderHandler.fromPython('python/index.py'),
};

/** @param faults how the handler of each language fails */
function synthesize(version, text, faults = {}) {
  const app = new App({ outdir: join('versions', version) });
  const stack = new Stack(app, 'Notes');
  for (const [name, handler] of Object.entries(HANDLERS)) {
    const fault = faults[name] ?? 'none';
    const timeout = Duration.seconds(fault === 'hang' ? 10 : 60);
    const provider = new ResourceProvider(stack, `${name}Provider`, { handler, timeout });
    const properties = { folder, name, text: fault === 'none' ? text : 'unwanted', fault };
    new TypedCustomResource(stack, name, { provider, resourceType: 'Custom::Note', properties, failsIfExists: true });
  }
  const job = ProviderHandler.fromEntry('note.mjs', { exportName: 'addToJournal' });
  new DeployTask(stack, 'Journal', { job: Job.fromHandler(job, { payload: { folder, text } }) });
  app.synth();
}

synthesize('first', 'milk');
synthesize('second', 'bread');
for (const name of Object.keys(HANDLERS)) {
  for (const fault of ['throw', 'exit', 'hang']) synthesize(`${name}-${fault}`, 'bread', { [name]: fault });
}
