/** Bundles a handler's source file with the user's esbuild. The bytes are the same on every machine. */
import { createHash } from 'crypto';
import * as fs from 'fs';
import * as path from 'path';
import { Annotations, AssetHashType, DockerImage, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { misuse } from '../checks';
import { resolveEntry } from './entry';
import { BuildResult, findEsbuild, isBuildFailure, Metafile, renderMessage, tryResolve } from './esbuild';
import { buildInFormat } from './format';
import { chainToCdk, missingInRuntime, SYNTH_ONLY } from './imports';
import { rehearse } from './rehearsal';
import { ownSourceMap } from './source-map';
import type { EntryHandlerOptions } from '../../provider-handler';
import { noteHandlersWithoutRead } from '../compat/without-read';

/** What to bundle and how. */
export interface EntrySource extends EntryHandlerOptions {
  readonly entry: string;
  readonly exportName: string;
}

/** Where the bundle will run. */
export interface EntryTarget {
  readonly runtime: lambda.Runtime;
  /** Whether layers may bring packages that the runtime does not have. */
  readonly hasLayers: boolean;
  readonly isPolled: boolean;
}

/**
 * What handlers import from this package. If the handler's project does not have it, the bundle gets this
 * copy of it.
 */
const OWN_SUBPATHS = ['cdk-custom-resource-kit/runtime', 'cdk-custom-resource-kit/contract'];

/** The oldest Node.js that Lambda offers, for a runtime that is known at deployment only. */
const OLDEST_TARGET = 'node20';

/** The bundle as Lambda code, staged under a hash of its own content. */
export function bundleEntry(scope: IConstruct, source: EntrySource, target: EntryTarget): lambda.Code {
  const found = { ...source, entry: resolveEntry(scope, source.entry) };
  const result = build(scope, found, target.runtime);
  const entry = path.basename(found.entry);
  checkNoCdk(scope, result.metafile, entry);
  if (!target.hasLayers) checkExternalModules(scope, result.metafile, source.externalModules);
  const { fault, warnings, handlers } = rehearse(result, {
    entry,
    exportName: source.exportName,
    isPolled: target.isPolled,
  });
  // Also in a stack that is not selected, because a selected stack may have resources of this provider.
  noteHandlersWithoutRead(scope, handlers);
  // A fault in a stack that is not deployed must not stop the others.
  if (Stack.of(scope).bundlingRequired) {
    if (fault !== '') throw misuse(scope, `handler entry ${found.entry} must ${fault}`);
    for (const warning of warnings) {
      Annotations.of(scope).addWarningV2('cdk-custom-resource-kit:handler', warning);
    }
  }
  for (const warning of result.warnings) {
    Annotations.of(scope).addWarningV2('cdk-custom-resource-kit:bundlingWarning', `esbuild: ${renderMessage(warning)}`);
  }
  const folder = path.dirname(found.entry);
  if (source.sourceMap === true) return stagedCode(folder, result, result);
  // Lines change with every comment. That is no other code, and no reason to deploy the function again.
  const code = { ...result, outputFiles: result.outputFiles.filter((file) => !file.path.endsWith('.map')) };
  return stagedCode(folder, withOwnSourceMap(found.entry, result), code);
}

function build(scope: IConstruct, source: EntrySource, runtime: lambda.Runtime): BuildResult {
  const { entry, exportName, minify = true, tsconfig } = source;
  const esbuild = findEsbuild(scope, entry);
  const folder = path.dirname(entry);
  // With a re-export, esbuild reports if the entry does not have that export.
  const reExport = `export { ${exportName} } from ${JSON.stringify(`./${path.basename(entry)}`)};`;
  try {
    return buildInFormat(esbuild, {
      stdin: { contents: reExport, resolveDir: folder, loader: 'js', sourcefile: '<handler>' },
      absWorkingDir: folder,
      write: false,
      bundle: true,
      metafile: true,
      platform: 'node',
      target: targetOf(runtime),
      minify,
      keepNames: true,
      sourcemap: source.sourceMap === true || 'external',
      sourcesContent: source.sourceMap === true,
      // V8 reads a source faster if every character is one byte.
      charset: 'ascii',
      legalComments: 'none',
      logLevel: 'silent',
      external: [...SYNTH_ONLY, ...(source.externalModules ?? [])],
      alias: ownSubpathsFrom(entry),
      define: source.define,
      loader: source.loader,
      tsconfig: tsconfig === undefined ? undefined : path.resolve(tsconfig),
    });
  } catch (error) {
    throw misuse(scope, `handler entry ${entry} must ${whatFailed(exportName, error)}`, error);
  }
}

function withOwnSourceMap(entry: string, result: BuildResult): BuildResult {
  const folder = path.dirname(entry);
  const root = folderAbove(folder, 'package.json') ?? folder;
  const outputFiles = result.outputFiles.map((file) => {
    if (!file.path.endsWith('.map')) return file;
    const map = ownSourceMap(Buffer.from(file.contents).toString(), folder, root);
    return { ...file, contents: Buffer.from(map) };
  });
  return { ...result, outputFiles };
}

function folderAbove(folder: string, file: string): string | undefined {
  if (fs.existsSync(path.join(folder, file))) return folder;
  const above = path.dirname(folder);
  return above === folder ? undefined : folderAbove(above, file);
}

function targetOf(runtime: lambda.Runtime): string {
  const version = /^nodejs(\d+)\.x$/.exec(runtime.name)?.[1];
  return version === undefined ? OLDEST_TARGET : `node${version}`;
}

function ownSubpathsFrom(entry: string): Record<string, string> {
  const missing = OWN_SUBPATHS.filter((subpath) => tryResolve(entry, subpath) === undefined);
  return Object.fromEntries(
    missing.flatMap((subpath) => {
      const own = tryResolve(__filename, subpath);
      return own === undefined ? [] : [[subpath, own]];
    }),
  );
}

/** Completes the error "the entry must …". */
function whatFailed(exportName: string, error: unknown): string {
  if (!isBuildFailure(error)) return `bundle, got: ${String(error)}`;
  if (
    error.errors.some(
      ({ text, location }) => text.startsWith('No matching export in') && location?.file === '<handler>',
    )
  ) {
    return `export "${exportName}", got no such export; export it or name another as exportName`;
  }
  const isUnresolved = error.errors.some(({ text }) => text.startsWith('Could not resolve'));
  const fix = isUnresolved
    ? 'install what is missing, or name it in externalModules if a layer has it'
    : 'correct the source';
  return `bundle; ${fix}, got:\n${error.errors.map(renderMessage).join('\n')}`;
}

function checkNoCdk(scope: IConstruct, metafile: Metafile, entry: string): void {
  const chain = chainToCdk(metafile, entry);
  if (chain === undefined) return;
  throw misuse(
    scope,
    `handler must not import the CDK, got ${chain.join(' → ')}; keep constructs out of the files that the ` +
      'handler imports, ' +
      `and import of this package only ${OWN_SUBPATHS.join(' and ')}`,
  );
}

function checkExternalModules(scope: IConstruct, metafile: Metafile, externalModules: readonly string[] = []): void {
  for (const [name, isCertain] of missingInRuntime(metafile, externalModules)) {
    const message =
      `external module ${JSON.stringify(name)} must be in the runtime or in a layer, got neither; ` +
      'bundle it (leave it out of externalModules) or pass the layer';
    if (isCertain) throw misuse(scope, message);
    Annotations.of(scope).addWarningV2('cdk-custom-resource-kit:externalModuleNotInRuntime', message);
  }
}

/**
 * Stages the bundle under a hash of its bytes only. Paths, times and file modes do not count.
 *
 * @param hashed the files that count for the hash
 */
function stagedCode(folder: string, result: BuildResult, hashed: BuildResult): lambda.Code {
  const files = filesOf(result);
  return lambda.Code.fromAsset(folder, {
    assetHashType: AssetHashType.CUSTOM,
    assetHash: hashOf(filesOf(hashed)),
    bundling: {
      // aws-cdk-lib requires an image, but never uses it, because `tryBundle` succeeds.
      image: DockerImage.fromRegistry('cdk-custom-resource-kit'),
      local: {
        tryBundle(outputFolder: string): boolean {
          for (const { name, contents } of files) fs.writeFileSync(path.join(outputFolder, name), contents);
          return true;
        },
      },
    },
  });
}

interface NamedFile {
  readonly name: string;
  readonly contents: Uint8Array;
}

function filesOf({ outputFiles }: BuildResult): NamedFile[] {
  return outputFiles.map((file) => ({ name: path.basename(file.path), contents: file.contents }));
}

function hashOf(files: NamedFile[]): string {
  const hash = createHash('sha256');
  for (const { name, contents } of files) hash.update(`${name}\0${contents.length}\0`).update(contents);
  return hash.digest('hex');
}
