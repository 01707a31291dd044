import { execFileSync } from 'child_process';
import * as path from 'path';
import { Stack, Stage } from 'aws-cdk-lib';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { IConstruct } from 'constructs';
import { EntryHandlerOptions, ProviderHandler, ResourceProvider, ResourceProviderProps } from '../../../src';
import { aStack } from '../support';

/** A provider for `handler` in the folder, with any extension. */
export function bundle(
  folder: string,
  options: EntryHandlerOptions = {},
  props: Partial<ResourceProviderProps> = {},
  stack: Stack = aStack(),
): ResourceProvider {
  const handler = ProviderHandler.fromEntry(path.join(folder, 'handler'), options);
  return new ResourceProvider(stack, 'Provider', { handler, ...props });
}

/** The staged folder of the first function under a construct. */
export function findStaged(scope: IConstruct): string {
  const asset = scope.node.findAll().find((one) => one instanceof Asset);
  return path.resolve(Stage.of(scope)?.outdir ?? '', asset?.assetPath ?? 'missing');
}

/** Calls the handler in another process, as Lambda does, and returns its result or the message of its error. */
export function invoke(scope: IConstruct): unknown {
  const script = `
    const load = fs.existsSync('index.mjs') ? import('./index.mjs') : Promise.resolve(require('./index.js'));
    load.then(({ handler }) => handler()).catch(({ message }) => message).then((one) => console.log(JSON.stringify(one)))`;
  const options = { cwd: findStaged(scope), env: {}, encoding: 'utf8' } as const;
  const flags = ['--no-experimental-detect-module', '--no-experimental-require-module'];
  return JSON.parse(execFileSync(process.execPath, [...flags, '-e', script], options));
}

export function listWarnings({ node }: IConstruct): string[] {
  return node.metadata.filter(({ type }) => type === 'aws:cdk:warning').map(({ data }) => String(data));
}

export function listNotes({ node }: IConstruct): string[] {
  return node.metadata.filter(({ type }) => type === 'aws:cdk:info').map(({ data }) => String(data));
}

/** The files of an installed package. */
export function aPackage(location: string, manifest: object, files: Record<string, string>): Record<string, string> {
  const all = { 'package.json': JSON.stringify({ version: '1.0.0', ...manifest }), ...files };
  return Object.fromEntries(Object.entries(all).map(([name, code]) => [`node_modules/${location}/${name}`, code]));
}

/** The source of a handler that returns what a package exports. */
export const returning = (name: string): string =>
  `import value from '${name}';\nexport const handler = async () => value;`;
