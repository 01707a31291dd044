const { createJestConfig } = require('../../support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test/runtimes/node-versions'],
  testMatch: ['<rootDir>/test/runtimes/node-versions/*.test.ts'],
  testTimeout: 60_000,
});
