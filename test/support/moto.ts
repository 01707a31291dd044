/** Starts moto with the Python of `TEST_PYTHON`, which a suite's run.sh sets. */
import { startEmulator } from './emulator-process';

/** It prints its address, and ends with its input, so that it cannot outlive the test. */
const SERVER = `
import logging, sys
from moto.server import ThreadedMotoServer
logging.disable()
server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
server.start()
print("Running on http://127.0.0.1:%d" % server.get_host_and_port()[1], flush=True)
sys.stdin.read()
`;

export interface Moto {
  readonly endpoint: string;
  stop(): void;
}

export async function startMoto(): Promise<Moto> {
  const program = process.env.TEST_PYTHON;
  if (program === undefined) throw new Error("TEST_PYTHON is not set. Use the suite's run.sh.");

  const moto = await startEmulator(() => ({ name: 'moto', program, args: ['-c', SERVER] }));
  return { endpoint: moto.endpoint, stop: () => void moto.stop() };
}
