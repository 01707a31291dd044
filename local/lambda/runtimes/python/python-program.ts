/** Finds a local Python interpreter, and builds the command that runs a function with it. */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { Platform } from './compiled-modules';
import { getOperatingSystem } from '../../../operating-system';
import { FunctionDefinition } from '../../function-definition';
import { Program } from '../../function-process';
import { LambdaHostOptions, RuntimeClientName } from '../../lambda-host-options';
import { hasUnloadedLayer } from '../../layer-packages';

/** An interpreter and the runtime client to use with it. */
export interface Python {
  /** The path of the real executable, not of a shim that selects a version. */
  readonly executable: string;
  readonly client: RuntimeClientName;
  readonly platform: Platform;
}

/** An interpreter, and where it finds a function's packages. */
export interface PythonSetup {
  readonly python: Python;
  /** The settings of packages.py. */
  readonly packages: {
    /** The top-level modules of the packages that are installed in the function's code. */
    readonly installed: readonly string[];
    /** Whether the interpreter's own copies of them come first. */
    readonly prefersLocal: boolean;
    /** The folders with the modules of the function's layers. */
    readonly layers: readonly string[];
    /** The top-level modules of the packages that are installed in those folders. */
    readonly installedInLayers: readonly string[];
    /** The modules in those folders for which the interpreter's own copies come first. */
    readonly replaceable: readonly string[];
    /** Whether the interpreter has another version than the function's runtime. */
    readonly isOtherVersion: boolean;
    /** The folder of boto3 in the CLI's cache. It may not exist. */
    readonly cachedSdk?: string;
  };
}

/** A shim may need time to select a version. */
export const PROBE_TIMEOUT_MS = 10_000;

/** Prints the executable, whether it has Amazon's client, and its platform. The bootstrap needs Python 3.8. */
const PROBE = `
import importlib.util, platform, sys
has_client = importlib.util.find_spec("awslambdaric") is not None
if sys.version_info >= (3, 8):
    print(sys.executable, has_client, sys.version_info[1], platform.system(), platform.machine(), *platform.libc_ver(), sep="|")`;

const PROBE_OUTPUT = /^(.+)\|(True|False)\|(\d+)\|(\w*)\|(\w*)\|(?:glibc\|2\.(\d+))?/m;

/** The oldest version that `custom_resource_kit` supports. macOS comes with 3.9. */
const OLDEST_SUITABLE_MINOR = 10;

/** The usual names, and then those that Homebrew, uv and Linux distributions give to further versions. */
const NAMES = ['python3', 'python', 'py', ...[14, 13, 12, 11, 10].map((minor) => `python3.${minor}`)];

/**
 * Finds the interpreter for a runtime: the configured one, or else a preferred one, or else the first that is suitable
 * for `custom_resource_kit`, or else any Python 3.
 *
 * @param where identifies the function in errors
 * @param runtime Lambda's identifier, such as `python3.13`
 * @param preferred the names or paths to try first
 * @throws if no interpreter is found, or if Amazon's client is requested but not installed
 */
export function findPython(
  where: string,
  runtime: string,
  { python, runtimeClient }: LambdaHostOptions,
  preferred: readonly string[],
): Python {
  const names = python === undefined ? [...new Set([...preferred, ...NAMES])] : [python];
  const found = chooseInterpreter(names, preferred);
  if (found === undefined) {
    throw new Error(
      `${where}: The runtime ${JSON.stringify(runtime)} requires Python 3.8 or later, but none was found. ` +
        `Tried: ${names.join(', ')}. Install it (apt-get install python3, or brew install python3), ` +
        'or pass its path with --python or the python option.',
    );
  }

  if (runtimeClient === 'aws-lambda-ric' && found.client !== runtimeClient) {
    throw new Error(
      `runtimeClient is "aws-lambda-ric", but awslambdaric is not installed for ${found.executable}. ` +
        `Run ${found.executable} -m pip install awslambdaric, or omit runtimeClient.`,
    );
  }

  return { ...found, client: runtimeClient ?? found.client };
}

function chooseInterpreter(names: readonly string[], preferred: readonly string[]): Python | undefined {
  let old: Python | undefined;
  for (const name of names) {
    const found = probe(name);
    if (found === undefined) continue;
    if (preferred.includes(name) || found.platform.minor >= OLDEST_SUITABLE_MINOR) return found;
    old ??= found;
  }
  return old;
}

/** Its `client` is Amazon's if that is installed. */
function probe(name: string): Python | undefined {
  // On Windows, Python would print its path in a code page.
  const env = { ...process.env, PYTHONIOENCODING: 'utf-8' };
  const { stdout } = spawnSync(name, ['-c', PROBE], { env, encoding: 'utf8', timeout: PROBE_TIMEOUT_MS });
  const [, executable, hasClient, minor, system = '', machine = '', glibc] = PROBE_OUTPUT.exec(stdout ?? '') ?? [];
  if (executable === undefined) return undefined;

  const platform = {
    minor: Number(minor),
    system: system === 'Darwin' ? 'macOS' : system,
    architecture: machine.replace(/^aarch64$/, 'arm64'),
    glibc: glibc === undefined ? undefined : Number(glibc),
  };
  return { executable, client: hasClient === 'True' ? 'aws-lambda-ric' : 'bootstrap', platform };
}

/** Returns Python code that runs a script next to this file. A JSON string literal is also valid in Python. */
function script(file: string): string {
  return `runpy.run_path(${JSON.stringify(resolve(__dirname, file))}, run_name="__main__")`;
}

export function createPythonProgram(definition: FunctionDefinition, { python, packages }: PythonSetup): Program {
  const { executable, client } = python;
  const { handler, codeVersion, isUnbuilt = false } = definition;
  const hidesPackages = codeVersion !== undefined && !hasUnloadedLayer(definition);
  const amazonClient = 'runpy.run_module("awslambdaric", run_name="__main__", alter_sys=True)';
  const run = client === 'bootstrap' ? script('bootstrap.py') : amazonClient;
  const preloads = [...getOperatingSystem().preloads.python, 'network.py', 'packages.py', 'import_hooks.py'];

  return {
    command: executable,
    // With -c, Python looks for modules in the working directory, which is the code's folder.
    args: ['-uc', ['import runpy', ...preloads.map(script), run].join('\n'), handler],
    environment: {
      // With it, the module for handlers does not wait for permissions to propagate.
      CUSTOM_RESOURCE_KIT_PROJECT: process.cwd(),
      // An asset must not change. Its copy may keep bytecode, which spares each further start the compilation.
      ...(codeVersion === undefined && { PYTHONDONTWRITEBYTECODE: '1' }),
      CUSTOM_RESOURCE_KIT_PACKAGES: JSON.stringify({ ...packages, hidesPackages, isUnbuilt }),
    },
  };
}
