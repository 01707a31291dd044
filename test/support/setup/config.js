/** Builds every Jest configuration: the projects of jest.config.js, and each jest.suite.cjs. */
const { join } = require('node:path');

const SUPPORT = '<rootDir>/test/support';
// esbuild removes types twenty times as fast as ts-jest. `check:types` checks them.
const TRANSFORM = `${SUPPORT}/transform.js`;
// These packages have no CommonJS build.
const ES_MODULES = 'ky|mime|@exodus/bytes';
// In Jest's sandbox, each lookup of a global variable is slow.
const INJECTED_GLOBALS = ['Array', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Set', 'String', 'Symbol'];

/**
 * @param {object} options any option of Jest, and these:
 * @param {boolean} [options.inProcess] the tests run the library in Jest's own process, and not only in child processes
 * @param {boolean} [options.quickSynthesis] turn off the CDK's validation and stack traces
 * @param {boolean} [options.sharedCdk] the test files of one worker load aws-cdk-lib only once
 * @returns {import('jest').Config}
 */
function createJestConfig({ inProcess = false, quickSynthesis = false, sharedCdk = true, ...options }) {
  const config = {
    rootDir: join(__dirname, '..', '..', '..'),
    transform: { '^.+\\.ts$': TRANSFORM, [`/node_modules/(${ES_MODULES})/.+\\.js$`]: TRANSFORM },
    transformIgnorePatterns: [`/node_modules/(?!(${ES_MODULES})/)`],
    setupFiles: [`${SUPPORT}/setup/own-cache.ts`],
    clearMocks: true,
  };

  if (sharedCdk) config.runtime = `${SUPPORT}/setup/worker.js`;
  if (quickSynthesis) config.setupFiles.push(`${SUPPORT}/quick-synthesis.ts`);
  if (inProcess) {
    config.setupFiles.push(`${SUPPORT}/setup/quiet.ts`, `${SUPPORT}/setup/no-promise-watch.ts`);
    config.sandboxInjectedGlobals = INJECTED_GLOBALS;
  }

  return { ...config, ...options };
}

module.exports = { createJestConfig };
