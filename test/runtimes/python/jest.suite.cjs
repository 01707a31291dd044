const { createJestConfig } = require('../../support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test/runtimes/python'],
  testMatch: ['<rootDir>/test/runtimes/python/**/*.test.ts'],
  quickSynthesis: true,
  testTimeout: 60_000,
});
