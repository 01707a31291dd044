const { createJestConfig } = require('../../support/setup/config');

module.exports = createJestConfig({
  roots: ['<rootDir>/test/emulators/etcd'],
  testMatch: ['<rootDir>/test/emulators/etcd/*.test.ts'],
  testTimeout: 120_000,
});
