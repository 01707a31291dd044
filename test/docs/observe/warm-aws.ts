/** Starts warm_aws.py, and writes an `aws` that calls it. */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';

export interface WarmAws {
  /** A search path that finds it first. */
  readonly PATH: string;
  stop(): void;
}

export async function startWarmAws(): Promise<WarmAws> {
  const folder = mkdtempSync(join(tmpdir(), 'aws-'));
  const [python, script] = [process.env.TEST_PYTHON ?? 'python3', join(__dirname, 'warm_aws.py')];
  const socket = join(folder, 'socket');
  const server = spawn(python, [script, 'serve', socket], { stdio: ['ignore', 'pipe', 'inherit'] });
  const { done } = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
  if (done) throw new Error('The AWS CLI has not started. Use test/docs/observe/run.sh.');
  writeFileSync(join(folder, 'aws'), `#!/bin/sh\nexec '${python}' -S '${script}' call '${socket}' "$@"\n`, {
    mode: 0o755,
  });
  return {
    PATH: `${folder}${delimiter}${process.env.PATH}`,
    stop: () => {
      server.kill();
      rmSync(folder, { recursive: true });
    },
  };
}
