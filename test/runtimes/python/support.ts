/** Helpers for the tests of Python functions. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { FunctionDefinition } from '../../../local/lambda/function-definition';
import { aFunction } from '../../local/lambda/fixture';
import { aFolder } from '../../src/support';

/** An interpreter that has Amazon's runtime client. `run.sh` creates it. */
export const PYTHON = process.env.TEST_PYTHON ?? 'test/runtimes/python/run.sh sets TEST_PYTHON';

/** Builds a definition whose `index.py` is `code`. `files` adds more files, by relative path. */
export function aPythonFunction(
  code: string,
  overrides: Partial<FunctionDefinition> = {},
  files: Record<string, string> = {},
): FunctionDefinition {
  return aFunction('', { runtime: 'python3.13', ...overrides }, { 'index.py': code, ...files });
}

const folder = mkdtempSync(join(tmpdir(), 'python-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns the same interpreter without its installed packages. */
export function withoutPackages(): string {
  const executable = join(folder, 'python');
  writeFileSync(executable, `#!/bin/sh\nexec ${PYTHON} -S "$@"\n`, { mode: 0o755 });
  return executable;
}

/** Extracts a response's `Reason` from CloudFormation's event. */
export function extractReason(eventReason = ''): string {
  return (
    /^Received response status \[FAILED\] from custom resource\. Message returned: (.*) \(RequestId: \S+\)$/s.exec(
      eventReason,
    )?.[1] ?? `no response: ${eventReason}`
  );
}

/** A wheel of the package `shared`, which is in no index. */
export function buildWheel(target: string, metadata = ''): void {
  const file = join(target, 'shared-1-py3-none-any.whl');
  const contents = aFolder({
    'shared.py': '',
    'shared-1.dist-info/METADATA': `Metadata-Version: 2.1\nName: shared\nVersion: 1\n${metadata}`,
    'shared-1.dist-info/WHEEL': 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n',
    'shared-1.dist-info/RECORD': '',
  });
  execFileSync(PYTHON, ['-m', 'zipfile', '-c', file, ...readdirSync(contents)], { cwd: contents });
}

/** Lets synthesis find uv and pip, and gives it an empty cache. With a machine's links for pip, it would never use uv. */
export function useInstallers(): void {
  const { PATH, XDG_CACHE_HOME, PIP_FIND_LINKS = '' } = process.env;
  beforeAll(() => {
    process.env.PATH = `${dirname(PYTHON)}${delimiter}${PATH}`;
    process.env.XDG_CACHE_HOME = folder;
    delete process.env.PIP_FIND_LINKS;
  });
  afterAll(() => void Object.assign(process.env, { PATH, PIP_FIND_LINKS, XDG_CACHE_HOME: XDG_CACHE_HOME ?? '' }));
}
