/** `npm run test:aws`: asks an account what no page of AWS tells, and leaves nothing behind. */
import { randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { createInterface } from 'node:readline/promises';
import { parseArgs } from 'node:util';
import { Account, PREFIX, useOnly } from './account';
import { deployExamples, examples } from './examples';
import { ProbeStack } from './probe';
import { QUESTIONS, type Answer, type Question } from './questions';

type Row = Question & Answer;
const NOT_ANSWERED = 'not answered here';
const SEEN = path.join(__dirname, '../../local/cloudformation/protocol/seen-on-aws.ts');
/** What shells take for "ended by Ctrl-C". */
const INTERRUPTED = 130;

const stopping = new AbortController();
setMaxListeners(0, stopping.signal); // every stack that is waited for listens

main().then(
  (status) => process.exit(status),
  (error: unknown) => {
    console.error(String(error));
    process.exit(1);
  },
);

async function main(): Promise<number> {
  const {
    values: { endpoint, yes, clean, pins },
  } = parseArgs({
    options: {
      endpoint: { type: 'string' },
      /** The file for the answers, which those of an engine need not have. */
      pins: { type: 'string' },
      yes: { type: 'boolean' },
      clean: { type: 'boolean' },
    },
  });
  if (endpoint !== undefined) useOnly(endpoint);
  const account = new Account(stopping.signal);
  const where = endpoint ?? `account ${await account.id()}, region ${await account.region()}`;
  const mayGoOn = async (text: string) => {
    console.log(`${where}: ${text}`);
    return yes === true || endpoint !== undefined || agrees();
  };

  if (clean === true) {
    const { stacks, buckets } = await account.find(PREFIX);
    const names = [...stacks, ...buckets].join(', ') || 'nothing';
    return (await mayGoOn(`deletes what earlier runs left, which is ${names}`)) ? cleanUp(account, PREFIX) : 1;
  }
  const run = `${PREFIX}${randomBytes(3).toString('hex')}`;
  const plan = `makes 18 stacks and a bucket named ${run}…, and deletes them in the end`;
  if (!(await mayGoOn(`${plan}. It takes ten minutes, and costs a few cents`))) return 1;
  deleteWhenStopped();
  let rows: readonly Row[] = [];
  let status = 1;
  try {
    rows = await askAll(account, run);
  } finally {
    status = await cleanUp(account, run);
  }
  if (stopping.signal.aborted) return INTERRUPTED;

  console.log(tableOf(rows));
  const file = pins ?? (endpoint === undefined ? SEEN : undefined);
  if (file !== undefined) writeFileSync(file, pinsOf(rows, `${run} in ${where}`));
  return status;
}

async function agrees(): Promise<boolean> {
  if (!process.stdin.isTTY) throw new Error('nobody can be asked here: add --yes to agree beforehand');
  // As a terminal it would keep Ctrl-C to itself.
  const terminal = createInterface({ input: process.stdin, output: process.stdout, terminal: false });
  const answer = await terminal.question('Go on? (y/N) ');
  terminal.close();
  return /^y(es)?$/i.test(answer.trim());
}

function deleteWhenStopped(): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      if (stopping.signal.aborted) return; // npm passes on what the terminal has sent already
      console.error(`${signal}: deletes what was made, which takes a few minutes`);
      stopping.abort(new Error(`stopped by ${signal}`));
    });
  }
  // After SIGHUP there is no terminal to write to. That must not end the clean-up.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
}

async function askAll(account: Account, run: string): Promise<readonly Row[]> {
  await account.createBucket(run);
  const outdir = mkdtempSync(path.join(tmpdir(), 'test-aws-'));
  const deployed = deployExamples(run, outdir, stopping.signal);
  const rows = await Promise.all(
    [...examples(deployed), ...QUESTIONS].map(async (question) => {
      const stack = new ProbeStack(account, run, question.id);
      const answer = await question.ask(stack).catch((error: unknown): Answer => ({ did: String(error) }));
      if (!stopping.signal.aborted) console.error(`${question.id}: ${answer.reading ?? NOT_ANSWERED}`);
      return { ...question, ...answer };
    }),
  );
  rmSync(outdir, { recursive: true });
  return rows;
}

/** @returns the exit status */
async function cleanUp(account: Account, prefix: string): Promise<number> {
  const left = await account.clean(prefix).catch((error: unknown) => [`what is named ${prefix}…: ${error}`]);
  if (left.length === 0) console.log('Nothing is left behind.');
  else console.error(`Could not be deleted (try "npm run test:aws -- --clean"):\n${left.join('\n')}`);
  return left.length === 0 ? 0 : 1;
}

function tableOf(rows: readonly Row[]): string {
  const lines = rows.map(({ question, did, reading, readings, local = '–' }) => {
    const holds = reading === undefined ? NOT_ANSWERED : `${reading}: ${readings[reading]}`;
    const cells = [question, did, holds, local];
    return cells.map((cell) => cell.replace(/\s+/g, ' ').replaceAll('|', '\\|')).join(' | ');
  });
  const head = ['question | what AWS did | what holds | what `local/` follows', '--- | --- | --- | ---'];
  return [...head, ...lines].map((line) => `| ${line} |`).join('\n');
}

/** The file that `local/` reads, with these answers. */
function pinsOf(rows: readonly Row[], seenBy: string): string {
  const answered = rows.filter(({ id, reading }) => reading !== undefined && /^\w+$/.test(id)); // no examples
  const lines = answered.map(({ id, reading }) => `  ${id}: '${reading}',\n`);
  return readFileSync(SEEN, 'utf8')
    .replace(/(?<=Seen by: ).*(?= \*\/)/, () => `${seenBy}, ${new Date().toISOString().slice(0, 10)}`)
    .replace(/(?<== \{)[^}]*/, () => `\n${lines.join('')}`);
}
