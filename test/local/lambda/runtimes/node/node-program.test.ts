/** How the runtime client is chosen. `test/runtimes/aws-lambda-ric/` tests Amazon's real client. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findRuntimeClient } from '../../../../../local/lambda/runtimes/node/node-program';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'runtime-client-')));
afterAll(() => rmSync(root, { recursive: true }));

/** Creates a project with a fake `aws-lambda-ric` that consists of these files. */
function aProject(...files: readonly string[]) {
  const project = mkdtempSync(join(root, 'project-'));
  const client = join(project, 'node_modules', 'aws-lambda-ric');
  mkdirSync(client, { recursive: true });
  for (const file of files) writeFileSync(join(client, file), '');
  return { from: join(project, 'index.js'), entry: join(client, 'index.js') };
}

const complete = aProject('index.js', 'rapid-client.node');
const withoutNativeModule = aProject('index.js');
const BOOTSTRAP = ['-e', expect.stringContaining('AWS_LAMBDA_RUNTIME_API')];

test("Amazon's client is used from the first location that has a complete installation", () => {
  expect(findRuntimeClient(undefined, [withoutNativeModule.from, complete.from])).toEqual([complete.entry]);
});

test("the bootstrap is used if Amazon's client is missing or lacks its native module", () => {
  expect(findRuntimeClient(undefined, [])).toEqual(BOOTSTRAP);
  expect(findRuntimeClient(undefined, [withoutNativeModule.from])).toEqual(BOOTSTRAP);
});

test("the bootstrap is used on request, even if Amazon's client is installed", () => {
  expect(findRuntimeClient('bootstrap', [complete.from])).toEqual(BOOTSTRAP);
});

test('a requested client must be installed', () => {
  expect(() => findRuntimeClient('aws-lambda-ric', [withoutNativeModule.from])).toThrow(
    new Error(
      'runtimeClient is "aws-lambda-ric", but that package is not installed. Run npm install --save-dev aws-lambda-ric, or omit runtimeClient.',
    ),
  );
});
