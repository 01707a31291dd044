const { createJestConfig } = require('../../support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test/emulators/moto'],
  testMatch: ['<rootDir>/test/emulators/moto/*.moto.ts'],
  testTimeout: 120_000,
});
