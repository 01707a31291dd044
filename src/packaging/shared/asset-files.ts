/**
 * The way from a folder to an asset: lists its files, and gives their copies modes that Lambda can read.
 *
 * Each caller decides what to omit. Its list is part of its hashes, so a change can run a user's job again.
 */
import { createHash } from 'crypto';
import * as fs from 'fs';
import * as path from 'path';
import { AssetStaging } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { misuse } from '../../private/checks';

/** The path of each file on this machine, by its name in the asset. */
export type FileList = ReadonlyMap<string, string>;

/** A file, and its path with forward slashes. */
export interface NamedFile {
  readonly name: string;
  readonly contents: Uint8Array;
}

/** A file that was read from this machine. */
export interface LocalFile extends NamedFile {
  readonly file: string;
}

/** What a walk finds, apart from folders. */
export interface FolderEntry {
  /** The path from the root, with forward slashes. */
  readonly name: string;
  readonly file: string;
  /** Why it cannot be deployed, as the rest of a sentence about it. */
  readonly problem?: string;
}

/** What Finder and Windows Explorer add to a folder, as the globs of a CDK asset. */
export const SYSTEM_FILES: readonly string[] = ['.DS_Store', '._*', 'Thumbs.db', 'desktop.ini'];

/** What editors, operating systems and tools leave in a folder. It differs between machines, and would change the hash. */
const JUNK_FILES = [
  /^(?:\.DS_Store|\._.*|Thumbs\.db|[Dd]esktop\.ini|.*:Zone\.Identifier)$/s,
  /^(?:.*~|\..*\.sw[a-p]|\.#.*|#.*#|\.idea|\.vscode)$/s,
  /^(?:\.git|__pycache__|cdk\.out)$/,
];

export function isJunkFile(file: string): boolean {
  return JUNK_FILES.some((pattern) => pattern.test(path.basename(file)));
}

/**
 * Lists what is below a folder, in the same order on every machine. Follows symbolic links.
 *
 * @param isOmitted is called with the path of each file and folder
 */
export function walkFolder(root: string, isOmitted: (file: string) => boolean = () => false): FolderEntry[] {
  /** @param link the last symbolic link on the way here, which is the cause of a loop */
  const visit = (entry: FolderEntry, above: readonly string[], link: FolderEntry): FolderEntry[] => {
    const stats = readStats(entry.file);
    if (stats === undefined) return [{ ...entry, problem: 'is a broken symbolic link' }];
    if (stats.isFile()) return [entry];
    if (!stats.isDirectory()) return [{ ...entry, problem: 'is neither a file nor a folder' }];

    const real = fs.realpathSync(entry.file);
    if (above.includes(real)) return [{ ...link, problem: 'is a symbolic link that leads to a folder above it' }];

    // Joining the paths of each file would take most of the walk's time.
    const namePrefix = entry.name === '' ? '' : `${entry.name}/`;
    const filePrefix = path.join(entry.file, '_').slice(0, -1);

    return fs
      .readdirSync(entry.file, { withFileTypes: true })
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .flatMap((found) => {
        const child = { name: namePrefix + found.name, file: filePrefix + found.name };
        if (isOmitted(child.file)) return [];
        return found.isFile() ? [child] : visit(child, [...above, real], found.isSymbolicLink() ? child : link);
      });
  };

  const top = { name: '', file: root };
  return visit(top, [], top);
}

/** Like `walkFolder`, but throws for an entry that cannot be deployed. */
export function listFiles(
  scope: IConstruct,
  root: string,
  isOmitted: (file: string) => boolean,
  fix = 'Delete it.',
): FileList {
  const entries = walkFolder(root, isOmitted);
  const rejected = entries.find(({ problem }) => problem !== undefined);
  if (rejected === undefined) return new Map(entries.map(({ name, file }) => [name, file]));
  throw misuse(scope, `${rejected.file} ${rejected.problem}, so it cannot be deployed. ${fix}`);
}

export function readFile([name, file]: readonly [name: string, file: string]): LocalFile {
  return { name, file, contents: fs.readFileSync(file) };
}

/** Hashes names and contents. The project's location, timestamps and file modes do not affect the result. */
export function hashFiles(files: readonly NamedFile[]): string {
  const hash = createHash('sha256');
  for (const { name, contents } of files) hash.update(`${name}\0${contents.length}\0`).update(contents);
  return hash.digest('hex');
}

/** Writes an asset's files. Their sources' modes are not used, because they differ between machines. */
export function writeFiles(root: string, files: readonly NamedFile[]): void {
  for (const { name, contents } of files) {
    fs.mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    fs.writeFileSync(path.join(root, name), contents, { mode: isProgram(contents) ? 0o755 : 0o644 });
  }
  makeReadable(root);
}

/** Whether a file is a script or a Linux program. */
function isProgram(contents: Uint8Array): boolean {
  const start = Buffer.from(contents.subarray(0, 4)).toString('latin1');
  return start.startsWith('#!') || start === '\x7fELF';
}

/**
 * Makes the copy of a CDK asset readable, also one that an earlier synthesis has left in the assembly.
 *
 * With `--no-staging` there is no copy, and the source stays as it is.
 */
export function makeStagedReadable(asset: IConstruct | undefined): void {
  const staging = asset?.node.tryFindChild('Stage');
  if (staging instanceof AssetStaging && staging.absoluteStagedPath !== staging.sourcePath) {
    makeReadable(staging.absoluteStagedPath);
  }
}

/**
 * Lets everyone read a file or a folder's files, and run those that their owner can run.
 *
 * The CDK CLI zips files with their modes, and Lambda does not run as their owner. Under umask 077 or 027, it could not
 * read them.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/troubleshooting-deployment.html
 */
function makeReadable(location: string): void {
  const stats = fs.lstatSync(location);
  // Windows has no modes, and the target of a link may be outside the assembly.
  if (process.platform === 'win32' || stats.isSymbolicLink()) return;
  // eslint-disable-next-line no-bitwise
  const mode = stats.mode | ((stats.mode & 0o100) === 0 ? 0o444 : 0o555);
  if (mode !== stats.mode) fs.chmodSync(location, mode);
  if (stats.isDirectory()) for (const name of fs.readdirSync(location)) makeReadable(path.join(location, name));
}

/** Returns undefined for a missing file, and for a link that leads nowhere or to itself. */
export function readStats(file: string): fs.Stats | undefined {
  return fs.existsSync(file) ? fs.statSync(file) : undefined;
}

/** Whether `location` is `folder`, or is below it. */
export function contains(folder: string, location: string): boolean {
  const relative = path.relative(folder, location);
  return relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative);
}

/** Returns the path from a folder, with forward slashes. */
export function toName(folder: string, file: string): string {
  return path.relative(folder, file).split(path.sep).join('/');
}

/** Returns the nearest folder that has the file, starting with `folder` itself. */
export function findAncestorWith(folder: string, file: string): string | undefined {
  if (fs.existsSync(path.join(folder, file))) return folder;
  const above = path.dirname(folder);
  return above === folder ? undefined : findAncestorWith(above, file);
}
