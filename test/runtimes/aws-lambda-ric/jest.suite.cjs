const { createJestConfig } = require('../../support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test/runtimes/aws-lambda-ric', '<rootDir>/test/local/lambda'],
  testMatch: ['<rootDir>/test/runtimes/aws-lambda-ric/*.test.ts', '<rootDir>/test/local/lambda/*.test.ts'],
  sharedCdk: false,
  testTimeout: 60_000,
});
