/** Runs the `cdk` CLI against the emulator, in its own process. */
import { execFile } from 'node:child_process';
import * as path from 'node:path';
import { describeStack } from './emulator';

const ROOT = path.join(__dirname, '../../../..');
const CDK = path.join(ROOT, 'test/emulators/ministack/cdk/node_modules/aws-cdk/bin/cdk');

export interface CdkOptions {
  /** Environment variables for the app, in addition to those of the tests. */
  readonly environment?: Readonly<Record<string, string>>;
  /**
   * The expected exit status. Any other status throws an error that includes the CLI's output.
   *
   * @default 0
   */
  readonly exitStatus?: number;
}

/** @returns the CLI's output */
export async function cdk(
  args: readonly string[],
  { environment = {}, exitStatus = 0 }: CdkOptions = {},
): Promise<string> {
  return new Promise<string>((resolve, reject) => {
    const env = { ...process.env, NO_COLOR: '1', CI: 'true', NODE_EXTRA_CA_CERTS: '', ...environment };
    execFile(process.execPath, [CDK, ...args, '--no-notices'], { cwd: ROOT, env }, (error, stdout, stderr) => {
      const status = error === null ? 0 : (error.code ?? error.signal);
      if (status === exitStatus) return resolve(stdout + stderr);
      const fault = `The exit status is ${status} instead of ${exitStatus}.`;
      reject(new Error(`cdk ${args.join(' ')}: ${fault}\n${stdout}${stderr}`));
    });
  });
}

/** Runs `cdk bootstrap`, unless an earlier test file has. */
export async function bootstrapOnce(): Promise<void> {
  await describeStack('CDKToolkit').catch(async () => cdk(['bootstrap', 'aws://000000000000/us-east-1']));
}

/**
 * Returns the arguments that select an app in test/emulators/ministack/apps and its output folder. The app's paths are
 * relative, because the CLI does not preserve quotes in `--app`.
 */
export function app(name: string, outdir: string): readonly string[] {
  return ['--app', `node --import tsx test/emulators/ministack/apps/${name}.ts`, '--output', outdir];
}
