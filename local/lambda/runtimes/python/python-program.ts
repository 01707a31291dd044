/** Finds the Python that plays Lambda's on this machine, and says how it is started to run a function. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { FunctionDefinition } from '../../function-definition';
import { Program } from '../../function-process';
import { LambdaHostOptions } from '../../lambda-host-options';
import { RuntimeClientName } from '../node/node-program';

/** An interpreter, and what runs functions in it. */
export interface Python {
  /** Path of the executable itself, not of a script that chooses one. */
  readonly executable: string;
  readonly client: RuntimeClientName;
}

/** A script in the place of the executable may first look for a version. */
const PROBE_TIMEOUT_MS = 10_000;

/** Prints the executable and whether it has Amazon's client. The bootstrap needs Python 3.8. */
const PROBE = `
import importlib.util, sys
if sys.version_info >= (3, 8): print(sys.executable, importlib.util.find_spec("awslambdaric") is not None)`;

/**
 * The interpreter for functions of this runtime: the one that is wished for, else the runtime's own version,
 * else any Python 3.
 *
 * @param where   names the function, for errors
 * @param runtime Lambda's name of it, such as `python3.13`
 * @throws when there is none, or Amazon's client is asked for and it has none
 */
export function findPython(where: string, runtime: string, { python, runtimeClient }: LambdaHostOptions): Python {
  const names = python === undefined ? [runtime, 'python3', 'python'] : [python];
  for (const name of names) {
    const { stdout } = spawnSync(name, ['-c', PROBE], { encoding: 'utf8', timeout: PROBE_TIMEOUT_MS });
    const [, executable, hasClient] = /^(.+) (True|False)$/m.exec(stdout ?? '') ?? [];
    if (executable === undefined) continue;
    if (runtimeClient === 'aws-lambda-ric' && hasClient === 'False') {
      throw new Error(
        `runtimeClient: awslambdaric is not installed for ${executable}; ` +
          `install it with ${executable} -m pip install awslambdaric, or leave the choice to the host`,
      );
    }
    const isOurs = hasClient === 'False' || runtimeClient === 'bootstrap';
    return { executable, client: isOurs ? 'bootstrap' : 'aws-lambda-ric' };
  }
  throw new Error(
    `${where}: runtime ${JSON.stringify(runtime)} needs Python 3.8 or later ` +
      `on this machine, got none by the name of ${names.join(', ')}; ` +
      'install it (apt-get install python3, brew install python3), or name it by the option python',
  );
}

/** Runs a script that lies next to this file. A string literal of JSON is valid in Python, too. */
function script(file: string): string {
  return `runpy.run_path(${JSON.stringify(join(__dirname, file))}, run_name="__main__")`;
}

export function pythonProgram({ handler }: FunctionDefinition, { executable, client }: Python): Program {
  const amazons = 'runpy.run_module("awslambdaric", run_name="__main__", alter_sys=True)';
  const run = client === 'bootstrap' ? script('bootstrap.py') : amazons;
  return {
    command: executable,
    // As text, so that modules are looked for in the working directory, which is the folder of the code.
    args: ['-uc', ['import runpy', script('network.py'), script('packages.py'), run].join('\n'), handler],
    // Lambda's folder of the code is read-only; here it is an asset, which must stay as it is.
    environment: { PYTHONDONTWRITEBYTECODE: '1' },
  };
}
