/** Jest runs the TypeScript sources. `check:types` checks their types. */
import { type awscdk, javascript } from 'projen';

export const JEST_OPTIONS: javascript.JestOptions = {
  jestVersion: '^30',
  junitReporting: false,
  updateSnapshot: javascript.UpdateSnapshot.NEVER,
  passWithNoTests: false,
  jestConfig: {
    collectCoverage: false,
    globalSetup: '<rootDir>/test/support/setup/global.ts',
    // Many tests wait for child processes: a core is not kept free for jest itself.
    maxWorkers: '100%',
    // Child processes, HTTP servers and whole synths run inside tests, on machines of two cores.
    testTimeout: 60_000,
    // A worker that has loaded aws-cdk-lib dozens of times needs more than the default half second to exit.
    workerGracefulExitTimeout: 10_000,
  },
};

// esbuild removes types twenty times as fast as ts-jest, and is here anyway.
const transform = '<rootDir>/test/support/transform.js';
const SUITES = {
  // Jest lists every file below its roots each time that it starts.
  roots: ['test', 'src', 'lambda', 'local'].map((folder) => `<rootDir>/${folder}`),
  // ky and mime are ECMAScript modules.
  transform: { '^.+\\.ts$': transform, '/node_modules/(ky|mime)/.+\\.js$': transform },
  transformIgnorePatterns: ['/node_modules/(?!(ky|mime)/)'],
  setupFiles: ['quick-synthesis', 'setup/quiet', 'setup/no-promise-watch', 'setup/own-cache'].map(
    (file) => `<rootDir>/test/support/${file}.ts`,
  ),
  setupFilesAfterEnv: ['<rootDir>/test/support/end-esbuild.ts'],
  clearMocks: true,
  runtime: '<rootDir>/test/support/setup/worker.js',
  // In jest's sandbox, each look-up of a global variable is slow.
  sandboxInjectedGlobals: ['Array', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Set', 'String', 'Symbol'],
};

/** These need more than Node.js, so each has a command of its own. */
const OWN_COMMANDS = [
  'runtimes/aws-lambda-ric',
  'runtimes/node-versions',
  'runtimes/python',
  'emulators/ministack',
  'docs/migrations',
  'package/consumers',
];

const ignoreFolders = (...folders: string[]): string[] => [
  '/node_modules/',
  ...folders.map((folder) => `<rootDir>/test/${folder}/`),
];

export function configureJest(project: awscdk.AwsCdkConstructLibrary): void {
  project.jest!.config.projects = [
    {
      ...SUITES,
      displayName: 'unit',
      testMatch: ['<rootDir>/test/**/*.test.ts', '!**/*.{integration,fuzz}.test.ts'],
      testPathIgnorePatterns: ignoreFolders('aws', ...OWN_COMMANDS),
    },
    // Suites that wait for real time, or start many processes.
    {
      ...SUITES,
      displayName: 'integration',
      testMatch: ['<rootDir>/test/**/*.integration.test.ts'],
      testPathIgnorePatterns: ignoreFolders('aws'),
    },
    // Suites that play random lifecycles.
    { ...SUITES, displayName: 'fuzz', testMatch: ['<rootDir>/test/**/*.fuzz.test.ts'] },
    // These test the script of `test:aws`, and not the library, so only `.ci/run --all` selects them.
    { ...SUITES, displayName: 'aws', testMatch: ['<rootDir>/test/aws/**/*.test.ts'] },
  ];

  delete project.jest!.config.transform;
  project.deps.removeDependency('ts-jest');
  project.addDevDeps('jest-runtime@^30');
}
