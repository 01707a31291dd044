/** A machine whose `python3` is 3.9, as on macOS. */
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { aPythonFunction, PYTHON } from './support';
import { aHost } from '../../local/lambda/fixture';
import { removeTemporaryFolders, temporaryFolder } from '../../src/support';

const CODE = 'import custom_resource_kit\ndef handler(event, context): return "done"';

let tools: string;

beforeEach(() => {
  tools = temporaryFolder();
  const file = join(tools, 'python3');
  // It only reports that version, so that the test needs no second Python.
  const standIn = `#!${PYTHON} -uS
import sys
sys.version_info, sys.executable, sys.path[0] = (3, 9, 6, "final", 0), ${JSON.stringify(file)}, ""
code, sys.argv = sys.argv[2], ["-c", *sys.argv[3:]]
exec(code, {"__name__": "__main__"})`;
  writeFileSync(file, standIn, { mode: 0o755 });
  jest.replaceProperty(process, 'env', { ...process.env, PATH: tools, VIRTUAL_ENV: '' });
});
afterEach(() => void jest.restoreAllMocks());
afterAll(removeTemporaryFolders);

async function invoke(code: string): Promise<unknown> {
  const { host } = aHost();
  const definition = aPythonFunction(code, { timeoutSeconds: 30 }, { 'custom_resource_kit/__init__.py': '' });
  host.putFunction(definition);
  return (await host.invoke(definition.functionArn, {})).payload;
}

test('the error names the version that the module needs, and that version is chosen once it is installed', async () => {
  expect(await invoke(CODE)).toMatchObject({
    errorMessage: expect.stringMatching(
      /custom_resource_kit requires Python 3\.10 or later, but \S+ is 3\.9\. Install/,
    ),
  });

  symlinkSync(PYTHON, join(tools, 'python3.10'));

  expect(await invoke(CODE)).toBe('done');
});

test('a function that does not import the module still runs', async () => {
  expect(await invoke('def handler(event, context): return "done"')).toBe('done');
});
