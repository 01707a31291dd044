/**
 * Runs a command with a new ministack as `AWS_ENDPOINT_URL`, and exits with the command's status. If ministack exits
 * first, this fails at once. `run.sh` then stops the processes that remain.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { ONE_LOCAL_PORT, startMinistack } from './ministack';

/** After that, `run.sh` kills it. */
const MAX_STOP_MS = 10_000;

const VARIABLES = {
  ...ONE_LOCAL_PORT,
  LAMBDA_ASYNC_RETRY_BASE_SECONDS: '0.2',
  SFN_WAIT_SCALE: '0.1',
  NODE_EXTRA_CA_CERTS: '',
};

async function main([program = '', ...args]: readonly string[]): Promise<void> {
  const emulator = await startMinistack(VARIABLES, { onExit: fail });

  const env = { ...process.env, AWS_ENDPOINT_URL: emulator.endpoint };
  const [status] = await once(spawn(program, args, { env, stdio: 'inherit' }), 'exit');

  if (status !== 0) console.error(`--- the last output of ministack\n${emulator.readOutput()}`);

  // The gate's CPU time includes only the processes that their parents have waited for.
  await Promise.race([emulator.stop(), delay(MAX_STOP_MS)]);
  process.exit(status ?? 1);
}

function fail(report: unknown): never {
  console.error(String(report));
  process.exit(1);
}

main(process.argv.slice(2)).catch(fail);
