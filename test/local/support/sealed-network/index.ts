/**
 * Replaces the socket layer of a function before the guard against calls to AWS loads. Even if that guard is broken,
 * the function reaches only 127.0.0.1. Every test whose function calls a host of AWS needs this.
 */
import { join } from 'node:path';

/** The function's environment variables. */
export const SEALED_NETWORK = {
  NODE_OPTIONS: `--require ${JSON.stringify(join(__dirname, 'seal.cjs'))}`,
  PYTHONPATH: __dirname,
};

/** The same, as options of the CLI. */
export const SEALED_NETWORK_OPTIONS = toEnvOptions(SEALED_NETWORK);

/** The first line of such a function, which stops it if the variables have had no effect. */
export const EXPECT_SEAL = {
  node: "require('node:assert')(process.env.IS_NETWORK_SEALED);",
  python: 'import os; assert os.environ["IS_NETWORK_SEALED"]',
};

/** Begins the error of a call that the guard has allowed. */
export const STOPPED_BY_SEAL = 'The sealed network has stopped a call to';

export function toEnvOptions(environment: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(environment).map(([name, value]) => `--env=${name}=${value}`);
}
