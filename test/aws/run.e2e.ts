/** The command, with a few representative parts. rehearse.sh plays them all. */
import { readFileSync, rmSync } from 'node:fs';
import * as path from 'node:path';
import { ENDPOINT, listResourceNames, start, workspace } from './command';
import { eventually } from '../emulators/ministack/support/emulator';

const runs: string[] = [];
afterAll(() => {
  for (const run of runs) rmSync(path.join(__dirname, 'logs', run), { recursive: true });
});

/** Starts a run that takes long, and signals it while its stack exists. */
async function interrupt(signal: NodeJS.Signals) {
  const command = start('--only', 'oldResponse');
  const run = await command.run();
  runs.push(run);
  await eventually(async () => (await listResourceNames(run)).find((name) => name.includes('Function')));
  command.kill(signal);
  return { run, status: await command.ended, printed: command.printed() };
}

test.concurrent('plays a case, an example and a question, names a gap, and connects to nothing else', async () => {
  const pins = path.join(workspace, 'seen.ts');
  const parts = ['--only', 'provider,table-rows', '--only', 'emptyValues,newDestinationExpress'];
  const { run, ended, printed, connections } = start(...parts, '--pins', pins);
  runs.push(await run());

  expect([await ended, printed()]).toEqual([0, expect.stringContaining('4 passed, 0 FAILED, 1 not run')]);

  expect(printed()).toMatch(/^\| provider \| passed \| \d+ s \| \d+ s \|/m);
  expect(printed()).toMatch(/^\| table-rows \| passed \| .* \| created its stack \| works: yes \|/m);
  expect(printed()).toMatch(/^\| newDestinationExpress \| not run \| .* \| The emulator ignores express mode/m);
  expect(readFileSync(pins, 'utf8')).toContain("  emptyValues: 'kept',\n");
  expect(connections()).toEqual(new Set([`run.ts ${ENDPOINT}`, `cdk ${ENDPOINT}`]));
  expect(await listResourceNames(await run())).toEqual([]);
});

test.concurrent.each(['SIGINT', 'SIGTERM'] as const)(
  'after %s it deletes everything that it created',
  async (signal) => {
    const { run, status, printed } = await interrupt(signal);

    expect([status, printed]).toEqual([130, expect.stringContaining('All test resources were deleted.')]);
    expect(await listResourceNames(run)).toEqual([]);
  },
);

test.concurrent.each([
  // Clients would connect to AWS.
  [['--endpoint', ''], '--endpoint must be an HTTP or HTTPS URL, but is "".'],
  [['--clean', 'resource-kit-test-'], '--clean takes the whole name of a run'],
])('%j is rejected', async (args, message) => {
  const { ended, printed } = start(...args);

  expect([await ended, printed()]).toEqual([1, expect.stringContaining(message)]);
});

// This runs alone. ministack pages its stacks by offset, so a listing can skip one while another test deletes its own.
test('--clean spares a recent run, and prints the command that deletes it', async () => {
  const { run } = await interrupt('SIGKILL');

  const plain = start('--clean');
  const advice = `${run} may still be running. If it is not, run: npm run test:aws -- --endpoint ${ENDPOINT} --clean ${run}`;
  expect([await plain.ended, plain.printed()]).toEqual([0, expect.stringContaining(advice)]);
  expect(await listResourceNames(run)).toContain(`${run}-oldResponse`);

  const named = start('--clean', run);
  expect([await named.ended, named.printed()]).toEqual([0, expect.stringContaining(`stack ${run}-oldResponse`)]);
  expect(await listResourceNames(run)).toEqual([]);
});
