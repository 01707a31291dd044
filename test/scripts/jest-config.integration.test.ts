/** What must hold for jest.config.js and for the configuration of each suite that has its own script. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

interface Config {
  readonly displayName?: string;
  readonly setupFiles: readonly string[];
}

const ROOT = join(__dirname, '..', '..');
const CONFIG_FILES = runForLines('git', 'ls-files', ':(glob)*/**/jest.*', ':!examples');
const PROJECTS: Config[] = jest.requireActual(join(ROOT, 'jest.config.js')).projects;

function runForLines(command: string, ...args: string[]): string[] {
  const output = execFileSync(command, args, { cwd: ROOT, encoding: 'utf8' });
  return output.trim().split('\n');
}

function listTests(...args: string[]): string[] {
  return runForLines(process.execPath, require.resolve('jest/bin/jest'), '--listTests', ...args);
}

test.each<[string | undefined, Config]>([
  ...CONFIG_FILES.map((file): [string, Config] => [file, jest.requireActual(join(ROOT, file))]),
  ...PROJECTS.map((project): [string | undefined, Config] => [project.displayName, project]),
])("the tests of %s do not use the user's cache", (_, { setupFiles }) => {
  expect(setupFiles).toContain('<rootDir>/test/support/setup/own-cache.ts');
});

// Only a suite's script sets the emulator's endpoint. Without it, the tests would call AWS.
describe('plain `npx jest`', () => {
  let selected: string[];

  beforeAll(() => {
    selected = listTests();
  });

  // The suites in scripts/ repeat everyday tests, with the oldest aws-cdk-lib or with mutants.
  test.each(CONFIG_FILES.filter((file) => file.startsWith('test/')))('selects no test of %s', (file) => {
    // The suite of Amazon's runtime client also repeats the everyday tests of local functions.
    const tests = listTests('--config', file).filter((test) => !test.includes('/test/local/lambda/'));

    expect(tests[0]).toMatch(/\.ts$/);
    expect(tests.filter((test) => selected.includes(test))).toEqual([]);
  });

  // Jest would use a jest.config.* in the working directory, or in a folder above it.
  test("finds no suite's configuration when it runs in the suite's folder", () => {
    expect(CONFIG_FILES.filter((file) => !file.endsWith('/jest.suite.cjs'))).toEqual([]);
  });
});
