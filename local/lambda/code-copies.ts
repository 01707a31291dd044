/**
 * Copies the code of functions out of the project. In Lambda, a function sees only its own files, its layers and the AWS
 * SDK. In `cdk.out`, it would also see the project's files, its packages and its `"type": "module"`.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/nodejs-package.html (the search path, and runtime-included libraries)
 */
import {
  constants,
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { FunctionDefinition } from './function-definition';
import { hasUnloadedLayer, listReplaceablePackages } from './layer-packages';
import { listModuleFolders, locateOpt } from './layers';
import { getErrorMessage } from '../shared/json';
import { listFiles } from '../shared/list-files';
import { listSourceFiles } from '../shared/source-folder';
import { SdkCache } from './runtimes/sdk-cache';

/**
 * The packages in Lambda's Node.js runtimes, as src/packaging/node/imports.ts lists them. Only the AWS SDK itself finds
 * `@smithy/*` there: https://github.com/aws/aws-sdk-js-v3/issues/6169
 */
const IN_RUNTIME = /^@aws-sdk$/;
/** Runtimes before nodejs18.x have version 2 of the AWS SDK instead. */
const IN_OLD_RUNTIME = /^aws-sdk$/;
const FIRST_NODE_WITH_SDK_V3 = 18;

/** A `node_modules`, and which of the names and scopes in it a function may load. */
interface PackageSource {
  readonly folder: string;
  readonly isWanted: (name: string) => boolean;
}

export class CodeCopies {
  private readonly copies = new Map<string, string>();

  /** @param createFolder creates an empty folder that is removed when the host closes */
  public constructor(
    private readonly createFolder: () => string,
    private readonly sdkCache?: SdkCache,
  ) {}

  /**
   * Returns the folder that a function runs in. The first call for a version of its code copies it, so a function that
   * is never invoked costs nothing.
   *
   * @throws if the code cannot be read
   */
  public resolveTaskRoot(definition: FunctionDefinition): string {
    const { codePath, codeVersion, functionName } = definition;
    if (codeVersion === undefined) return codePath;

    const sdk = selectSdk(definition);
    const cached = sdk === undefined ? [] : (this.sdkCache?.nodeFolders ?? []);
    const layers = definition.listLayers?.().flatMap(({ folder }) => folder ?? []) ?? [];
    const key = JSON.stringify([codeVersion, sdk?.source, hasUnloadedLayer(definition), layers, cached]);

    try {
      const taskRoot = this.copies.get(key) ?? this.copy(definition, layers, cached);
      this.copies.set(key, taskRoot);
      return taskRoot;
    } catch (cause) {
      const problem = `Cannot copy its code from "${codePath}" (${getErrorMessage(cause)})`;
      throw new Error(`Function ${functionName}: ${problem}. Run cdk synth again.`, { cause });
    }
  }

  private copy(definition: FunctionDefinition, layers: readonly string[], cached: readonly string[]): string {
    // The copy is as deep as Lambda's /var/task, so that `../..` is an empty root, and not the shared temporary folder.
    const parent = join(realpathSync(this.createFolder()), 'var');
    const taskRoot = join(parent, 'task');
    mkdirSync(taskRoot, { recursive: true });

    copyFiles(definition.codePath, taskRoot, definition.isUnbuilt ? listSourceFiles : listFiles);
    // As in Lambda, a later layer overwrites the files of an earlier one.
    for (const layer of layers) copyFiles(layer, locateOpt(taskRoot));

    // The temporary folder may itself be inside a project.
    writeFileSync(join(parent, 'package.json'), '{}\n');
    linkPackages(listPackageSources(definition, taskRoot, cached), join(parent, 'node_modules'));
    return taskRoot;
  }
}

function copyFiles(source: string, target: string, list: (folder: string) => string[] = listFiles): void {
  for (const file of list(source)) {
    mkdirSync(dirname(join(target, file)), { recursive: true });
    copyFileSync(join(source, file), join(target, file), constants.COPYFILE_FICLONE);
  }
}

/** Returns a pattern for the packages of a function's runtime, if that is Node.js. */
function selectSdk({ runtime }: FunctionDefinition): RegExp | undefined {
  const [, major] = /^nodejs(\d+)/.exec(runtime) ?? [];
  if (major === undefined) return undefined;
  return Number(major) < FIRST_NODE_WITH_SDK_V3 ? IN_OLD_RUNTIME : IN_RUNTIME;
}

/** Lists where a function finds the packages that its code lacks. The first source that has a package wins. */
function listPackageSources(
  definition: FunctionDefinition,
  taskRoot: string,
  cached: readonly string[],
): readonly PackageSource[] {
  const sdk = selectSdk(definition);
  if (sdk === undefined) return [];

  // The copy of a source folder lacks its `node_modules`, which may be beside the handler's file.
  const { codePath, handler, isUnbuilt = false } = definition;
  const nearest = isUnbuilt ? join(codePath, dirname(handler)) : codePath;
  const inProject = [...new Set([nearest, process.cwd()].flatMap(listPackageFolders))];
  const inLayers = listModuleFolders(locateOpt(taskRoot), definition.runtime);
  const inCache = cached.map((folder) => join(folder, 'node_modules'));

  const replaceable = listReplaceablePackages(definition);
  const isPackage = (name: string): boolean => !name.startsWith('.');
  const isReplaceable = (name: string): boolean => isPackage(name) && replaceable.includes(name);
  const isSdk = (name: string): boolean => sdk.test(name);
  const isFallback = isUnbuilt || hasUnloadedLayer(definition) ? isPackage : isSdk;

  const sources = [
    ...inProject.map((folder) => ({ folder, isWanted: isReplaceable })),
    ...inLayers.map((folder) => ({ folder, isWanted: isPackage })),
    ...inProject.map((folder) => ({ folder, isWanted: isFallback })),
    ...inCache.map((folder) => ({ folder, isWanted: isSdk })),
  ];
  return sources.filter(({ folder }) => existsSync(folder));
}

/** Links work alike for `require` and `import`. */
function linkPackages(sources: readonly PackageSource[], target: string): void {
  const linked = new Set<string>();
  for (const { folder, isWanted } of sources) {
    const names = readdirSync(folder)
      .filter(isWanted)
      .flatMap((name) => (name.startsWith('@') ? readdirSync(join(folder, name)).map((n) => join(name, n)) : [name]));

    for (const name of names.filter((candidate) => !linked.has(candidate))) {
      linked.add(name);
      mkdirSync(dirname(join(target, name)), { recursive: true });
      // On Windows, other links need a privilege. Other systems ignore the type.
      symlinkSync(join(folder, name), join(target, name), 'junction');
    }
  }
}

/** Lists the places of a `node_modules` in a folder and above it, nearest first. */
function listPackageFolders(folder: string): string[] {
  const above = dirname(folder) === folder ? [] : listPackageFolders(dirname(folder));
  return [join(folder, 'node_modules'), ...above];
}
