const { createJestConfig } = require('../../test/support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test'],
  testMatch: [
    '<rootDir>/test/lambda/{runtime,responder,shared,contract,deploy-task,s3,aws-call}/**/*.test.ts',
    '<rootDir>/test/lambda/protocol.test.ts',
    '<rootDir>/test/{local/check,lifecycles/scenarios}/**/*.test.ts',
    '<rootDir>/test/src/{provider,deploy-task,aws-call,s3,composition}/**/*.test.ts',
    '<rootDir>/test/src/partitions.test.ts',
  ],
  testPathIgnorePatterns: [
    '\\.(integration|fuzz|nightly)\\.test\\.ts$',
    '/runtime/process/(channels|forgotten-await)\\.test\\.ts$',
    // These run the compiler, which sees no mutants.
    '/(contract/types|runtime/types/named-form)\\.test\\.ts$',
    // This runs the bundle in other processes, where there are no mutants.
    '/aws-call/spellings\\.test\\.ts$',
    // These read test/released/, which Stryker does not copy.
    '/(shared/phrases|check/stack/deployed-state)\\.test\\.ts$',
    // This reads lib/, which Stryker does not copy.
    '/provider/two-copies\\.test\\.ts$',
    // This needs `sharedCdk`, to reach the CDK's tokens.
    '/composition/token-order\\.test\\.ts$',
  ],
  // Stryker's copy has only a stub of this bundle, so a test that gets past the mapping fails.
  moduleNameMapper: { '/assets/s3/index\\.js$': '<rootDir>/lambda/s3/index.ts' },
  testEnvironment: './scripts/mutation/environment.cjs',
  inProcess: true,
  quickSynthesis: true,
  // test/support/setup/worker.js would load the mapped file without the transform.
  sharedCdk: false,
  testTimeout: 20_000,
});
