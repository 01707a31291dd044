/**
 * Arranges a bundle and its extra files in an asset, so that each file has the same path from the bundle as from the
 * entry. For `handlers/migrate.ts`:
 *
 * | files       | asset                                                                   |
 * |-------------|-------------------------------------------------------------------------|
 * | `sql`       | `index.js`, `sql/…`                                                     |
 * | `../db/sql` | `handlers/index.js`, `db/sql/…`, and `index.js`, which loads the bundle |
 */
import * as path from 'path';
import { IConstruct } from 'constructs';
import { misuse } from '../../private/checks';
import { NamedFile } from '../shared/asset-files';

/** The files to ship with a bundle. */
export interface ExtraFiles<File = NamedFile> {
  /** Named by their path from the entry's folder, which may start with `../`. */
  readonly files: readonly File[];
  /** How many folders the paths to them go up. */
  readonly depth: number;
}

/** The contents of an asset. All names are relative to its root. */
export interface Layout {
  /** The folder of the bundle, or an empty string for the root. */
  readonly bundleFolder: string;
  readonly code: readonly NamedFile[];
  readonly extras: readonly NamedFile[];
}

/** Lambda tries each of these for the handler `index.<export>`. */
const HANDLER_FILES = ['index', 'index.js', 'index.mjs', 'index.cjs'];

/**
 * @param folder the entry's folder
 * @param bundle esbuild's output
 */
export function arrangeFiles(
  scope: IConstruct,
  folder: string,
  bundle: readonly NamedFile[],
  { files: extras, depth }: ExtraFiles,
): Layout {
  const above = path.relative(path.parse(folder).root, folder).split(path.sep);
  const bundleFolder = depth === 0 ? '' : above.slice(-depth).join('/');
  const place = (file: NamedFile): NamedFile => ({ ...file, name: path.posix.join(bundleFolder, file.name) });
  const isEsModule = bundle.some(({ name }) => name === 'index.mjs');
  const code = [...bundle.map(place), ...(bundleFolder === '' ? [] : [createLoader(bundleFolder, isEsModule)])];

  const reserved = [...HANDLER_FILES, ...code.map(({ name }) => name)];
  for (const extra of extras) {
    checkNotReserved(scope, extra.name, place(extra).name, reserved);
    if (!isEsModule) checkKeepsCommonJs(scope, extra);
  }

  return { bundleFolder, code, extras: extras.map(place) };
}

/** The function's handler stays `index.<export>`, which does not allow every folder name. */
function createLoader(bundleFolder: string, isEsModule: boolean): NamedFile {
  const url = `./${bundleFolder.split('/').map(encodeURIComponent).join('/')}/index.mjs`;
  return isEsModule
    ? { name: 'index.mjs', contents: Buffer.from(`export * from ${JSON.stringify(url)};\n`) }
    : {
        name: 'index.js',
        contents: Buffer.from(`module.exports = require(${JSON.stringify(`./${bundleFolder}/index.js`)});\n`),
      };
}

/** Ignores case, as the file systems of macOS and Windows do. */
function checkNotReserved(scope: IConstruct, given: string, placed: string, reserved: readonly string[]): void {
  const taken = reserved.find((name) => `${placed}/`.toLowerCase().startsWith(`${name}/`.toLowerCase()));
  if (taken === undefined) return;
  throw misuse(
    scope,
    `files includes ${JSON.stringify(given)}, but the bundle needs the name ${path.posix.basename(taken)} there. ` +
      'Rename it, or move it to another folder.',
  );
}

function checkKeepsCommonJs(scope: IConstruct, { name, contents }: NamedFile): void {
  if (!/^(?:\.\.\/)*package\.json$/.test(name) || !/"type"\s*:\s*"module"/.test(Buffer.from(contents).toString())) {
    return;
  }
  throw misuse(
    scope,
    `files includes ${JSON.stringify(name)}, whose "type" would make Node.js load the CommonJS bundle as an ES ` +
      'module. Import the file in the handler instead.',
  );
}
