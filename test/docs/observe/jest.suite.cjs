const { createJestConfig } = require('../../support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test/docs/observe'],
  testMatch: ['<rootDir>/test/docs/observe/*.observe.ts'],
  sharedCdk: false,
  testTimeout: 1_200_000,
});
