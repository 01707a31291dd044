/** Finds what a bundle does differently from the author's project. */
import * as fs from 'fs';
import * as path from 'path';
import { Warning } from './file-warnings';
import { spellName } from '../../private/checks';
import { DYNAMIC_IMPORTS } from '../node/build';
import type { Bundle } from '../node/bundle';
import { findTypeScriptSource, isTypeScript } from '../node/compiled-files';
import { renderMessage } from '../node/esbuild';
import { isInRuntime } from '../node/imports';
import { isBuildForLambda } from '../node/linux-builds';
import type { PackageChoice } from '../node/package-versions';
import { locatePackage, Package, readPackage } from '../node/packages';
import { readCompilerOption } from '../node/tsconfig';
import { FileList } from '../shared/asset-files';

type OwnFile = readonly [name: string, file: string];

/** @param inputs the source files that have code in the bundle */
export function findLimitations(bundle: Bundle, inputs: FileList): Warning[] {
  const own = [...inputs].filter(([, file]) => locatePackage(file) === undefined);
  const warn = (id: Warning['id'], messages: readonly string[]): Warning[] =>
    [...new Set(messages)].map((message) => ({ id, message }));

  return [
    ...warn('bundlingWarning', listEsbuildWarnings(bundle)),
    ...warn('compiledFileIsOutdated', own.flatMap(findOutdated)),
    ...warn('decoratorMetadata', findDecoratorMetadata(bundle, own)),
    ...warn('packageVersionsDiffer', bundle.choices.flatMap(findOtherVersions)),
    ...warn('packageNeedsItsFiles', findNativePackages([...inputs.values()])),
  ];
}

function listEsbuildWarnings({ result, extras, hasLayers }: Bundle): string[] {
  return result.warnings.flatMap((warning) => {
    if (!DYNAMIC_IMPORTS.includes(warning.id)) return [`esbuild: ${renderMessage(warning)}`];
    // Most packages with such an import load plugins that the handler does not use, or the author's `files`.
    if (extras.length > 0 || hasLayers || locatePackage(warning.location?.file ?? '') !== undefined) return [];
    return [
      `${renderMessage(warning)}. List what it loads in files or ${spellName('nodeModules')}, or it is not deployed.`,
    ];
  });
}

/** A TypeScript file imports the source. The entry and JavaScript files may name the compiled file on purpose. */
function findOutdated([name, file]: OwnFile): string[] {
  const source = findTypeScriptSource(file);
  if (source === undefined || fs.statSync(source).mtimeMs <= fs.statSync(file).mtimeMs) return [];
  return [
    `The bundle contains ${name}, which is older than ${path.basename(source)}. Compile it again, or name the ` +
      'TypeScript file in the entry and in imports.',
  ];
}

const DECORATOR = /(?:^|[{}(,;])[ \t]*@[A-Za-z_$]/m;

/**
 * Without the metadata, some packages skip their work instead of failing.
 *
 * @see https://esbuild.github.io/content-types/#no-type-system
 */
function findDecoratorMetadata({ source }: Bundle, own: readonly OwnFile[]): string[] {
  const [decorated] =
    own.find(
      ([, file]) =>
        isTypeScript(file) &&
        DECORATOR.test(fs.readFileSync(file, 'utf8')) &&
        readCompilerOption(file, source.tsconfig, 'emitDecoratorMetadata') === true,
    ) ?? [];
  if (decorated === undefined) return [];

  return [
    `${decorated} has decorators, but esbuild ignores emitDecoratorMetadata, so the bundle has no metadata. If ` +
      'the handler needs it, compile it with tsc to an outDir, and pass the compiled file as the entry.',
  ];
}

function findOtherVersions({ name, chosen, importers }: PackageChoice): string[] {
  if (importers.every(({ found }) => found.version === chosen?.version)) return [];
  const uses = new Set(
    importers.map(({ file, found }) => `${locatePackage(file)?.name ?? file} uses ${found.version}`),
  );
  return [
    `${spellName('nodeModules')} deploys "${name}" ${chosen?.version} for the whole bundle, but its importers ` +
      `disagree: ${[...uses].join(', ')}. Install the same version for all of them, or use import type where ` +
      'a file needs only its types.',
  ];
}

/** The packages through which others find their native addon at run time. */
const ADDON_LOADERS = ['@mapbox/node-pre-gyp', 'bindings', 'node-gyp-build', 'node-pre-gyp'];

function findNativePackages(inputs: readonly string[]): string[] {
  const names = new Map(inputs.flatMap((file) => locatePackage(file) ?? []).map(({ name, folder }) => [folder, name]));
  const packages = [...names]
    .filter(([, name]) => !isInRuntime(name))
    .map(([folder, name]) => readPackage(name, folder));

  return packages.filter(isNative).map(({ name }) => {
    const outermost = findOutermost(name, packages);
    const listed = outermost === name ? 'it' : `"${outermost}", which depends on it,`;
    return (
      `The package "${name}" loads native code at run time, which fails in a bundle. List ${listed} in ` +
      `${spellName('nodeModules')}, or in ${spellName('externalModules')} if a layer provides it or the handler does ` +
      'not use it.'
    );
  });
}

/** Returns the package that brought this one in. The author knows it, and it may have such files too, as pdfkit does. */
function findOutermost(name: string, packages: readonly Package[]): string {
  const others = packages.filter((candidate) => candidate.name !== name);
  const parent = others.find(({ required }) => required.includes(name));
  return parent === undefined ? name : findOutermost(parent.name, others);
}

function isNative({ required, optional }: Package): boolean {
  return (
    required.some((dependency) => ADDON_LOADERS.includes(dependency)) ||
    [...optional.keys()].some((dependency) => isBuildForLambda(dependency, 'x64'))
  );
}
