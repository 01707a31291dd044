/** Packages that the laptop has, and Lambda would not. */
import { aPythonFunction, PYTHON } from './support';
import { aHost } from '../local/lambda/fixture';

describe.each(['aws-lambda-ric', 'bootstrap'] as const)('functions run by %s', (runtimeClient) => {
  const lines: string[] = [];
  const { host } = aHost({ python: PYTHON, runtimeClient, log: ({ message }) => lines.push(message) });

  async function warningsOf(imports: string, files: Record<string, string> = {}): Promise<unknown[]> {
    lines.length = 0;
    const code = `import ${imports}\ndef handler(event, context):\n    return "done"`;
    const definition = aPythonFunction(code, { timeoutSeconds: 30 }, files);
    host.putFunction(definition);
    expect(await host.invoke(definition.functionArn, {})).toMatchObject({ payload: 'done' });
    return lines.filter((line) => line.includes('"warn"')).map((line) => JSON.parse(line).message);
  }

  test('a package of this machine is named, and not those that it needs', async () => {
    expect(await warningsOf('requests')).toEqual([
      "requests is not in the function's code: install it into the function's folder " +
        '(pip install --target), unless a layer has it',
    ]);
  });

  test("the standard library, the AWS SDK and packages in the function's folder are fine", async () => {
    expect(await warningsOf('uuid, boto3, requests', { 'requests/__init__.py': '' })).toEqual([]);
  });
});
