/** Skips the rest of a test file after its first failure, which has already killed the mutant. */
const { TestEnvironment } = require('jest-environment-node');

const NO_TEST = /(?!)/;

module.exports = class extends TestEnvironment {
  handleTestEvent(event, state) {
    if (event.name === 'test_fn_failure') state.testNamePattern = NO_TEST;
  }
};
