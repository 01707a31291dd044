/**
 * Where the code of an `AWS::Lambda::Function` lies: the folder of its asset, or a folder written for inline code.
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
import { basename, dirname, join, sep } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { publishedFiles } from './cloud-assembly';
import { isObject, Value } from '../template/value';

export class FunctionCode {
  /** Where a state file keeps code that its assembly may have lost. */
  kept?: string;
  private readonly folders: string[] = [];

  /**
   * @param code the function's `Code`, evaluated
   * @param directory assembly folder of the function's stack
   * @throws for images, and objects that no asset manifest knows
   */
  folder(code: Value | undefined, directory: string, runtime: string): string {
    if (code === undefined || !isObject(code)) throw new Error('Code: expected an object with S3Key or ZipFile');
    if (typeof code.ZipFile === 'string') return this.inline(code.ZipFile, runtime);
    if (typeof code.S3Key === 'string') return this.assetFolder(code.S3Key, directory);
    throw new Error(`Code: only S3Key and ZipFile can run locally, got [${Object.keys(code).join(', ')}]`);
  }

  /** Removes what was written for inline code, and what was unpacked. */
  close(): void {
    for (const folder of this.folders.splice(0)) rmSync(folder, { recursive: true, force: true });
  }

  /** CloudFormation puts inline code into a file named `index`, beside a module that answers. */
  private inline(source: string, runtime: string): string {
    const folder = this.newFolder();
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

  private assetFolder(objectKey: string, directory: string): string {
    const asset = findAsset(objectKey, this.kept === undefined ? [directory] : [directory, this.kept]);
    if (asset === undefined) {
      const wanted = `a file asset with the object key "${objectKey}"`;
      const lost = `, and "${this.kept}" has lost its copy: restore it, or synthesize the deployed code`;
      throw new Error(`Code: no asset manifest in "${directory}" has ${wanted}${this.kept ? lost : ''}`);
    }
    if (statSync(asset, { throwIfNoEntry: false })?.isDirectory()) return asInLambda(asset);
    const folder = this.newFolder();
    try {
      unzip(asset, folder);
      return folder;
    } catch (cause) {
      throw new Error(
        `Code: asset "${basename(asset)}" cannot be unpacked; give the CDK a zip file, or the folder itself`,
        { cause },
      );
    }
  }

  private newFolder(): string {
    const folder = mkdtempSync(join(tmpdir(), 'function-code-'));
    this.folders.push(folder);
    return folder;
  }
}

/**
 * Synthesizing anew into the same folder overwrites the manifests, and leaves earlier assets where they were: `asset.<hash>`, published as
 * `<hash>.zip`. A rollback needs them, and so does a stack that was loaded.
 *
 * @param folders that of the assembly, then others to look in
 */
export function findAsset(objectKey: string, folders: readonly string[]): string | undefined {
  const [directory = '.'] = folders;
  const files = existsSync(join(directory, 'manifest.json')) ? publishedFiles(directory) : [];
  const published = files.find((file) => file.objectKey === objectKey);
  if (published !== undefined) return join(directory, published.path);
  const name = `asset.${basename(objectKey, '.zip')}`;
  const candidates = folders.flatMap((folder) => [join(folder, name), join(folder, `${name}.zip`)]);
  return candidates.find((path) => existsSync(path));
}

/**
 * In Lambda no package.json lies above a function's code. Here the project's own may, and may say that all files are ES modules: an empty one ends what it rules.
 */
function asInLambda(folder: string): string {
  const manifest = join(dirname(folder), 'package.json');
  // An asset that was not staged lies among the author's sources.
  if (basename(folder).startsWith('asset.') && !existsSync(manifest)) writeFileSync(manifest, '{}\n');
  return folder;
}

/** Of an archive's directory. Lambda's archives are far below 4 GB, where the fields of zip64 begin. */
const END = Buffer.from('PK\x05\x06');

/**
 * By hand, since machines without `unzip` have functions in zip files, too: https://pkware.cachefly.net/webdocs/casestudies/APPNOTE.TXT
 *
 * @throws if the file is no archive, or has entries outside of the folder
 */
function unzip(file: string, folder: string): void {
  const archive = readFileSync(file);
  const end = archive.lastIndexOf(END);
  if (end < 0) throw new Error('no zip archive');
  let at = archive.readUInt32LE(end + 16);
  for (let left = archive.readUInt16LE(end + 10); left > 0; left -= 1) {
    const nameEnd = at + 46 + archive.readUInt16LE(at + 28);
    const name = archive.toString('utf8', at + 46, nameEnd);
    const path = join(folder, name);
    if (!path.startsWith(join(folder, sep))) throw new Error(`"${name}" lies outside of the archive`);
    const isFolder = name.endsWith('/');
    mkdirSync(isFolder ? path : dirname(path), { recursive: true });
    // Linux keeps the permissions there, such as that to execute `bootstrap`.
    const mode = archive.readUInt16LE(at + 40) % 0o1000;
    if (!isFolder) writeFileSync(path, contentAt(archive, at), mode === 0 ? {} : { mode });
    at = nameEnd + archive.readUInt16LE(at + 30) + archive.readUInt16LE(at + 32);
  }
}

/** @param at where the file's entry begins in the directory at the archive's end */
function contentAt(archive: Buffer, at: number): Buffer {
  const header = archive.readUInt32LE(at + 42);
  const start = header + 30 + archive.readUInt16LE(header + 26) + archive.readUInt16LE(header + 28);
  const data = archive.subarray(start, start + archive.readUInt32LE(at + 20));
  return archive.readUInt16LE(at + 10) === 0 ? data : inflateRawSync(data);
}
