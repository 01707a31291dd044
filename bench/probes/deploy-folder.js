// Runs the function of BucketFolder, as Lambda would, and prints its peak memory in kB. The arguments are the bundle,
// the S3 endpoint and the event as JSON.
const { readFileSync } = require('node:fs');

const [bundle, endpoint, event] = process.argv.slice(2);
Object.assign(process.env, {
  AWS_ENDPOINT_URL: endpoint,
  AWS_REGION: 'eu-west-1',
  AWS_ACCESS_KEY_ID: 'test',
  AWS_SECRET_ACCESS_KEY: 'test',
});
// Lambda sets this variable. Without it, the runtime would assume that it runs in a unit test.
process.env.AWS_LAMBDA_RUNTIME_API = new URL(endpoint).host;
const write = process.stdout.write.bind(process.stdout);
process.stdout.write = () => true;
require(bundle)
  .bucketFolder(JSON.parse(event), { getRemainingTimeInMillis: () => 900_000 })
  .then(() => {
    // resourceUsage would report the parent process's peak if that was higher, so read this one's from /proc.
    const [, peak] = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync('/proc/self/status', 'utf8')) ?? [];
    write(`${peak}\n`, () => process.exit(0));
  });
