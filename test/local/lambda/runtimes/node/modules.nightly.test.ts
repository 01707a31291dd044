/** Which of its own files a Node.js function can load. */
import { FunctionDefinition } from '../../../../../local/lambda/function-definition';
import { aFunction, aHost } from '../../fixture';

const { host } = aHost();

async function invoke(definition: FunctionDefinition): Promise<unknown> {
  host.putFunction(definition);
  const { payload } = await host.invoke(definition.functionArn, {});
  return payload;
}

describe.each(['nodejs22.x', 'nodejs24.x', 'nodejs26.x', 'nodejs28.x'])('on %s', (runtime) => {
  const ES_MODULE = "export const word = 'hello';";

  test.each([
    ['require-module', "require('./word.mjs')", 'require() of ES Module'],
    ['detect-module', "await import('./word.js')", "Unexpected token 'export'"],
  ])('%s is disabled, unless NODE_OPTIONS enables it', async (feature, load, message) => {
    const code = `exports.handler = async () => (${load}).word;`;
    const files = { 'word.mjs': ES_MODULE, 'word.js': ES_MODULE };
    const environment = { NODE_OPTIONS: `--enable-source-maps --experimental-${feature}` };

    const byDefault = await invoke(aFunction(code, { runtime }, files));
    const enabled = await invoke(aFunction(code, { runtime, environment }, files));

    expect(byDefault).toMatchObject({ errorMessage: expect.stringContaining(message) });
    expect(enabled).toBe('hello');
  });
});

// FUNCTION_NODE runs this with Node.js 26, which has deprecated `Module.register`.
test('an .mjs handler starts without a deprecation, and an import names the package that is not installed', async () => {
  const code = "export const handler = () => import('@aws-sdk/client-absent');";
  const environment = { NODE_OPTIONS: '--throw-deprecation' };

  const payload = await invoke(aFunction('', { handler: 'main.handler', environment }, { 'main.mjs': code }));

  expect(payload).toMatchObject({ errorMessage: expect.stringContaining('Lambda provides it') });
});

test.each([
  ['a file in the root of the code', {}, 'file'],
  ['a package before such a file', { 'node_modules/cfn-response/index.js': "exports.word = 'package';" }, 'package'],
])('a bare name finds %s', async (codeVersion, packages, expected) => {
  const code = "exports.handler = async () => require('cfn-response').word;";
  const files = { 'cfn-response.js': "exports.word = 'file';", ...packages };

  expect(await invoke(aFunction(code, { codeVersion }, files))).toBe(expected);
});

test("the function's own NODE_PATH finds folders below /opt and /var/task", async () => {
  const code = "exports.handler = async () => [require('first'), require('second')];";
  const folder = aFunction('', {}, { 'tools/first.js': "module.exports = 'layer';" }).codePath;
  const environment = { NODE_PATH: '/opt/tools:/var/task/vendor' };
  const settings = { codeVersion: 'search path', environment, listLayers: () => [{ folder }] };

  expect(await invoke(aFunction(code, settings, { 'vendor/second.js': "module.exports = 'code';" }))).toEqual([
    'layer',
    'code',
  ]);
});
