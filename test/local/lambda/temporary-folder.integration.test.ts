import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { aFunction, aHost } from './fixture';
import { toRecord } from '../../../lambda/shared/values';
import { FunctionDefinition } from '../../../local/lambda/function-definition';

/** Writes the file that the event names, and returns what its temporary folder holds. */
const CODE = `const fs = require('node:fs');
const folder = require('node:os').tmpdir();
exports.handler = async ({ file, then, waitsFor }) => {
  fs.writeFileSync(folder + '/' + file, '');
  if (then === 'exit') process.exit(3);
  if (then === 'hang') await new Promise(() => setInterval(() => {}, 1000));
  while (fs.readdirSync(folder + '/..').length < waitsFor) await new Promise((go) => setTimeout(go, 5));
  return { folder, files: fs.readdirSync(folder).sort() };
};`;

function deployed(overrides: Partial<FunctionDefinition> = {}) {
  const { host } = aHost();
  const definition = aFunction(CODE, overrides);
  host.putFunction(definition);
  const invoke = async (event: object): Promise<{ folder: string; files: unknown }> => {
    const { folder, files } = toRecord((await host.invoke(definition.functionArn, event)).payload);
    return { folder: String(folder), files };
  };
  return { host, definition, invoke };
}

test('environments that run at the same time do not share a temporary folder', async () => {
  const { invoke } = deployed();

  const [first, second] = await Promise.all(['a', 'b'].map(async (file) => invoke({ file, waitsFor: 2 })));

  expect([first?.files, second?.files]).toEqual([['a'], ['b']]);
  expect(dirname(dirname(first?.folder ?? ''))).toBe(tmpdir());
});

test('the folder survives a crash and a kill', async () => {
  const { host, definition, invoke } = deployed();

  await invoke({ file: 'crashed', then: 'exit' });
  await invoke({ file: 'killed' });
  expect(host.kill(definition.functionName)).toBe(1);

  expect((await invoke({ file: 'last' })).files).toEqual(['crashed', 'killed', 'last']);
});

test('the folder survives a timeout', async () => {
  const { invoke } = deployed({ timeoutSeconds: 1 });
  // On a busy machine, any invocation can time out.
  const listFilesAfter = async (file: string): Promise<unknown> =>
    (await invoke({ file })).files ?? listFilesAfter(file);

  await listFilesAfter('first');
  await invoke({ file: 'first', then: 'hang' });

  expect(await listFilesAfter('last')).toEqual(['first', 'last']);
});

test('a changed function starts with an empty folder, also after a crash', async () => {
  const { host, definition, invoke } = deployed();
  const { folder } = await invoke({ file: 'old' });
  await invoke({ file: 'crashed', then: 'exit' });

  host.putFunction({ ...definition, environment: { VERSION: '2' } });

  expect((await invoke({ file: 'new' })).files).toEqual(['new']);
  await host.idle();
  expect(existsSync(folder)).toBe(false);
});

test('nothing stays after close', async () => {
  const { host, invoke } = deployed();
  const { folder } = await invoke({ file: 'a' });

  await host.close();

  expect(existsSync(dirname(folder))).toBe(false);
});

test("nothing stays after the host's own process is killed", async () => {
  const script = `
    const { LambdaHost } = require(${JSON.stringify(require.resolve('../../../local/lambda/lambda-host'))});
    const definition = ${JSON.stringify(aFunction(CODE))};
    const host = new LambdaHost();
    host.putFunction(definition);
    host.invoke(definition.functionArn, { file: 'a' }).then(({ payload }) => {
      require('node:fs').writeSync(1, payload.folder);
      process.kill(process.pid, 'SIGKILL');
    });`;
  const args = ['--require', require.resolve('tsx/cjs'), '-e', script];

  const { stdout: folder } = spawnSync(process.execPath, args, { encoding: 'utf8' });

  expect(folder).toContain('lambda-');
  while (existsSync(dirname(folder))) await delay(10);
}, 30_000);
