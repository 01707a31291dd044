/** What `check` needs for a handler file or a template, neither of which has an app of its own. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Runs `work` with an empty folder, which is removed afterwards, even if the process exits meanwhile. */
export async function withTemporaryFolder<T>(
  work: (folder: string) => Promise<T>,
  prefix = join(tmpdir(), 'check-'),
): Promise<T> {
  const folder = mkdtempSync(prefix);
  const removeFolder = (): void => rmSync(folder, { recursive: true, force: true });
  process.once('exit', removeFolder);

  try {
    return await work(folder);
  } finally {
    process.off('exit', removeFolder);
    removeFolder();
  }
}

/**
 * Runs a CDK app that calls `runSynthesis`.
 *
 * @returns the app's error, or undefined if it has succeeded
 */
export function runApp(program: string, input: object): string | undefined {
  const { status, stderr, error } = spawnSync(process.execPath, [program], {
    // Properties may be secret, and other users can see the arguments of a process.
    input: JSON.stringify(input),
    // The CDK's validation of the template takes seconds, and concerns only a deployment to AWS.
    env: { ...process.env, CDK_VALIDATION: 'false', JSII_DEPRECATED: 'quiet' },
    encoding: 'utf8',
  });
  return status === 0 ? undefined : (error?.message ?? stderr.trim());
}

/** The handler's packages are in the active virtual environment, whichever version of Python that has. */
export function preferActivePython<T extends { readonly python?: string }>(lambda: T): T {
  return { ...lambda, python: lambda.python ?? (process.env.VIRTUAL_ENV ? 'python' : undefined) };
}
