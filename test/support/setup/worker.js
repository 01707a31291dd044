/**
 * Jest's module loader, changed so that a test file reuses what its worker has loaded.
 *
 * @see https://jestjs.io/docs/configuration#runtime-string
 */
const { createRequire } = require('node:module');
const { default: Runtime } = require('jest-runtime');

/**
 * Loading the CDK again in each file, and running it cold, takes a third of the time of the constructs' tests. The AWS
 * SDK is not shared, because it must see a test's fake timers.
 */
const SHARED = /^(aws-cdk-lib|constructs|cdk-nag)(\/|$)/;

const { env } = process;

module.exports = class WorkerRuntime extends Runtime {
  #mappings;

  constructor(config, environment, ...rest) {
    super(config, environment, ...rest);
    this.#mappings = config.moduleNameMapper.map(([pattern, target]) => [new RegExp(pattern), target]);
    const sandbox = environment.global;
    // Shared modules run outside the sandbox. They must see a test's environment variables, and recognize its dates.
    Object.defineProperty(process, 'env', { configurable: true, get: () => sandbox.process.env });
    sandbox.Date = Date;
    // The CDK's graceful-fs caches the working directory, and only notices a call of the `chdir` that it has replaced.
    sandbox.process.chdir = (folder) => process.chdir(folder);
  }

  requireModule(from, name, ...rest) {
    // The tests of the oldest aws-cdk-lib map its name to another folder. There, cdk-nag has to use that mapping, too.
    const mapping = this.#mappings.find(([pattern]) => pattern.test(name));
    if (mapping !== undefined) return createRequire(from)(name.replace(...mapping));
    const isShared = SHARED.test(name) && this.#mappings.length === 0;
    return isShared ? createRequire(from)(name) : super.requireModule(from, name, ...rest);
  }

  teardown() {
    Object.defineProperty(process, 'env', { value: env, writable: true });
    super.teardown();
  }
};
