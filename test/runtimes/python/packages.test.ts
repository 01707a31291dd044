/** Packages that are installed locally, but would be missing in Lambda. */
import { readdirSync } from 'node:fs';
import { aPythonFunction, PYTHON } from './support';
import { aHost } from '../../local/lambda/fixture';

test('another version of Python is reported once', async () => {
  const { host, messages } = aHost({ python: PYTHON });
  const definitions = [1, 2].map(() => aPythonFunction('def handler(e, c): pass', { runtime: 'python3.99' }));
  for (const definition of definitions) host.putFunction(definition);

  for (const { functionArn } of definitions) await host.invoke(functionArn, {});

  expect(messages).toEqual([expect.stringMatching(/^Functions for python3\.99 are running on Python 3\.\d+\. To use/)]);
});

test.each([
  ['the copy of its code keeps', 'v1', true],
  ['code without a copy gets no', undefined, false],
])("%s bytecode, and a function's own folder stays as it is", async (_, codeVersion, hasBytecode) => {
  const { host } = aHost({ python: PYTHON });
  const code = 'import os\ndef handler(event, context):\n    return os.path.exists(__cached__)';
  const definition = aPythonFunction(code, { codeVersion, timeoutSeconds: 30 });
  host.putFunction(definition);
  const files = readdirSync(definition.codePath);

  expect(await host.invoke(definition.functionArn, {})).toMatchObject({ payload: hasBytecode });
  expect(readdirSync(definition.codePath)).toEqual(files);
});

describe.each(['aws-lambda-ric', 'bootstrap'] as const)('functions run by %s', (runtimeClient) => {
  const lines: string[] = [];
  const { host } = aHost({ python: PYTHON, runtimeClient, log: ({ message }) => lines.push(message) });

  async function collectWarnings(imports: string, files: Record<string, string> = {}): Promise<unknown[]> {
    lines.length = 0;
    const code = `import ${imports}\ndef handler(event, context):\n    return "done"`;
    const definition = aPythonFunction(code, { timeoutSeconds: 30 }, files);
    host.putFunction(definition);
    expect(await host.invoke(definition.functionArn, {})).toMatchObject({ payload: 'done' });
    return lines.filter((line) => line.includes('"warn"')).map((line) => JSON.parse(line).message);
  }

  test('a warning names the locally installed package, but not its dependencies', async () => {
    expect(await collectWarnings('requests')).toEqual([
      "requests is not in the function's code. Unless a layer provides it, use ProviderHandler.fromPython, and add " +
        "it to the handler's requirements.txt. " +
        'In a uv project, if the folder is "handler" and lacks that file, instead run uv init --bare handler, and ' +
        'uv add --package handler NAME.',
    ]);
  });

  test('in a copy of its code, a function cannot import such a package, unless it has layers', async () => {
    const code = 'import requests\ndef handler(event, context):\n    return "done"';
    const invoke = async (hasLayers: boolean) => {
      const definition = aPythonFunction(code, { timeoutSeconds: 30, codeVersion: 'imports', hasLayers });
      host.putFunction(definition);
      return (await host.invoke(definition.functionArn, {})).payload;
    };

    expect(await invoke(false)).toMatchObject({ errorMessage: expect.stringContaining("No module named 'requests'") });
    expect(await invoke(true)).toBe('done');
  });

  test('pip can be imported from a copy of the code, as in Lambda', async () => {
    const code = 'import pip._internal\ndef handler(event, context):\n    return "done"';
    const definition = aPythonFunction(code, { timeoutSeconds: 30, codeVersion: 'pip' });
    host.putFunction(definition);

    expect(await host.invoke(definition.functionArn, {})).toMatchObject({ payload: 'done' });
  });

  test("the standard library, the AWS SDK and packages in the function's folder are fine", async () => {
    expect(await collectWarnings('uuid, boto3, requests', { 'requests/__init__.py': '' })).toEqual([]);
  });
});
