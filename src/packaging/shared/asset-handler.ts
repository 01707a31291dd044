/** Validates prebuilt code: the asset must contain the handler's file. */
import * as fs from 'fs';
import * as path from 'path';
import { Token } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import type { HandlerContext } from './handler-context';
import { createPrebuiltCode } from './prebuilt-code';
import { misuse, spellName } from '../../private/checks';

/** The location of the code, and the method that Lambda calls. */
export interface AssetSource {
  readonly path: string;
  readonly handler: string;
}

const USE_A_RELAY = 'Create a lambda.Function for this code, and pass it to a RelayProvider.';

/** Matches the extension of a source file. */
const SOURCE = /\.(?:[cm]?[jt]sx?|py|rb)$/;

/** Returns the fix for source code in another language. A job sends no response, so it needs no relay. */
export function suggestForOtherLanguage(isJob = false): string {
  return isJob ? `Pass the built code to ProviderHandler.${spellName('fromAsset')}, and set runtime.` : USE_A_RELAY;
}

/** Creates Lambda code from a folder or an archive. If the author did not set `runtime`, it must be for Node.js. */
export function createAssetCode(
  scope: IConstruct,
  source: AssetSource,
  { runtime, isJob }: HandlerContext,
): lambda.Code {
  const asset = path.resolve(source.path);
  if (!fs.existsSync(asset)) {
    throw misuse(scope, `The handler asset ${asset} does not exist. Build it first, or correct the path.`);
  }
  if (fs.statSync(asset).isFile() && SOURCE.test(asset)) {
    throw misuse(
      scope,
      `The handler asset must be a folder or an archive, but ${asset} is a source file. Pass its folder, or use ` +
        `ProviderHandler.${spellName('fromEntry')}.`,
    );
  }
  if (Token.isUnresolved(source.handler)) return createPrebuiltCode(scope, asset);

  const foreign = runtime === undefined ? detectOtherLanguage(asset, source.handler) : undefined;
  if (foreign !== undefined) {
    const fix = isJob
      ? 'Set runtime to the Lambda runtime that the code is written for.'
      : `${USE_A_RELAY} If the code responds to CloudFormation itself, set runtime instead.`;
    throw misuse(scope, `${foreign} is not a Node.js handler, and runtime is not set. ${fix}`);
  }

  const extensions = listExtensions(runtime === undefined ? lambda.RuntimeFamily.NODEJS : runtime.family);
  if (extensions !== undefined && fs.statSync(asset).isDirectory()) {
    const error = findAssetError(asset, source.handler, extensions);
    if (error !== undefined) throw misuse(scope, error);
  }

  return createPrebuiltCode(scope, asset);
}

/**
 * Lists the file extensions for a handler `file.function`, or returns undefined if the language's handlers name a class
 * or an executable.
 */
function listExtensions(family?: lambda.RuntimeFamily): string[] | undefined {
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

/** Finds evidence that a handler is not for Node.js: a Java or .NET class, an executable, or a Python or Ruby file. */
function detectOtherLanguage(asset: string, handler: string): string | undefined {
  if (handler.includes('::') || handler === 'bootstrap') return JSON.stringify(handler);
  // A class that implements `RequestHandler` needs no `::`, so its name looks like `file.function`.
  if (asset.endsWith('.jar')) return path.basename(asset);
  const file = handler.replace(/\.[^.]*$/, '');
  return ['.py', '.rb']
    .map((extension) => file + extension)
    .find((candidate) => fs.existsSync(path.join(asset, candidate)));
}

function findAssetError(folder: string, handler: string, extensions: readonly string[]): string | undefined {
  const file = /^(.+)\.[^.]+$/s.exec(handler)?.[1];
  if (file === undefined || SOURCE.test(handler)) {
    return (
      'handler must have the form <file>.<function>, such as "index.handler", but it is ' +
      `${JSON.stringify(handler)}.`
    );
  }

  const candidates = extensions.map((extension) => file + extension);
  if (candidates.some((candidate) => fs.existsSync(path.join(folder, candidate)))) return undefined;
  return (
    `The handler ${JSON.stringify(handler)} requires ${candidates.join(' or ')}, but ${folder} contains ` +
    `${describeContents(folder)}. Build the asset first, or correct the handler's file name.`
  );
}

/** Lists the first few names in a folder, for an error message. */
function describeContents(folder: string): string {
  const names = fs.readdirSync(folder).sort();
  if (names.length === 0) return 'no files';
  return names.length > 5 ? `${names.slice(0, 5).join(', ')} and ${names.length - 5} more` : names.join(', ');
}
