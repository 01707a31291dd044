/**
 * Locates the code of an `AWS::Lambda::Function`: the folder of its asset, or a temporary folder for inline code.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-lambda-function-code.html
 */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, isAbsolute, join, sep } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { hasManifest, listPublishedFiles } from './cloud-assembly';
import { isObject, Value } from '../template/value';

export class FunctionCode {
  /** The folder beside the state file, with copies of code that the assembly may no longer contain. */
  kept?: string;
  private readonly folders: string[] = [];

  /**
   * @param code the function's evaluated `Code` property
   * @param directory the assembly folder of the function's stack
   * @throws for a container image, and for an S3 object that is in no asset manifest
   */
  folder(code: Value | undefined, directory: string, runtime: string): string {
    if (code === undefined || !isObject(code)) throw new Error('Code must be an object with S3Key or ZipFile.');
    if (typeof code.ZipFile === 'string') return this.writeInlineCode(code.ZipFile, runtime);
    if (typeof code.S3Key === 'string') return this.resolveAsset(code.S3Key, directory);
    throw new Error(`Code must have S3Key or ZipFile to run locally, got [${Object.keys(code).join(', ')}].`);
  }

  /**
   * @param prefix selects the entries to unpack, if the asset is an archive
   * @returns the folder with a layer's content, or undefined if that is not an asset, or was not bundled
   */
  findLayer(objectKey: string, directory: string, prefix: string): string | undefined {
    const asset = this.findFile(objectKey, directory);
    return asset === undefined ? undefined : this.unpack(asset, prefix);
  }

  /** Whether the function can only run from a source folder, which the CDK has not bundled. */
  isUnbuilt(objectKey: string, directory: string): boolean {
    return this.findFile(objectKey, directory) === undefined;
  }

  /** Finds a file asset in the assembly, or else its copy beside the state file. */
  findFile(objectKey: string, directory: string): string | undefined {
    return findAsset(objectKey, this.listFolders(directory));
  }

  /** Removes the temporary folders of inline code and of unpacked archives. */
  close(): void {
    for (const folder of this.folders.splice(0)) rmSync(folder, { recursive: true, force: true });
  }

  /** CloudFormation puts inline code into a file named `index`, beside a module that sends responses. */
  private writeInlineCode(source: string, runtime: string): string {
    const folder = this.createFolder();
    if (runtime.startsWith('python')) {
      writeFileSync(join(folder, 'index.py'), source);
      copyFileSync(join(__dirname, 'inline', 'cfnresponse.py'), join(folder, 'cfnresponse.py'));
    } else {
      writeFileSync(join(folder, 'index.js'), source);
      mkdirSync(join(folder, 'node_modules'));
      copyFileSync(join(__dirname, 'inline', 'cfn-response.cjs'), join(folder, 'node_modules', 'cfn-response.js'));
    }
    return folder;
  }

  private resolveAsset(objectKey: string, directory: string): string {
    const asset = this.findFile(objectKey, directory) ?? findSourceFolder(objectKey, this.listFolders(directory));
    if (asset === undefined) {
      const missing = `Code: No asset manifest in "${directory}" has a file asset with the object key "${objectKey}".`;
      const fix = this.kept
        ? `Its copy in "${this.kept}" is missing too. Restore the copy, or synthesize the deployed code again.`
        : 'Use an asset or inline code to run the function locally.';
      throw new Error(`${missing} ${fix}`);
    }
    return this.unpack(asset, '');
  }

  private unpack(asset: string, prefix: string): string {
    if (statSync(asset, { throwIfNoEntry: false })?.isDirectory()) return asset;

    const folder = this.createFolder();
    try {
      unzip(asset, folder, prefix);
      return folder;
    } catch (cause) {
      throw new Error(`Code: Cannot unpack the asset "${basename(asset)}". Give the CDK a zip file or a folder.`, {
        cause,
      });
    }
  }

  private listFolders(directory: string): readonly string[] {
    return this.kept === undefined ? [directory] : [directory, this.kept];
  }

  private createFolder(): string {
    const folder = mkdtempSync(join(tmpdir(), 'function-code-'));
    this.folders.push(folder);
    return folder;
  }
}

