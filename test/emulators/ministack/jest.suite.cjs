const { createJestConfig } = require('../../support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test'],
  testMatch: ['<rootDir>/test/emulators/ministack/**/*.e2e.ts', '<rootDir>/test/aws/*.e2e.ts'],
  testTimeout: 300_000,
});
