/** After a timeout, the stack may keep its bucket, so the emptier must stop with its request. */
import { deleteVersions, listVersionPages } from '../../../../lambda/s3/emptier/versions';
import { createClient } from '../../../../lambda/s3/shared/client';
import { realDeps } from '../../../../lambda/s3/shared/deps';
import { s3, useServers } from '../folder/function';

useServers();

test('versions that were listed in time are not deleted once time is up', async () => {
  s3.bucket.fill(3);
  const timeIsUp = new AbortController();
  const place = { s3: createClient(undefined, 1), bucket: 'photos' };
  const context = { ...realDeps, ...place, log: console, signal: timeIsUp.signal, deadline: new Date() };
  const { value: versions } = await listVersionPages(context).next();

  const deletion = deleteVersions(context, versions);
  timeIsUp.abort();

  await expect(deletion).rejects.toMatchObject({ cause: { name: 'AbortError' } });
  expect([versions.length, s3.bucket.size]).toEqual([3, 3]);
});
