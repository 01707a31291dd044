/**
 * Stryker's own runner for Jest loads every test file for every mutant, and goes on after a failure. This one gives it
 * one file at a time: only the suites near the mutated file that reach the mutant, until one of them fails.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { strykerPlugins as jestPlugins } from '@stryker-mutator/jest-runner';

export { strykerValidationSchema } from '@stryker-mutator/jest-runner';

export const strykerPlugins = [
  { kind: 'TestRunner', name: 'nearest-suites', factory: Object.assign(createRunner, { inject: ['$injector'] }) },
  { kind: 'Checker', name: 'sample', factory: createSampler },
];

/** The suites that count for every mutant outside src/, besides those in the folder that mirrors its source. */
const SHARED_FOLDERS = ['test/lambda/contract/', 'test/lifecycles/scenarios/'];

/** The same for src/. These suites check the grants of several constructs. */
const SHARED_BY_CONSTRUCTS = ['test/src/composition/', 'test/src/partitions.test.ts'];

/** Some of src/provider/permissions is used only by the ready-made resources. */
const USERS_OF_PERMISSIONS = ['test/src/aws-call/', 'test/src/deploy-task/', 'test/src/s3/'];

/** Much of lambda/shared is tested through the functions that use it. */
const USERS_OF_SHARED = ['test/lambda/protocol.test.ts', 'test/lambda/responder/', 'test/lambda/runtime/'];

/** The first run lists the tests in a file, because other processes run the mutants. */
const TESTS_FILE = 'mutation-tests.json';

function createRunner(injector) {
  const runner = jestPlugins[0].factory(injector);
  let lastKiller;
  return {
    capabilities: () => runner.capabilities(),
    init: () => runner.init(),
    async dryRun(options) {
      const folders = options.files.flatMap(listFolders);
      // Stryker has no option for the files of one run. `jestConfig` is private, so check it after an upgrade.
      runner.jestConfig.testPathIgnorePatterns.push(`^${process.cwd()}/(?!${folders.join('|')})`);
      const result = await runner.dryRun(options);
      writeFileSync(TESTS_FILE, JSON.stringify(result.tests ?? []));
      return result;
    },
    async mutantRun(options) {
      const files = listTestFiles(options);
      // Neighboring mutants are usually killed by the same file.
      files.sort((one, other) => Number(other === lastKiller) - Number(one === lastKiller));
      let nrOfTests = 0;
      for (const file of files) {
        Object.assign(runner.jestConfig, { roots: [dirname(file)], testMatch: [file] });
        const result = await runner.mutantRun(options);
        if (result.status !== 'survived') {
          lastKiller = file;
          return result;
        }
        nrOfTests += result.nrOfTests;
      }
      return { status: 'survived', nrOfTests };
    },
  };
}

/** Lists the files of the tests that reach a mutant, the quickest first. Stryker has no filter for a constant. */
function listTestFiles({ sandboxFileName, testFilter }) {
  const folders = listFolders(sandboxFileName);
  const durations = new Map();
  for (const { id, fileName, timeSpentMs } of JSON.parse(readFileSync(TESTS_FILE, 'utf8'))) {
    const isNear = folders.some((folder) => relative('.', fileName).startsWith(folder));
    const isReaching = testFilter?.includes(id) ?? true;
    if (isNear && isReaching) durations.set(fileName, (durations.get(fileName) ?? 0) + timeSpentMs);
  }
  return [...durations.keys()].sort((one, other) => durations.get(one) - durations.get(other));
}

function listFolders(source) {
  const path = relative('.', source);
  const [top, part] = path.split('/');
  return [
    `test/${top}/${part}/`,
    ...(path.startsWith('lambda/shared/') ? USERS_OF_SHARED : []),
    ...(path.startsWith('src/provider/permissions/') ? USERS_OF_PERMISSIONS : []),
    ...(top === 'src' ? SHARED_BY_CONSTRUCTS : SHARED_FOLDERS),
  ];
}

/** Stryker numbers the mutants in the order of the source, and leaves those that a checker rejects out of the score. */
function createSampler() {
  const step = Number(process.env.SAMPLE);
  const judge = (id) => (id % step === 0 ? { status: 'passed' } : { status: 'compileError', reason: 'Not sampled.' });
  return {
    init: async () => {},
    check: async (mutants) => Object.fromEntries(mutants.map(({ id }) => [id, judge(id)])),
  };
}