/**
 * Finds an asset, even one of an earlier deployment, which rollbacks and loaded stacks need.
 *
 * Synthesizing into the same folder overwrites the manifests but leaves earlier assets in place. An asset that is
 * published as `<hash>.zip` is stored as `asset.<hash>`.
 *
 * @param folders the assembly's folder, followed by other folders to search
 * @returns undefined also if there is only a source folder
 */
export function findAsset(objectKey: string, folders: readonly string[]): string | undefined {
  const [directory = '.'] = folders;
  const published = findPublishedPath(objectKey, directory);
  if (published !== undefined && !isAbsolute(published)) return join(directory, published);
  // An absolute path may also be a source folder, or be gone because the project has moved.
  if (published !== undefined && statSync(published, { throwIfNoEntry: false })?.isFile()) return published;

  const name = `asset.${basename(objectKey, '.zip')}`;
  const candidates = folders.flatMap((folder) => [join(folder, name), join(folder, `${name}.zip`)]);
  return candidates.find((path) => existsSync(path));
}

/**
 * Finds the folder of an asset that the CDK has not bundled, in the manifest or else in a note beside the state file.
 *
 * @param folders the assembly's folder, followed by other folders to search
 */
export function findSourceFolder(objectKey: string, folders: readonly string[]): string | undefined {
  const [directory = '.'] = folders;
  const notes = folders.map((folder) => join(folder, nameSourceNote(objectKey))).filter((note) => existsSync(note));
  const paths = [findPublishedPath(objectKey, directory), ...notes.map((note) => readFileSync(note, 'utf8'))];
  return paths.find((path) => path !== undefined && isSourceFolder(path));
}

/** A source folder may be a whole project, with secrets. So a file with its path is kept instead of a copy. */
export function nameSourceNote(objectKey: string): string {
  return `asset.${basename(objectKey, '.zip')}.source`;
}

function findPublishedPath(objectKey: string, directory: string): string | undefined {
  const files = hasManifest(directory) ? listPublishedFiles(directory) : [];
  return files.find((file) => file.objectKey === objectKey)?.path;
}

/** The CDK names an asset by its absolute path if it has skipped the bundling, or with `--no-staging`. */
function isSourceFolder(path: string): boolean {
  return isAbsolute(path) && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** Marks the end of an archive's directory. Lambda's archives are far smaller than the 4 GB that require ZIP64. */
const END = Buffer.from('PK\x05\x06');

/**
 * Unpacks an archive without the `unzip` command, which some machines lack.
 *
 * https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT
 *
 * @param prefix selects the entries
 * @throws if the file is not a zip archive, or has an entry outside the folder
 */
function unzip(file: string, folder: string, prefix: string): void {
  const archive = readFileSync(file);
  const end = archive.lastIndexOf(END);
  if (end < 0) throw new Error('The file is not a zip archive.');

  let at = archive.readUInt32LE(end + 16);
  for (let left = archive.readUInt16LE(end + 10); left > 0; left -= 1) {
    const nameEnd = at + 46 + archive.readUInt16LE(at + 28);
    const name = archive.toString('utf8', at + 46, nameEnd);
    const path = join(folder, name);
    if (!path.startsWith(join(folder, sep))) throw new Error(`The entry "${name}" points outside the archive.`);
    if (path.startsWith(join(folder, prefix))) writeEntry(archive, at, path, name.endsWith('/'));
    at = nameEnd + archive.readUInt16LE(at + 30) + archive.readUInt16LE(at + 32);
  }
}

function writeEntry(archive: Buffer, at: number, path: string, isFolder: boolean): void {
  mkdirSync(isFolder ? path : dirname(path), { recursive: true });
  // Archives from Linux store file permissions in this field. A `bootstrap` file must stay executable.
  const mode = archive.readUInt16LE(at + 40) % 0o1000;
  if (!isFolder) writeFileSync(path, readEntry(archive, at), mode === 0 ? {} : { mode });
}

/** @param at the offset of the file's entry in the archive's central directory */
function readEntry(archive: Buffer, at: number): Buffer {
  const header = archive.readUInt32LE(at + 42);
  const start = header + 30 + archive.readUInt16LE(header + 26) + archive.readUInt16LE(header + 28);
  const data = archive.subarray(start, start + archive.readUInt32LE(at + 20));
  return archive.readUInt16LE(at + 10) === 0 ? data : inflateRawSync(data);
}
