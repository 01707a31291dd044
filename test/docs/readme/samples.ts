/** Loads the manual's handlers as they are printed, with their contracts. */
import { transformSync } from 'esbuild';
import * as zod from 'zod';
import { parseCodeBlocks } from './code-blocks';
import { readPage } from './in-process-stack';
import * as runtime from '../../../lambda/runtime';
import type { DefinedHandler } from '../../../lambda/runtime/define/define-handler';
import * as contract from '../../../src/contract';

const PACKAGES = { 'cdk-custom-resource-kit/runtime': runtime, 'cdk-custom-resource-kit/contract': contract, zod };

/** The page with the handlers that the manual of 0.10.0 printed. Like every page, it is relative to docs/. */
export const SAMPLES_0_10_0 = '../test/docs/readme/samples-0.10.0.md';

type Modules = Readonly<Record<string, object>>;

export function readSample(page: string, file: string): string {
  const block = parseCodeBlocks(readPage(page)).find(({ code }) => code.startsWith(`// ${file}\n`));
  if (block === undefined) throw new Error(`${page} has no sample named ${file}.`);
  return block.code;
}

/** @param modules what the code imports, besides this library and zod */
export function loadModule(code: string, modules: Modules = {}): { readonly handler?: DefinedHandler } {
  const known: Modules = { ...PACKAGES, ...modules };
  const loaded = { exports: {} };
  const compiled = transformSync(code, { loader: 'ts', format: 'cjs' }).code;
  new Function('module', 'require', compiled)(loaded, (name: string) => known[name]);
  return loaded.exports;
}

export function loadHandler(code: string, modules?: Modules): DefinedHandler {
  const { handler } = loadModule(code, modules);
  if (handler === undefined) throw new Error(`This sample exports no handler:\n${code}`);
  return handler;
}
