import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { aFunction, aHost } from './fixture';
import { FunctionDefinition } from '../../../local/lambda/function-definition';
import { Layer } from '../../../local/lambda/layers';

const PROJECT = {
  'package.json': '{ "type": "module" }',
  'migrations/001.sql': '',
  'node_modules/left-pad/index.js': 'module.exports = "padded";',
  'node_modules/@aws-sdk/client-own/index.js': 'exports.name = require("@smithy/own");',
  'node_modules/@smithy/own/index.js': 'module.exports = "own";',
};

/** Builds a function whose asset is in the `cdk.out` of a project. */
function inProject(code: string, overrides: Partial<FunctionDefinition> = {}, file = 'index.js'): FunctionDefinition {
  const project = mkdtempSync(join(tmpdir(), 'project-'));
  for (const [path, content] of Object.entries({ ...PROJECT, [`cdk.out/asset.abc/${file}`]: code })) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), content);
  }
  const codePath = join(project, 'cdk.out', 'asset.abc');
  return aFunction('', { codePath, codeVersion: project, runtime: 'nodejs22.x', ...overrides });
}

async function invoke(definition: FunctionDefinition, { host } = aHost()) {
  host.putFunction(definition);
  return host.invoke(definition.functionArn, {});
}

const PROBE = `
  const attempt = async (work) => { try { return await work(); } catch ({ code }) { return code; } };
  exports.handler = async () => ({
    files: await attempt(() => require('fs').readdirSync(__dirname + '/../../migrations')),
    package: await attempt(() => require('left-pad')),
    required: await attempt(() => require('@aws-sdk/client-own/index.js').name),
    imported: await attempt(async () => (await import('@aws-sdk/client-own')).name),
  });`;

test('a function has the AWS SDK of the project, but not its files, packages or module type', async () => {
  expect((await invoke(inProject(PROBE))).payload).toEqual({
    files: 'ENOENT',
    package: 'MODULE_NOT_FOUND',
    required: 'own',
    imported: 'own',
  });
});

test("a function cannot load the AWS SDK's @smithy packages", async () => {
  const { payload } = await invoke(inProject("require('@smithy/own');"));

  expect(payload).toMatchObject({ errorMessage: expect.stringContaining("Cannot find module '@smithy/own'") });
});

test("the project's packages take the place of layers", async () => {
  expect((await invoke(inProject(PROBE, { hasLayers: true }))).payload).toMatchObject({
    files: 'ENOENT',
    package: 'padded',
  });
});

describe('with loaded layers', () => {
  const PURE = { 'nodejs/node_modules/left-pad/index.js': 'module.exports = "layer";' };
  const NATIVE = { 'nodejs/node_modules/addon/build/addon.node': '' };
  const UNLOADED: Layer = {};
  const aLayer = (files: Record<string, string>): Layer => ({ folder: aFunction('', {}, files).codePath });
  const anSdk = (version: string): Record<string, string> => ({
    'nodejs/node_modules/@aws-sdk/client-own/index.js': 'exports.name = "layer";',
    'nodejs/node_modules/@aws-sdk/client-own/package.json': JSON.stringify({ version }),
  });

  test.each<[string, Layer[], object]>([
    ["a layer's package comes first, beside an unloaded layer", [aLayer(PURE), UNLOADED], { package: 'layer' }],
    ["a layer's package comes first, beside a native layer", [aLayer(PURE), aLayer(NATIVE)], { package: 'layer' }],
    ["the project's package replaces a native layer's", [aLayer({ ...PURE, ...NATIVE })], { package: 'padded' }],
    ['a native layer adds no package that it lacks', [aLayer(NATIVE)], { package: 'MODULE_NOT_FOUND' }],
    [
      "a layer's AWS SDK comes first",
      [aLayer({ ...anSdk('3.1000.0'), ...NATIVE })],
      { required: 'layer', imported: 'layer' },
    ],
    [
      "the project's AWS SDK replaces an old one, and nothing else",
      [aLayer({ ...anSdk('3.99.0'), ...PURE })],
      { required: 'own', imported: 'own', package: 'layer' },
    ],
  ])('%s', async (_, layers, expected) => {
    const { payload } = await invoke(inProject(PROBE, { hasLayers: true, listLayers: () => layers }));

    expect(payload).toMatchObject(expected);
  });
});

test('a custom runtime runs from a copy, too', async () => {
  const definition = inProject('#!/bin/sh\nls ../..\n', { runtime: 'provided.al2023' }, 'bootstrap');
  chmodSync(join(definition.codePath, 'bootstrap'), 0o755);
  const { host } = aHost();

  await invoke(definition, { host, seen: [], messages: [] });

  expect(host.logs(definition.functionName)[0]?.message).toBe('var');
});

test('a stack trace in the log names the original file', async () => {
  const definition = inProject('exports.handler = async () => console.log(new Error().stack);');

  const { logs } = await invoke(definition);

  expect(logs[0]?.message).toContain(`${definition.codePath}/index.js:1:`);
});

test('each version is copied once, with the targets of its links, and close removes the copies', async () => {
  const first = inProject('exports.handler = async () => [__dirname, require("./linked")];');
  symlinkSync('../../node_modules/left-pad', join(first.codePath, 'linked'));
  const fixture = aHost();
  const run = async (overrides: Partial<FunctionDefinition>) =>
    [(await invoke({ ...first, ...overrides }, fixture)).payload].flat();

  const [[copy, linked], [same], [other]] = [await run({}), await run({}), await run({ codeVersion: 'next' })];
  await fixture.host.close();

  expect({ same, linked }).toEqual({ same: copy, linked: 'padded' });
  expect(other).not.toBe(copy);
  expect([copy, other, first.codePath].map(String).map(existsSync)).toEqual([false, false, true]);
});

test('an invocation is rejected at once if the code is gone', () => {
  const definition = inProject('');
  const { host } = aHost();
  host.putFunction(definition);
  rmSync(definition.codePath, { recursive: true });

  expect(() => host.invokeAsync(definition.functionArn, {})).toThrow(/Cannot copy its code .* Run cdk synth again/);
});
