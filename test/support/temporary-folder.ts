/**
 * Runs before all test files, and gives the tests, the CDK and child processes one temporary folder, which is removed
 * at the end.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export default function useOwnTemporaryFolder(): void {
  const folder = mkdtempSync(join(tmpdir(), 'custom-resource-kit-'));
  process.env.TMPDIR = folder;
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
}
