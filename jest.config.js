/** The tests that need only Node.js. A suite with its own script has a jest.suite.cjs, which Jest never looks for. */
const { createJestConfig } = require('./test/support/setup/config');

/**
 * These need more than Node.js, so each has a command of its own. Only that command sets an emulator's endpoint.
 * Without it, the tests would call AWS with the contributor's credentials.
 */
const OWN_COMMANDS = [
  'docs/migrations',
  'docs/observe',
  'emulators',
  'package/consumers',
  'runtimes/aws-lambda-ric',
  'runtimes/node-versions',
  'runtimes/python',
];

/** @param ignoredFolders further folders of test/ that the project omits */
function createProject(displayName, testMatch, ignoredFolders = []) {
  const ignored = [...ignoredFolders, ...OWN_COMMANDS].map((folder) => `<rootDir>/test/${folder}/`);

  return createJestConfig({
    displayName,
    // Jest lists every file below its roots each time that it starts.
    roots: ['<rootDir>/test', '<rootDir>/src', '<rootDir>/lambda', '<rootDir>/local'],
    testMatch,
    testPathIgnorePatterns: ['/node_modules/', ...ignored],
    inProcess: true,
    quickSynthesis: true,
    setupFilesAfterEnv: ['<rootDir>/test/support/end-esbuild.ts'],
  });
}

module.exports = {
  projects: [
    // CONTRIBUTING.md has the table of where each project runs.
    createProject('unit', ['<rootDir>/test/**/*.test.ts', '!**/*.{slow,integration,fuzz,nightly}.test.ts'], ['aws']),
    // Suites that take over three seconds, although they run in Jest's own process.
    createProject('slow', ['<rootDir>/test/**/*.slow.test.ts'], ['aws']),
    // Suites that wait for real time, or start many processes.
    createProject('integration', ['<rootDir>/test/**/*.integration.test.ts'], ['aws']),
    // Suites that play random lifecycles.
    createProject('fuzz', ['<rootDir>/test/**/*.fuzz.test.ts']),
    // Slow suites whose failure would not mean a loss, a leak or a stuck stack.
    createProject('nightly', ['<rootDir>/test/**/*.nightly.test.ts'], ['aws']),
    // These test the script of `test:aws`, and not the library, so the gate selects them only with `--all`.
    createProject('aws', ['<rootDir>/test/aws/**/*.test.ts']),
  ],
  globalSetup: '<rootDir>/test/support/setup/global.ts',
  coverageProvider: 'v8',
  // Without this option, Jest chooses a reporter from the environment's variables.
  reporters: ['default'],
  // Many tests wait for child processes, so no core is kept free for Jest itself.
  maxWorkers: '100%',
  // Tests run child processes, HTTP servers and whole syntheses, on machines with two cores.
  testTimeout: 60_000,
  // A worker that has loaded aws-cdk-lib dozens of times needs more than the default half second to exit.
  workerGracefulExitTimeout: 10_000,
};
