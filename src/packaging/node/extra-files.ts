/** Finds the files that `ProviderHandler.fromEntry` ships beside a bundle. The result is identical on every machine. */
import * as fs from 'fs';
import * as path from 'path';
import { fileURLToPath } from 'url';
import { Token } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { ExtraFiles } from './layout';
import { describeValue, misuse } from '../../private/checks';
import { MAX_UNZIPPED_CODE_BYTES } from '../../private/quotas';
import { contains, isJunkFile, listFiles, LocalFile, readFile, toName } from '../shared/asset-files';

/**
 * Reads the listed files, and the files in the listed folders, in the order of their names. Follows symbolic links.
 *
 * @param folder the real path of the entry's folder
 */
export function readExtraFiles(
  scope: IConstruct,
  folder: string,
  files: readonly string[] = [],
): ExtraFiles<LocalFile> {
  if (!Array.isArray(files)) {
    throw misuse(scope, `files must be a list of paths, but it is ${describeValue(files)}. Wrap it in a list.`);
  }

  const found = new Set(files.flatMap((given) => listItem(scope, folder, given)));
  checkSize(scope, [...found]);

  const read = [...found]
    .map((file) => readFile([toName(folder, file), file]))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  // A path as written may go further up than it must, such as `../../src/sql`, and the handler may use the same one.
  const paths = [...read.map(({ name }) => name), ...files.map(String)];
  return { files: read, depth: paths.reduce((most, item) => Math.max(most, countParents(item)), 0) };
}

function countParents(item: string): number {
  return path
    .normalize(item)
    .split(path.sep)
    .filter((part) => part === '..').length;
}

function listItem(scope: IConstruct, folder: string, given: unknown): string[] {
  // An ES module may pass a URL object.
  const text = given instanceof URL ? given.href : given;
  if (typeof text !== 'string' || Token.isUnresolved(text)) {
    const actual = Token.isUnresolved(text) ? 'a token' : describeValue(text);
    throw misuse(scope, `Each item of files must be a path, but one is ${actual}. Pass a literal string.`);
  }

  const location = locate(folder, text.startsWith('file:') ? fileURLToPath(text) : text);
  const item = `files contains ${JSON.stringify(text)}`;
  if (!fs.existsSync(location)) {
    throw misuse(scope, `${item}, but ${location} does not exist. ${suggestPath(folder, text)}`);
  }
  if (contains(location, folder)) {
    throw misuse(scope, `${item}, which contains the entry itself. List only the files and folders that it reads.`);
  }
  const { root } = path.parse(folder);
  if (folder !== root && !contains(path.join(root, folder.slice(root.length).split(path.sep)[0] ?? ''), location)) {
    throw misuse(scope, `${item}, which shares no folder with the entry in ${folder}. Copy it into your project.`);
  }

  const found = [...listFiles(scope, location, isJunkFile).values()];
  if (found.length > 0) return found;
  // The CDK CLI zips only files, so the folder would be missing in Lambda.
  throw misuse(scope, `${item}, but ${location} has no files. Add one, such as .gitkeep, or remove the item.`);
}

/**
 * Returns the absolute path of an item. If the path reaches the entry's folder, or one above it, through a symbolic
 * link, that part is replaced with its real path, as in the handler's `__dirname`.
 */
function locate(folder: string, item: string): string {
  const location = path.resolve(folder, item);
  if (!path.isAbsolute(item)) return location;
  for (let above = path.dirname(location); above !== path.dirname(above); above = path.dirname(above)) {
    const real = fs.existsSync(above) ? fs.realpathSync(above) : undefined;
    if (real !== undefined && contains(real, folder)) return path.join(real, path.relative(above, location));
  }
  return location;
}

function suggestPath(folder: string, item: string): string {
  if (/[*?]/.test(item)) return 'Patterns are not supported, so list the folder.';
  if (item.includes('\\') && path.sep === '/') return 'Use forward slashes, which work on every system.';
  if (!fs.existsSync(item)) return "Correct the path. It is relative to the entry's folder.";
  const relative = toName(folder, locate(folder, path.resolve(item)));
  return `The path is relative to the entry's folder, so write ${JSON.stringify(relative)}.`;
}

function checkSize(scope: IConstruct, files: readonly string[]): void {
  const bytes = files.reduce((sum, file) => sum + fs.statSync(file).size, 0);
  if (bytes <= MAX_UNZIPPED_CODE_BYTES) return;
  throw misuse(
    scope,
    `files has ${bytes} bytes, but Lambda's limit for a function's code is ${MAX_UNZIPPED_CODE_BYTES}. Keep large ` +
      'files in a bucket, and pass their location.',
  );
}
