/**
 * Adds the fix to the errors of code that works in its project, but not as a bundle. Synthesis does not search for such
 * faults, because the first invocation finds them exactly. A job's own bundle is frozen, so it cannot explain them.
 */
import { joinSentences } from './reason';

/** Marks the error of local/lambda/runtimes/node/sdk/missing.cjs, which already has the cause and the fix. */
export const ONLY_MISSING_LOCALLY = 'Lambda provides it';

/** The folders of temporary files, layers and file systems are not the function's code, except in a local deployment. */
const MISSING_FILE = /ENOENT: no such file or directory, \w+ '(?![/](?:tmp|opt|mnt)[/](?![^']*(?:lambda-|asset[.])))/;
const MISSING_DRIZZLE_FOLDER = /Can't find meta[/]_journal[.]json/;

/** The messages about the AWS SDK and `cfn-response` have a fix of their own. */
const MISSING_MODULE = /Cannot find (?:module|package) '(?!@?aws-sdk|(?:[.][/])?cfn-?response)/;

/** Sequelize, TypeORM and db-migrate hide that error when they load a driver. */
const MISSING_DRIVER = /Please install \S+ package manually|[Tt]ry to install it\b.{0,9}npm install/;

/** What Node.js 20, 22 and 24 report for TypeScript, or for the wrong kind of module. `JSON.parse` adds a comma. */
const UNLOADABLE = [
  /Unknown file extension "|Cannot use import statement|in strip-only mode|does not provide an export named/,
  /Unexpected (?:token '[^']+'(?!,)|reserved word)|Invalid or unexpected token|Missing initializer in const/,
];

/** Node.js detects only some exports of a CommonJS package, and has two messages for the others. */
const MISSING_EXPORT_OF_PACKAGE = /requested module '[@\w][^':]*' (?:does not provide an export|is a CommonJS module)/;

const FIXES: readonly (readonly [errors: readonly RegExp[], fix: string])[] = [
  [
    [MISSING_FILE, MISSING_DRIZZLE_FOLDER, MISSING_MODULE, MISSING_DRIVER],
    'fromEntry deploys only what it can bundle. List a missing package, or one that reads its own files, in ' +
      'nodeModules. List your own file in files, unless it holds secrets, and build its path from __dirname, which is ' +
      "the entry's folder in every module.",
  ],
  [
    [/require\(\) of ES Module/],
    'Lambda cannot require an ES module. Load it with import(). If a package requires it, remove both from ' +
      'nodeModules to bundle them.',
  ],
  [
    [MISSING_EXPORT_OF_PACKAGE],
    'If the package is CommonJS, take the name from its default import. If the name is a type, use import type.',
  ],
  [
    UNLOADABLE,
    'fromEntry does not compile files. To bundle them instead, load them with a template, such as ' +
      'import(`./migrations/${name}.ts`).',
  ],
  [
    [/__import_meta[.]resolve is not a function/],
    'For a file, write new URL("./file", import.meta.url).href, and list it in files. For a package, write ' +
      'createRequire(import.meta.url).resolve("name"), and list it in nodeModules.',
  ],
];

/** Only for errors of the author's code. A ready-made resource may quote the same words from a service. */
export function appendPackagingFix(message: string): string {
  const [, fix] = FIXES.find(([errors]) => errors.some((error) => error.test(message))) ?? [];
  return fix === undefined ? message : joinSentences([message, fix]);
}
