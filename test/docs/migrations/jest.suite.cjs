const { createJestConfig } = require('../../support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test/docs/migrations'],
  modulePathIgnorePatterns: ['<rootDir>/test/docs/migrations/(more-)?packages/'],
  testTimeout: 300_000,
});
