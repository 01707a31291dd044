/** Deploys common constructs with this package's CLI. Functions run locally, and the emulator has everything else. */
import { join } from 'node:path';
import { ALL_MISSING, playLifecycle, predict } from '../ordinary-stack/lifecycle';

test('common constructs are created, updated with their contents and deleted, and none is a stand-in', async () => {
  const endpoint = process.env.AWS_ENDPOINT_URL ?? '';

  const { created, updated, destroyed } = await playLifecycle(
    endpoint,
    join(__dirname, '.venv/bin/python'),
    '--strict',
  );

  expect(created).toEqual({ seen: predict(1), existing: { ...predict(1), Function: 'missing' }, named: [] });
  expect(updated).toEqual({ seen: predict(2), existing: { ...predict(2), Function: 'missing' }, named: [] });
  expect(destroyed).toMatchObject({ existing: ALL_MISSING, named: [] });
});
