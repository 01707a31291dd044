/**
 * Reads a *source folder*: the code of a function before `sam build` or the CDK's bundling has installed its packages.
 *
 * https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/serverless-sam-cli-using-build.html
 */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { listFiles } from './list-files';

/** A source folder may be a whole project, and these can be far larger than its code. */
const TOOL_FOLDERS = ['.aws-sam', '.git', '__pycache__', 'cdk.out', 'node_modules'];

export function listSourceFiles(folder: string): string[] {
  const isVirtualEnvironment = (path: string): boolean => existsSync(join(path, 'pyvenv.cfg'));
  return listFiles(folder, (path) => TOOL_FOLDERS.includes(basename(path)) || isVirtualEnvironment(path));
}

export interface HandlerFile {
  readonly file: string;
  /** The function's name in that file. */
  readonly name: string;
}

/**
 * Finds the file that Lambda would load, or else its source in TypeScript.
 *
 * @param runtime if it is undefined, the file may be in any language
 */
export function findHandlerFile(folder: string, handler: string, runtime?: string): HandlerFile | undefined {
  const inPython = (runtime ?? 'python').startsWith('python') ? listPythonFiles(handler) : [];
  const inNode = (runtime ?? 'nodejs').startsWith('nodejs') ? listNodeFiles(handler) : [];

  const candidates = [...inPython, ...inNode].map(({ file, name }) => ({ file: join(folder, file), name }));
  return candidates.find(({ file }) => existsSync(file));
}

export function isTypeScript({ file }: HandlerFile): boolean {
  return file.endsWith('ts');
}

/** Dots and slashes both separate packages: https://docs.aws.amazon.com/lambda/latest/dg/python-handler.html */
function listPythonFiles(handler: string): readonly HandlerFile[] {
  const parts = handler.split('.');
  const name = parts.pop() ?? '';
  return ['.py', '/__init__.py'].map((ending) => ({ file: parts.join('/') + ending, name }));
}

/** The file's name ends at the first dot after the last slash. */
function listNodeFiles(handler: string): readonly HandlerFile[] {
  const [, path, name] = /^((?:.*\/)?[^./]+)\.([^/]+)$/.exec(handler) ?? [];
  if (name === undefined) return [];
  return ['js', 'mjs', 'cjs', 'ts', 'mts', 'cts'].map((extension) => ({ file: `${path}.${extension}`, name }));
}
