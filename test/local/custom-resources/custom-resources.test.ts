import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AWS_CALLS, Case, OWN_CODE, table } from './cases';
import { lifeOf } from './life';

test.each(OWN_CODE)('$name is created, updated and destroyed', async ({ add }) => {
  expect(await lifeOf(add)).toEqual({
    statuses: ['CREATE_COMPLETE', 'UPDATE_COMPLETE', 'DELETE_COMPLETE'],
    reason: undefined,
  });
});

describe('in a project without the AWS SDK', () => {
  const directory = process.cwd();
  beforeEach(() => process.chdir(tmpdir()));
  afterEach(() => process.chdir(directory));

  test.each(OWN_CODE.slice(1, 3))('$name also runs', async ({ add }) => {
    expect((await lifeOf(add)).reason).toBeUndefined();
  });
});

test('without an emulator, a call to AWS fails at once and suggests --endpoint', async () => {
  const add: Case['add'] = (stack) => AWS_CALLS.find(({ name }) => name.includes('autoDeleteObjects'))?.add(stack, 1);

  expect((await lifeOf(add)).reason).toMatch(/s3\.us-east-1\.amazonaws\.com.*--endpoint/);
});

test('docs/local.md lists the tested custom resources', () => {
  expect(readFileSync(join(__dirname, '../../../docs/local.md'), 'utf8')).toContain(`\n${table()}\n`);
});
