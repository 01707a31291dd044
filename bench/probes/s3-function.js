// Runs a function that writes to S3, as Lambda would, and prints its peak memory in kB, or 0 without Linux. The arguments
// are its file, its export, the S3 endpoint and the event as JSON.
const { existsSync, readFileSync } = require('node:fs');

const [file, name, endpoint, event] = process.argv.slice(2);
Object.assign(process.env, {
  AWS_ENDPOINT_URL: endpoint,
  AWS_REGION: 'eu-west-1',
  AWS_ACCESS_KEY_ID: 'test',
  AWS_SECRET_ACCESS_KEY: 'test',
  // Lambda sets this variable. Without it, the runtime would assume that it runs in a unit test.
  AWS_LAMBDA_RUNTIME_API: new URL(endpoint).host,
  STORE_PORT: new URL(endpoint).port,
});
// BucketDeployment ignores the port and protocol of the response URL.
require('../faults/redirect');

/** `resourceUsage` would report the parent process's peak if that was higher. */
function readPeakMemory() {
  const status = existsSync('/proc/self/status') ? readFileSync('/proc/self/status', 'utf8') : '';
  return /^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1] ?? 0;
}

const write = process.stdout.write.bind(process.stdout);
process.stdout.write = () => true;

const handler = require(file)[name];
handler(JSON.parse(event), { getRemainingTimeInMillis: () => 900_000 }).then(() => {
  write(`${readPeakMemory()}\n`, () => process.exit(0));
});
