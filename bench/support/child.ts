/** Runs a script from `probes/` in a new Node.js process, so that every measurement starts cold. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** @returns the milliseconds that the probe printed */
export async function probe(node: string, script: string, ...args: readonly string[]): Promise<number> {
  const { stdout } = await run(node, [join(__dirname, '..', 'probes', `${script}.js`), ...args], {
    env: { PATH: process.env.PATH, NODE_NO_WARNINGS: '1' },
  });
  const ms = Number(stdout.trim().split('\n').at(-1));
  if (!Number.isFinite(ms)) {
    throw new Error(`Probe ${script} did not print a number: ${JSON.stringify(stdout.slice(0, 200))}`);
  }
  return ms;
}
