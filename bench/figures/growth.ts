/** Measures work whose time must grow only with its input, on an input that a careless pattern would choke on. */
import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import { findConflicts } from '../../lambda/responder/conflicts';
import { maskCredentials, maskInOutput } from '../../lambda/shared/masked-output';
import { ProviderHandler, ResourceProvider } from '../../src';
import { digestName } from '../../src/resource/rename-guard/digest-name';
import type { Claim } from '../../src/wire/rename-guard';
import type { Figure, Measure } from '../support/figure';
import { medians } from '../support/median';

const BASE64 = 'QUJD'.repeat(2_500_000);
const MANY = 150_000;
/** The list of the guard against renames then fills a request. */
const MOST_USERS = 5_000;
const HARD_STRINGS = [BASE64, `a${'/'.repeat(BASE64.length)}`, '\n'.repeat(MANY), ' /* join('.repeat(MANY)];

export const measureGrowth: Measure = async ({ folder, runs }): Promise<readonly Figure[]> => {
  const compare = async (name: string, how: string, subjects: Record<string, () => void>): Promise<Figure> => {
    const measurements = Object.values(subjects).map((work) => async () => measureCpuMs(work));
    const times = await medians(measurements, Math.min(runs, 3));
    const rows = Object.keys(subjects).map((subject, index) => ({ subject, value: times[index] }));
    return { name, unit: 'ms', how, rows };
  };

  const words = HARD_STRINGS.map(({ length }) => ''.padEnd(length, 'word '));
  const [withPin, withoutPin] = [482_913, 482_914].map((pin) =>
    JSON.stringify(Array.from({ length: MANY }, (_, id) => ({ name: `user${id}`, pin }))),
  );
  const withEscapes = ''.padEnd(withPin?.length ?? 0, 'https://example.com/a%20b?key=password-7%27%22 ');
  maskInOutput([482_913, ...Array.from({ length: 1_000 }, (_, id) => `password-${id}'"`)]);

  maskInOutput(generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ type: 'pkcs8', format: 'pem' }));

  return [
    await compare('CPU time to compare 5,000 new names in the guard', 'in this process. The responder has 6,500 ms', {
      'in one list': renameUsers(1),
      'in 50 lists': renameUsers(50),
    }),
    await compare('CPU time to mask a line of 5 MB', 'in this process, with 1,000 passwords, a PIN and a private key', {
      'a numeric secret in each row': () => maskCredentials(withPin ?? ''),
      'dashes, as a private key begins': () => maskCredentials('-'.repeat(withPin?.length ?? 0)),
      'escapes of a URL in each row': () => maskCredentials(withEscapes),
      'no secret': () => maskCredentials(withoutPin ?? ''),
    }),
    await compare('CPU time to search a bundle of 21 MB', 'one provider in this process, without esbuild', {
      'long strings, empty lines and unclosed comments': () => bundle(folder, HARD_STRINGS),
      'plain words': () => bundle(folder, words),
    }),
  ];
};

/** Returns work that compares the lists of some stacks, in which each resource gets a new name. */
function renameUsers(stacks: number): () => void {
  const [before = {}, after = {}] = ['a', 'b'].map((prefix) => {
    const claims = Array.from({ length: MOST_USERS / stacks }, (_, index): [string, Claim] => {
      const name = digestName(prefix + index, { address: [], resources: new Map() });
      return [`/N/U${index}`, { kinds: ['Custom::U', 'b99e00d1'], names: { '/n': name } }];
    });
    return Object.fromEntries(claims);
  });
  return () => Array.from({ length: stacks }, () => findConflicts(before, after));
}

function measureCpuMs(work: () => void): number {
  const start = process.cpuUsage();
  work();
  return process.cpuUsage(start).user / 1000;
}

function bundle(parent: string, strings: readonly string[]): void {
  const folder = mkdtempSync(join(parent, 'growth-'));
  const literals = strings.map((one) => `\`${one}\``);
  const entry = join(folder, 'handler.ts');
  writeFileSync(
    entry,
    `const data = [${literals.join()}];\nexport const handler = async () => [data, 'db/migrations'];`,
  );
  mkdirSync(join(folder, 'migrations'));
  writeFileSync(join(folder, 'migrations', '1.sql'), '');

  const stack = new Stack(new App({ outdir: join(folder, 'cdk.out') }));
  new ResourceProvider(stack, 'Provider', { handler: ProviderHandler.fromEntry(entry) });
}
