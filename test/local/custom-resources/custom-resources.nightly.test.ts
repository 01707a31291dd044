import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OWN_CODE, table } from './cases';
import { runLifecycle } from './lifecycle';

test.each(OWN_CODE)('$name is created, updated and destroyed', async ({ add }) => {
  expect(await runLifecycle(add)).toEqual({
    statuses: ['CREATE_COMPLETE', 'UPDATE_COMPLETE', 'DELETE_COMPLETE'],
    reason: undefined,
  });
});

describe('in a project without the AWS SDK', () => {
  const directory = process.cwd();
  beforeEach(() => process.chdir(tmpdir()));
  afterEach(() => process.chdir(directory));

  test.each(OWN_CODE.slice(1, 3))('$name also runs', async ({ add }) => {
    expect((await runLifecycle(add)).reason).toBeUndefined();
  });
});

test('docs/internals/local-deployments.md lists the tested custom resources', () => {
  expect(readFileSync(join(__dirname, '../../../docs/internals/local-deployments.md'), 'utf8')).toContain(
    `\n${table()}\n`,
  );
});
