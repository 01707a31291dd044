const { createJestConfig } = require('../../test/support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test/src', '<rootDir>/test/examples'],
  testMatch: ['<rootDir>/test/src/**/*.test.ts', '<rootDir>/test/examples/python-handler.test.ts'],
  testPathIgnorePatterns: ['<rootDir>/test/src/contract/', '<rootDir>/test/src/synth/'],
  moduleNameMapper: { '^(aws-cdk-lib|constructs)($|/.*)': '<rootDir>/scripts/minimum/node_modules/$1$2' },
  inProcess: true,
  quickSynthesis: true,
  testTimeout: 120_000,
});
