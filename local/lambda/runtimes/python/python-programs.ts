/**
 * Chooses the interpreter and the packages that a Python function runs with, and reports how they differ from Lambda's.
 *
 * | the function's compiled modules     | it imports its packages from                      | a message names       |
 * |-------------------------------------|---------------------------------------------------|-----------------------|
 * | load here and in Lambda             | its code                                          | nothing               |
 * | load only in Lambda                 | the local environment, if that has them           | versions that differ  |
 * | do not load in Lambda               | its code                                          | one of those modules  |
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Build, canLoad, describePlatform, listCompiledModules, Platform, toLambdaPlatform } from './compiled-modules';
import { createPythonProgram, findPython, PROBE_TIMEOUT_MS, Python, PythonSetup } from './python-program';
import { FunctionDefinition } from '../../function-definition';
import { Program } from '../../function-process';
import { LambdaHostOptions } from '../../lambda-host-options';
import { listReplaceablePackages } from '../../layer-packages';
import { listModuleFolders, locateOpt } from '../../layers';

/** A package that an installer has put in the function's code or in a layer. */
interface Distribution {
  /** As `pip freeze` prints it, such as `psycopg-binary==3.3.1`. */
  readonly requirement: string;
  /** The names of its top-level modules. */
  readonly modules: readonly string[];
}

/** Prints those of its arguments that are not installed in that version. */
const LIST_MISSING = `
import sys
from importlib.metadata import distributions
for requirement in sys.argv[1:]:
    name, version = requirement.split("==")
    if next((found.version for found in distributions(name=name)), None) != version: print(requirement)`;

export class PythonPrograms {
  /** Finding an interpreter starts processes, and inspecting code reads all of its compiled modules. */
  private readonly interpreters = new Map<string, Python>();
  private readonly choices = new Map<string, PythonSetup>();
  private readonly reported = new Set<string>();

  /** @param warn called once for each difference from Lambda */
  public constructor(
    private readonly options: LambdaHostOptions,
    private readonly warn: (message: string) => void,
  ) {}

  /** @throws if no interpreter is found */
  public create(definition: FunctionDefinition, taskRoot: string): Program {
    const key = JSON.stringify([taskRoot, definition.runtime, definition.architecture]);
    const choice = this.choices.get(key) ?? this.choose(definition, taskRoot);
    this.choices.set(key, choice);
    return createPythonProgram(definition, choice);
  }

  private choose(definition: FunctionDefinition, taskRoot: string): PythonSetup {
    const { functionName, runtime, architecture } = definition;
    const lambda = toLambdaPlatform(runtime, architecture);
    const modules = listCompiledModules(taskRoot);
    const distributions = listDistributions(taskRoot);

    // On Windows, a virtual environment has no python3, so the PATH would lead to another installation.
    const onWindows = listActiveEnvironment().filter((file) => file.endsWith('.exe') && existsSync(file));
    const withPackages = definition.isUnbuilt ? listActiveEnvironment() : [];
    const closest = this.find(definition, [...withPackages, runtime, ...onWindows]);
    const needsLocal = ({ platform }: Python): boolean =>
      modules.some((builds) => canLoad(lambda, builds) && !canLoad(platform, builds));
    const python = needsLocal(closest) ? this.find(definition, listActiveEnvironment()) : closest;
    const prefersLocal = needsLocal(python);
    const isOtherVersion = python.platform.minor !== lambda.minor;

    if (isOtherVersion) {
      const actual = `Python 3.${python.platform.minor}`;
      this.report(`Functions for ${runtime} are running on ${actual}. To use another version, pass --python PATH.`);
    }
    const [[unloadable] = []] = modules.filter((builds) => !canLoad(lambda, builds));
    if (unloadable !== undefined) this.report(`Function ${functionName}: ${explainUnloadable(unloadable, lambda)}`);
    if (prefersLocal) this.report(`Function ${functionName}: ${explainFallback(python, lambda, distributions)}`);

    const layers = definition.listLayers === undefined ? [] : listModuleFolders(locateOpt(taskRoot), runtime);
    const installedInLayers = layers.flatMap(listDistributions).flatMap((distribution) => distribution.modules);
    const replaceable = layers.length === 0 ? [] : listReplaceablePackages(definition);

    const installed = distributions.flatMap((distribution) => distribution.modules);
    const cachedSdk = this.options.sdkCache?.addPython(python.executable, python.platform.minor);
    const packages = { installed, prefersLocal, layers, installedInLayers, replaceable, isOtherVersion, cachedSdk };
    return { python, packages };
  }

  private find({ functionName, runtime }: FunctionDefinition, preferred: readonly string[]): Python {
    const key = preferred.join();
    const found =
      this.interpreters.get(key) ?? findPython(`Function ${functionName}`, runtime, this.options, preferred);
    this.interpreters.set(key, found);
    return found;
  }

  private report(message: string): void {
    if (!this.reported.has(message)) this.warn(message);
    this.reported.add(message);
  }
}

function listActiveEnvironment(): string[] {
  const { VIRTUAL_ENV: folder } = process.env;
  return folder ? [join(folder, 'bin', 'python'), join(folder, 'Scripts', 'python.exe')] : [];
}

/** @see https://packaging.python.org/en/latest/specifications/recording-installed-packages/ */
function listDistributions(root: string): Distribution[] {
  return readdirSync(root).flatMap((folder) => {
    const [, name, version] = /^(.+)-([^-]+)\.dist-info$/.exec(folder) ?? [];
    const record = join(root, folder, 'RECORD');
    if (name === undefined || !existsSync(record)) return [];
    const modules = readFileSync(record, 'utf8').match(/^\w+(?=\/|\.py,|(?:\.[\w-]+)?\.so,)/gm) ?? [];
    return [{ requirement: `${name.replace(/_/g, '-')}==${version}`, modules: [...new Set(modules)] }];
  });
}

function explainUnloadable(build: Build, lambda: Platform): string {
  return (
    `Lambda cannot load ${build.file}. It was compiled for ${describePlatform(build)}, but Lambda has ` +
    `${describePlatform(lambda)}. Use ProviderHandler.fromPython, which installs packages for Lambda.`
  );
}

function explainFallback({ executable, platform }: Python, lambda: Platform, found: readonly Distribution[]): string {
  // With -I, the packages in the working directory do not count.
  const args = ['-I', '-c', LIST_MISSING, ...found.map(({ requirement }) => requirement)];
  const { stdout } = spawnSync(executable, args, { encoding: 'utf8', timeout: PROBE_TIMEOUT_MS });
  const missing = (stdout ?? '').split(/\s+/).filter((requirement) => requirement !== '');

  const fix = ` That environment does not have the deployed versions. In a virtual environment, run: pip install ${missing.join(' ')}`;
  return (
    `Its packages were compiled for ${describePlatform(lambda)}, and do not load in ${describePlatform(platform)}. ` +
    `It uses the packages of ${executable} instead.${missing.length === 0 ? '' : fix}`
  );
}
