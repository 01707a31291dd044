// Deploys a folder with the function behind BucketFolder, as Lambda would run it: argv = bundle, address of an S3, the event as JSON. Prints the most memory it had, in kB.
const { readFileSync } = require('node:fs');

const [bundle, endpoint, event] = process.argv.slice(2);
Object.assign(process.env, {
  AWS_ENDPOINT_URL: endpoint,
  AWS_REGION: 'eu-west-1',
  AWS_ACCESS_KEY_ID: 'test',
  AWS_SECRET_ACCESS_KEY: 'test',
});
// Without this variable, the runtime takes the process for a unit test, and traces every promise.
process.env.AWS_LAMBDA_RUNTIME_API = new URL(endpoint).host;
const write = process.stdout.write.bind(process.stdout);
process.stdout.write = () => true;
require(bundle)
  .bucketFolder(JSON.parse(event), { getRemainingTimeInMillis: () => 900_000 })
  .then(() => {
    // Node.js tells what the process that started this one had, if that was more.
    const [, most] = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync('/proc/self/status', 'utf8')) ?? [];
    write(`${most}\n`, () => process.exit(0));
  });
