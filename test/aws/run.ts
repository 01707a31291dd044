/**
 * `npm run test:aws` takes every construct through its lifecycle in an account, asks the questions that AWS's
 * documentation does not answer, and then cleans up. It exits with 1 if any verdict is FAILED.
 */
import { randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { createInterface } from 'node:readline/promises';
import { parseArgs } from 'node:util';
import { Account, parseRun, PREFIX, useOnly } from './account';
import { cleanUp, findLeftovers, formatCleanCommand, splitRunsByAge } from './cleanup';
import { describeParts, selectParts } from './parts';
import { formatPins, formatReport, SEEN } from './report';
import { playSession } from './session';
import type { Verdict } from './verdict';

/** Git ignores this folder. */
const LOGS = path.join(__dirname, 'logs');
/** The exit status that shells use for a command that Ctrl-C interrupted. */
const INTERRUPTED = 130;

/** npm forwards a signal that the terminal has already sent, which is not a second Ctrl-C. */
const FORWARDED_WITHIN_MS = 2000;

const OPTIONS = {
  endpoint: { type: 'string' },
  /** The file to write the answers to. By default, the answers of an emulator are not saved. */
  pins: { type: 'string' },
  skip: { type: 'string', multiple: true },
  only: { type: 'string', multiple: true },
  help: { type: 'boolean' },
  keep: { type: 'boolean' },
  yes: { type: 'boolean' },
  /** May be followed by the names of runs. */
  clean: { type: 'boolean' },
} as const;

const stopping = new AbortController();
setMaxListeners(0, stopping.signal); // Every wait for a stack adds a listener.

main().then(
  (status) => process.exit(status),
  (error: unknown) => {
    console.error(String(error));
    process.exit(1);
  },
);

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: process.argv.includes('--clean') });
  if (values.help === true) {
    console.log(readFileSync(path.join(__dirname, 'README.md'), 'utf8'));
    return 0;
  }
  const { endpoint, yes = false, keep = false, pins = endpoint === undefined ? SEEN : undefined } = values;
  if (endpoint !== undefined) useOnly(endpoint);
  // The run would skip what an emulator lacks, and record the emulator's answers as those of AWS.
  else if (process.env.AWS_ENDPOINT_URL !== undefined) {
    throw new Error('AWS_ENDPOINT_URL is set. Unset it to test an account, or pass its value as --endpoint.');
  }
  const parts = selectParts(values.skip?.join(), values.only?.join());
  const account = new Account(stopping.signal);
  const where = endpoint ?? `account ${await account.id()}, region ${await account.region()}`;
  const confirm = async (action: string) => {
    console.log(`${where}: ${action}`);
    return yes || account.isEmulator || askForConsent();
  };
  if (values.clean === true) return cleanRuns(account, positionals, confirm);

  const run = `${PREFIX}${randomBytes(3).toString('hex')}`;
  const plan = `This creates stacks, buckets and log groups named ${run}…, and deletes them afterwards.`;
  if (!(await confirm(`${plan}\n${describeParts(parts)}`))) return 1;
  deleteWhenStopped(run);
  const folder = path.join(LOGS, run);
  mkdirSync(folder, { recursive: true });
  const verdicts = await playSession(parts, { account, run, folder, keep });
  if (stopping.signal.aborted) return INTERRUPTED;

  const report = formatReport(verdicts);
  writeFileSync(path.join(folder, 'report.md'), `${report}\n`);
  console.log(`\n${report}\nThis report, and the events and logs of each failed part, are in ${folder}`);
  // The file is committed and published, so it does not name the account.
  const pinned = formatPins(verdicts, `${run} in ${endpoint ?? (await account.region())}`);
  if (pins !== undefined && pinned !== undefined) writeFileSync(pins, pinned);
  return toExitStatus(verdicts);
}

function toExitStatus(verdicts: readonly Verdict[]): number {
  return verdicts.some(({ result }) => result === 'FAILED') ? 1 : 0;
}

/** Deletes the named runs. Without names, it deletes only those that are too old to be running. */
async function cleanRuns(
  account: Account,
  names: readonly string[],
  confirm: (action: string) => Promise<boolean>,
): Promise<number> {
  const invalid = names.find((name) => parseRun(name) !== name);
  if (invalid !== undefined) {
    throw new Error(`--clean takes the whole name of a run, such as ${PREFIX}1a2b3c, but got "${invalid}".`);
  }
  const leftovers = await findLeftovers(account, PREFIX);
  const { old, recent } = names.length > 0 ? { old: names, recent: [] } : splitRunsByAge(leftovers, Date.now());
  for (const run of recent) console.log(`${run} may still be running. If it is not, run: ${formatCleanCommand(run)}`);
  const doomed = leftovers.filter(({ run }) => old.includes(run)).map(({ kind, name }) => `\n  ${kind} ${name}`);
  if (doomed.length === 0) {
    console.log('There is nothing to delete.');
    return 0;
  }
  if (!(await confirm(`This deletes:${doomed.join('')}`))) return 1;
  return toExitStatus(await Promise.all(old.map(async (run) => cleanUp(account, run))));
}

async function askForConsent(): Promise<boolean> {
  if (!process.stdin.isTTY) {
    throw new Error('Cannot ask for confirmation without a terminal. Add --yes to confirm in advance.');
  }
  // With `terminal: true`, readline would swallow Ctrl-C.
  const terminal = createInterface({ input: process.stdin, output: process.stdout, terminal: false });
  const answer = await terminal.question('Continue? (y/N) ');
  terminal.close();
  return /^y(es)?$/i.test(answer.trim());
}

function deleteWhenStopped(run: string): void {
  let stoppedAt = 0;
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      if (stopping.signal.aborted) {
        if (signal === 'SIGINT' && Date.now() - stoppedAt > FORWARDED_WITHIN_MS) process.exit(INTERRUPTED);
        return;
      }
      stoppedAt = Date.now();
      console.error(
        `${signal}: Deleting the test resources, which takes a few minutes. If you press Ctrl+C again, ` +
          `delete them later with: ${formatCleanCommand(run)}`,
      );
      stopping.abort(new Error(`stopped by ${signal}`));
    });
  }
  // After SIGHUP there is no terminal to write to. That must not end the clean-up.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
}
