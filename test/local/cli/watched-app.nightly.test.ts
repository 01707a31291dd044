/** Which changes during a synthesis make `--watch` repeat it. */
import { spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseCommandLine } from '../../../local/cli/arguments/command-line';
import { WatchedApp } from '../../../local/cli/watched-app';
import { POSIX } from '../../../local/operating-system/posix';

afterEach(() => jest.restoreAllMocks());

/**
 * @param script runs in place of `npx cdk synth`. `$N` counts its runs, and `write` changes a file
 * @returns how many syntheses precede each of three deployments
 */
async function countSyntheses(script: string): Promise<readonly number[]> {
  const project = mkdtempSync(join(tmpdir(), 'watched-'));
  for (const name of ['app.ts', 'app.js']) writeFileSync(join(project, name), '');
  let runs = 0;
  jest.spyOn(process, 'cwd').mockReturnValue(project);
  jest.spyOn(POSIX, 'spawnNpx').mockImplementation(() => {
    runs += 1;
    const touch = `fs.writeFileSync(process.argv[1], ""); fs.utimesSync(process.argv[1], ${runs}, ${runs})`;
    const setup = `N=${runs}; write() { node -e '${touch}' "$1"; }`;
    return spawn('sh', ['-c', `${setup}; ${script}; exit 0`], { cwd: project });
  });

  const line = parseCommandLine(['deploy', 'cdk.out', '--watch']);
  if (line.command !== 'deploy') throw new Error(`Expected deploy, got ${line.command}.`);
  const silent = { write: (): void => undefined };
  const app = new WatchedApp(line, { stdout: silent, stderr: silent, readStdin: async () => '' });

  const counts: number[] = [];
  while (counts.length < 3) {
    const before = runs;
    await app.synthesize();
    counts.push(runs - before);
  }
  return counts;
}

test.each([
  ['the first synthesis', '[ $N = 1 ] && write app.ts', [2, 1, 1]],
  ['the first and a later one', 'case $N in 1|3) write app.ts; esac', [2, 2, 1]],
  ['several later ones in a row', 'case $N in 2|3|4) write app.ts; esac', [1, 4, 1]],
  ['the repetition that compiled code has caused', 'write app.js; [ $N = 2 ] && write app.ts', [3, 1, 1]],
])('a save during %s is synthesized', async (_, script, counts) => {
  expect(await countSyntheses(script)).toEqual(counts);
});

test.each([
  ["Python's cache", 'mkdir -p __pycache__; write __pycache__/app.pyc', [1, 1, 1]],
  ['the same file every time', 'write app.js', [2, 1, 1]],
  ['a file and then fails', 'write app.js; exit 1', [2, 1, 1]],
  ['a file once its first error is fixed', '[ $N = 1 ] && exit 1; write app.js', [1, 2, 1]],
  ['a file unless it fails', '[ $N = 3 ] && exit 1; write app.js', [2, 1, 1]],
  ['a new file from some time on', '[ $N = 1 ] || write new.js', [1, 2, 1]],
  ['an existing file from some time on', '[ $N = 1 ] || write app.js', [1, 10, 1]],
  ['another name every time', 'rm -f *.log; write $N.log', [2, 2, 2]],
])('an app that writes %s causes no loop', async (_, script, counts) => {
  expect(await countSyntheses(script)).toEqual(counts);
});
