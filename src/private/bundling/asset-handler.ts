/** Checks code that was built before synth: the file of the handler must exist. */
import * as fs from 'fs';
import * as path from 'path';
import { Token } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { USE_A_RELAY } from './entry';
import { misuse, spelled } from '../checks';

/** Where the code is, and which function of it Lambda calls. */
export interface AssetSource {
  readonly path: string;
  readonly handler: string;
}

/** The ending of a source file. */
const SOURCE = /\.(?:[cm]?[jt]sx?|py|rb)$/;

/** The code of a folder or archive. @param runtime undefined if the author names none; then it is Node.js */
export function assetCode(scope: IConstruct, source: AssetSource, runtime?: lambda.Runtime): lambda.Code {
  const asset = path.resolve(source.path);
  if (!fs.existsSync(asset)) {
    throw misuse(scope, `handler asset must be a folder or an archive, got nothing at ${asset}; build it first`);
  }
  if (fs.statSync(asset).isFile() && SOURCE.test(asset)) {
    throw misuse(
      scope,
      `handler asset must be a folder or an archive, got the file ${asset}; use ` +
        `ProviderHandler.${spelled('fromEntry')} for it, or name its folder`,
    );
  }
  if (Token.isUnresolved(source.handler)) return lambda.Code.fromAsset(asset);
  const foreign = runtime === undefined ? signOfOtherLanguage(asset, source.handler) : undefined;
  if (foreign !== undefined) {
    throw misuse(
      scope,
      `runtime must be given for a handler that is not in Node.js, got none for ${foreign}; ` +
        `${USE_A_RELAY}, or pass the runtime if it answers CloudFormation by itself`,
    );
  }
  const extensions = extensionsOf(runtime === undefined ? lambda.RuntimeFamily.NODEJS : runtime.family);
  if (extensions !== undefined && fs.statSync(asset).isDirectory()) {
    const fault = faultOfAsset(asset, source.handler, extensions);
    if (fault !== undefined) throw misuse(scope, fault);
  }
  return lambda.Code.fromAsset(asset);
}

/**
 * Extensions of the file of a handler `file.function`; undefined for languages that name classes or
 * executables.
 */
function extensionsOf(family?: lambda.RuntimeFamily): string[] | undefined {
  switch (family) {
    case lambda.RuntimeFamily.NODEJS:
      return ['.js', '.mjs', '.cjs'];
    case lambda.RuntimeFamily.PYTHON:
      return ['.py'];
    case lambda.RuntimeFamily.RUBY:
      return ['.rb'];
    default:
      return undefined;
  }
}

/**
 * What shows that a handler is not in Node.js: a class of Java or .NET, an executable, or a file in Python or
 * Ruby.
 */
function signOfOtherLanguage(folder: string, handler: string): string | undefined {
  if (handler.includes('::') || handler === 'bootstrap') return JSON.stringify(handler);
  const file = handler.replace(/\.[^.]*$/, '');
  return ['.py', '.rb']
    .map((extension) => file + extension)
    .find((candidate) => fs.existsSync(path.join(folder, candidate)));
}

function faultOfAsset(folder: string, handler: string, extensions: readonly string[]): string | undefined {
  const file = /^(.+)\.[^.]+$/s.exec(handler)?.[1];
  if (file === undefined || SOURCE.test(handler)) {
    return `handler must be <file>.<function>, got ${JSON.stringify(handler)}; for example "index.handler"`;
  }
  const candidates = extensions.map((extension) => file + extension);
  if (candidates.some((candidate) => fs.existsSync(path.join(folder, candidate)))) return undefined;
  return (
    `handler asset must hold ${candidates.join(' or ')} for handler ${JSON.stringify(handler)}, ` +
    `got ${contentsOf(folder)} in ${folder}; build it first, or name the file that is there`
  );
}

/** The first names in a folder, for an error. */
function contentsOf(folder: string): string {
  const names = fs.readdirSync(folder).sort();
  if (names.length === 0) return 'no files';
  return names.length > 5 ? `${names.slice(0, 5).join(', ')} and ${names.length - 5} more` : names.join(', ');
}
