/** Until the stack is stable, a takeover can be undone, also by a deployment that is not a rollback. */
import {
  aFolder,
  aRelease,
  beginDeployment,
  putManually,
  Resource,
  ROLLING_BACK,
  site,
  stack,
  SUCCESS,
  useServers,
} from './function';
import { UNKNOWN } from '../../../../src/wire';

useServers();

const release = (number: number) => ({
  'index.html': `loads ${number}.js`,
  [`${number}.js`]: 'script',
  'logo.svg': 'logo',
});
const page = (number: number) => ({ 'index.html': `loads ${number}.js` });
const OVERWRITE = { overwrite: 'true' };
const CLEANUP = 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS';

describe.each([
  ['Folder', release, (number: number, more = {}) => aRelease(release(number), more)],
  [
    'Object',
    page,
    (number: number) => ({ bucketName: 'site', key: 'web/index.html', text: `loads ${number}.js`, ...OVERWRITE }),
  ],
] as const)('a Bucket%s', (type, files, properties) => {
  async function create(logicalId: string, number: number, more?: object): Promise<Resource> {
    const resource = new Resource(logicalId, type);
    expect(await resource.create(properties(number, more))).toMatchObject(SUCCESS);
    return resource;
  }

  test.each([
    [CLEANUP, [1]],
    [CLEANUP, [2]],
    [CLEANUP, [1, 2]],
    [ROLLING_BACK, [2, 3]],
    [ROLLING_BACK, [1, 2, 3]],
  ])('is restored in %s after its rename has failed with the releases %j', async (status, numbers) => {
    const old = await create('Site', 1);
    await beginDeployment();
    const renamed = await create('Renamed', numbers[0] ?? 0);
    for (const number of numbers.slice(1)) await renamed.update(properties(number));

    await renamed.delete(status);

    expect(site()).toEqual(files(1));
    await old.delete();
    expect(site()).toEqual({});
  });

  test.each([
    [1, 0],
    [1, 1],
    [2, 0],
    [2, 1],
  ])('is restored after two failed renames, the first with release %d; deleted first: %d', async (number, first) => {
    await create('Site', 1);
    await beginDeployment();
    const renamed = [await create('Second', number), await create('Third', 3)];

    for (const resource of first === 0 ? renamed : renamed.reverse()) await resource.delete(ROLLING_BACK);

    expect(site()).toEqual(files(1));
  });

  test('is restored although an Update after its rename could not ask CloudFormation', async () => {
    await create('Site', 1);
    await beginDeployment();
    const renamed = await create('Renamed', 2);
    stack.status = undefined;
    expect(await renamed.update(properties(3))).toMatchObject(SUCCESS);
    stack.status = ROLLING_BACK;

    await renamed.delete(ROLLING_BACK);

    expect(site()).toEqual(files(1));
  });

  test('is deleted with its stack although a rename has failed', async () => {
    const old = await create('Site', 1);
    await beginDeployment();
    const renamed = await create('Renamed', 2);

    for (const resource of [old, renamed]) await resource.delete('DELETE_IN_PROGRESS');

    expect(site()).toEqual({});
  });

  test.each([
    [CLEANUP, true],
    [undefined, true],
    [ROLLING_BACK, false],
    ['DELETE_IN_PROGRESS', false],
  ])('whose interrupted Create is deleted in %s keeps the objects of a retry: %s', async (status, keeps) => {
    const interrupted = Object.assign(await create('Site', 1), { id: UNKNOWN });
    stack.status = status;

    expect(await interrupted.delete(status)).toMatchObject(SUCCESS);

    expect(site()).toEqual(keeps ? files(1) : {});
  });

  test('stays online when the move into a new nested stack fails', async () => {
    const StackId = 'arn:aws:cloudformation:eu-west-1:123456789012:stack/nested/1';
    const old = await create('Site', 1);
    await beginDeployment();
    stack.isNested = true;
    const moved = new Resource('Site', type, { StackId });
    await moved.create(properties(2, OVERWRITE));

    await moved.delete('DELETE_IN_PROGRESS');

    expect(site()).toEqual({ ...files(1), ...files(2) });
    await old.delete();
    expect(site()).toEqual({});
  });

  test.each([
    [CLEANUP, true],
    [ROLLING_BACK, true],
    [CLEANUP, false],
  ])('that overwrote a site leaves it whole in %s only if that is pending: %s', async (status, isPending) => {
    putManually('index.html', 'theirs');
    if (isPending) await beginDeployment();
    const resource = await create('Site', 2, OVERWRITE);

    await resource.delete(status);

    expect(site()).toEqual(isPending ? files(2) : {});
  });
});

test('the rollback of a rename back to an earlier name leaves the backup of its Create', async () => {
  const first = await aFolder(release(1));
  await aFolder(release(2), {}, 'Renamed');
  await first.delete();
  putManually('index.html.before-takeover', 'loads 2.js');

  await first.delete(ROLLING_BACK);

  expect(site()).toHaveProperty(['index.html.before-takeover']);
});

test('the rollback of an Update leaves the scripts of a page that it overwrote', async () => {
  putManually('index.html', 'theirs');
  const folder = await aFolder({ 'logo.svg': 'logo' });
  await folder.update(aRelease(release(2), OVERWRITE));

  await folder.rollBack();

  expect(site()).toEqual(release(2));
});

test.each([
  ['a rename', {}, async () => aFolder(release(1), {}, 'Former')],
  ['overwrite', OVERWRITE, async () => putManually('1.js', 'theirs')],
])('a rollback deletes a file that it added again, although %s once took its key over', async (_how, more, prepare) => {
  const former = await prepare();
  await beginDeployment();
  const folder = await aFolder(release(1), more);
  await former?.delete();
  await beginDeployment();
  await folder.update(aRelease(release(2), more));
  await beginDeployment();
  await folder.update(aRelease({ ...release(3), '1.js': 'failed' }, more));

  await folder.rollBack();
  expect(site()).toEqual(release(2));

  await folder.delete();
  expect(site()).toEqual({});
});

test.each([
  [{ prune: 'false' }, ['1.js', '2.js', '3.js'], ['1.js', '2.js', '3.js', '4.js']],
  [{}, ['1.js', '2.js', '3.js'], ['3.js', '4.js']],
  [{ keepPrevious: 'false' }, ['3.js'], ['4.js']],
])('with %j, a rename leaves %j, and the next release %j', async (more, afterRename, afterRelease) => {
  const scripts = () =>
    Object.keys(site())
      .filter((name) => name.endsWith('.js'))
      .sort();
  const old = await aFolder(release(1), more);
  await old.update(aRelease(release(2), more));
  await beginDeployment();
  const renamed = await aFolder(release(3), more, 'Renamed');

  await old.delete();
  expect(scripts()).toEqual(afterRename);
  await beginDeployment();
  await renamed.update(aRelease(release(4), more));
  expect(scripts()).toEqual(afterRelease);
  await renamed.delete();
  expect(site()).toEqual({});
});
