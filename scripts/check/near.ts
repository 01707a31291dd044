/**
 * Runs the suites that mirror the folders of a change, whatever their names end in: `npm run test:near [-- COMMIT]`.
 * The change is all that differs from that commit, by default from the last one.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { posix } from 'node:path';

const PYTHON_MODULE = 'test/runtimes/python/module/';

/** What a path begins with, and what takes the place of that. The first row that fits applies. */
const MIRRORS: readonly (readonly [RegExp, string])[] = [
  [/^test\//, 'test/'],
  [/^python\/.*/, PYTHON_MODULE],
  [/^(?:docs\/.*|.*\.md)$/, 'test/docs/'],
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

/** Returns the script of a suite that needs more than Node.js. */
export function findScript(path: string): string | undefined {
  const script = posix.join(path, 'run.sh');
  if (existsSync(script)) return script;
  return path === 'test' ? undefined : findScript(posix.dirname(path));
}

function listChangedFiles(commit: string): string[] {
  const git = (...words: string[]): string[] => execFileSync('git', words, { encoding: 'utf8' }).split('\0');
  return [...git('diff', '--name-only', '-z', commit), ...git('ls-files', '--others', '--exclude-standard', '-z')];
}

function run(program: string, ...words: string[]): void {
  console.log([program, ...words].join(' '));
  if (spawnSync(program, words, { stdio: 'inherit' }).status !== 0) process.exitCode = 1;
}

if (require.main === module) {
  const suites = findSuites(listChangedFiles(process.argv[2] ?? 'HEAD'));
  const ofJest = suites.filter((suite) => findScript(suite) === undefined);
  const scripts = new Set(suites.flatMap((suite) => findScript(suite) ?? []));

  if (suites.length === 0) console.log('No changed file has a suite. To include commits, pass the one before them.');
  if (ofJest.length > 0) run('npx', 'jest', '--ci', '--passWithNoTests', ...ofJest);
  for (const script of scripts) {
    // The others take many minutes, or need the packages.
    if (script.startsWith(PYTHON_MODULE)) run(script);
    else console.log(`The change also touches the suite of ${script}, which was not run.`);
  }
}
