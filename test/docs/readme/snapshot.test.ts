/** Runs the snapshot test of docs/test/unit-tests.md against a stack whose jobs change. */
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import { transformSync } from 'esbuild';
import { parseCodeBlocks } from './code-blocks';
import { DeployTask, Job, ProviderHandler, Runs } from '../../../src';
import { aFolder, removeTemporaryFolders, ROOT } from '../../src/support';

afterEach(() => jest.restoreAllMocks());
afterAll(removeTemporaryFolders);

const page = readFileSync(path.join(ROOT, 'docs', 'test', 'unit-tests.md'), 'utf8');
const sample = parseCodeBlocks(page).find(({ code }) => code.startsWith('// snapshot.test.ts'))?.code ?? '';

interface Version {
  readonly result: number;
  readonly time: string;
  readonly rerunOn: string;
}

/** Returns what the sample compares with its snapshot. */
function runSample({ result, time, rerunOn }: Version): unknown {
  jest.spyOn(Date.prototype, 'toISOString').mockReturnValue(time);
  const folder = aFolder({ 'index.js': `exports.handler = async () => ${result};` });
  const createJob = (): Job => Job.fromHandler(ProviderHandler.fromAsset(folder, 'index.handler'));
  class AppStack extends Stack {
    constructor(app: App, id: string) {
      super(app, id);
      new DeployTask(this, 'Migrate', { job: createJob(), rerunOn: [rerunOn] });
      new DeployTask(this, 'Verify', { job: createJob(), runs: Runs.EVERY_DEPLOYMENT });
    }
  }
  let snapshot: unknown;
  const { code } = transformSync(sample, { loader: 'ts', format: 'cjs' });
  new Function('require', 'test', 'expect', code)(
    (name: string) => (name === './app-stack' ? { AppStack } : jest.requireActual(name)),
    (_name: string, run: () => void) => run(),
    (value: unknown) => ({ toMatchSnapshot: () => (snapshot = value) }),
  );
  return snapshot;
}

test("the snapshot ignores a job's code and the time of synthesis, but not a change of its props", () => {
  const first = { result: 1, time: '2026-01-02T03:04:05.006Z', rerunOn: 'a' };
  const snapshot = runSample(first);

  expect(runSample({ ...first, result: 2, time: '2027-11-12T13:14:15.016Z' })).toEqual(snapshot);
  expect(runSample({ ...first, rerunOn: 'b' })).not.toEqual(snapshot);
  expect(JSON.stringify(snapshot)).toContain('"version":"<hash>"');
});
