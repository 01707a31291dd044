/** The whole of `npm run test:aws` on the emulator. It is too slow for the gate, so rehearse.sh runs it. */
import { ENDPOINT, listResourceNames, start } from './command';

const TIMEOUT_MS = 20 * 60_000;

test(
  'no part fails, nothing is orphaned, and only the emulator is called',
  async () => {
    const { run, ended, printed, connections } = start();

    const status = await ended;

    process.stdout.write(printed());
    expect(status).toBe(0);
    expect(await listResourceNames(await run())).toEqual([]);
    expect(connections()).toEqual(new Set([`run.ts ${ENDPOINT}`, `cdk ${ENDPOINT}`]));
  },
  TIMEOUT_MS,
);
