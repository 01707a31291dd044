/**
 * Runs the suites that mirror the folders of a change, whatever their names end in: `npm run test:near [-- COMMIT]`.
 * The change is all that differs from that commit, by default from the last one.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { posix } from 'node:path';

const PYTHON_MODULE = 'test/runtimes/python/module/';

/** What a path begins with, and what takes the place of that. The first row that fits applies. */
const MIRRORS: readonly (readonly [RegExp, string])[] = [
  [/^(?:docs\/.*|.*\.md)$/, 'test/docs/'],
  [/^test\//, 'test/'],
  [/^python\/.*/, PYTHON_MODULE],
  [/^(?:\.ci|projenrc)\/.*/, 'test/scripts/'],
  [/^(src|lambda|local|examples|scripts)\//, 'test/$1/'],
];

/** Returns the deepest existing folder that mirrors each file. A test stands for itself. */
export function findSuites(files: readonly string[]): string[] {
  const suites = files.flatMap((file) => {
    const [start, replacement = ''] = MIRRORS.find(([pattern]) => pattern.test(file)) ?? [];
    return start === undefined ? [] : findNearest(file.replace(start, replacement));
  });
  return [...new Set(suites)].filter((suite) => suite !== 'test/').sort();
}

function findNearest(path: string): string {
  return /(?:\.test\.ts|\/)$/.test(path) && existsSync(path) ? path : findNearest(`${posix.dirname(path)}/`);
}

/** Returns the folder of a suite that has a command of its own, because it needs more than Node.js. */
export function findOwnSuite(path: string): string | undefined {
  if (['run.sh', 'run.ts', 'jest.suite.cjs'].some((name) => existsSync(posix.join(path, name)))) return path;
  return path === 'test/' ? undefined : findOwnSuite(`${posix.dirname(path)}/`);
}

function listChangedFiles(commit: string): string[] {
  return [
    ...git('diff', '--name-only', '-z', commit, '--'),
    ...git('ls-files', '--others', '--exclude-standard', '-z'),
  ];
}

function git(...words: string[]): string[] {
  const { status, stdout } = spawnSync('git', words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
  if (status !== 0) process.exit(1);
  return stdout.split('\0');
}

function run(program: string, ...words: string[]): void {
  console.log([program, ...words].join(' '));
  if (spawnSync(program, words, { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
}

if (require.main === module) {
  const suites = findSuites(listChangedFiles(process.argv[2] ?? 'HEAD'));
  const others = new Set(suites.flatMap((suite) => findOwnSuite(suite) ?? []));

  if (suites.length === 0) console.log('No changed file has a suite. To include commits, pass the one before them.');
  else run('npx', 'jest', '--ci', '--passWithNoTests', ...suites);

  for (const folder of others) {
    // The others take many minutes, or need the packages.
    if (folder === PYTHON_MODULE) run(`${folder}run.sh`);
    else console.log(`${folder} has a command of its own, which was not run. See test/README.md.`);
  }
}
