/** Starts the ministack that `run.sh` has installed, on a free port. */
import * as path from 'node:path';
import { type EmulatorProcess, startEmulator } from '../../../support/emulator-process';
import { findFreePort } from '../../../support/port';

const PROGRAM = path.join(__dirname, '../.venv/bin/ministack');

/** By default, ministack listens on every interface, and also on fixed ports. */
export const ONE_LOCAL_PORT = { BIND_HOST: '127.0.0.1', IOT_MTLS_ENABLED: '0', SFTP_ENABLED: '0' };

interface MinistackOptions {
  readonly onExit?: (report: string) => void;
}

export async function startMinistack(
  variables: Readonly<Record<string, string>>,
  { onExit }: MinistackOptions = {},
): Promise<EmulatorProcess> {
  const createCommand = async () => {
    const port = await findFreePort();
    const own = {
      GATEWAY_PORT: String(port),
      // Its functions must not inherit the endpoint of another emulator.
      AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
      // At a higher level, it does not print that it listens.
      LOG_LEVEL: 'INFO',
    };
    return { name: 'ministack', program: PROGRAM, variables: { ...variables, ...own } };
  };
  return startEmulator(createCommand, onExit);
}
