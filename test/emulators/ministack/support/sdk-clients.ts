/** Installs clients of the AWS SDK in a test's project, because Lambda would provide them. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/**
 * The clients have no version, so npm chooses the newest release of each package whose `engines` include this Node.js.
 * That keeps working on Node.js 20, which the SDK drops in January 2027. `--engine-strict` fails on any other choice.
 *
 * @param services such as `cloudwatch-logs`
 * @see https://github.com/npm/npm-pick-manifest#algorithm
 */
export async function installClients(project: string, services: readonly string[]): Promise<void> {
  const clients = services.map((service) => `@aws-sdk/client-${service}`);
  const options = ['--engine-strict', '--no-audit', '--no-fund', '--prefix', project];
  await promisify(execFile)('npm', ['install', ...options, ...clients]);
}
