/** Deploys common constructs to moto with this package's CLI. */
import { startMoto } from '../../support/moto';
import { ALL_MISSING, playLifecycle, predict } from '../ordinary-stack/lifecycle';

const SKIPPED_TYPES = ['SecretByArn', 'SecretByName', 'UserPool'];
const SKIPPED_UPDATES = ['Key', 'LogGroup', 'Table', 'TableV2'];
const REPLACED = ['Topic'];

/** The properties that moto ignores, although no response shows it. docs/internals/local-deployments.md names them. */
const UNNOTICED = { Bucket: 'Off, 1 object', EventBus: 'exists' };

const select = (kinds: readonly string[], from: Readonly<Record<string, unknown>>) =>
  Object.fromEntries(kinds.map((kind) => [kind, from[kind]]));

test('each common construct works or is named, except for two properties that moto ignores', async () => {
  const moto = await startMoto();

  const { created, updated, destroyed } = await playLifecycle(moto.endpoint, process.env.TEST_PYTHON ?? '').finally(
    () => moto.stop(),
  );

  const gaps = { ...select(SKIPPED_TYPES, ALL_MISSING), ...UNNOTICED };
  const stale = select(SKIPPED_UPDATES, predict(1));
  const first = { ...predict(1), ...gaps };
  const second = { ...predict(2), ...gaps, ...stale };
  expect(created).toEqual({ seen: first, existing: { ...first, Function: 'missing' }, named: SKIPPED_TYPES });
  // moto's `Ref` of a bus shows a Python object's address, which the new bus sometimes gets again.
  expect({ ...updated, named: updated.named.filter((kind) => kind !== 'EventBus') }).toEqual({
    seen: second,
    existing: { ...second, Function: 'missing' },
    named: [...SKIPPED_TYPES, ...SKIPPED_UPDATES, ...REPLACED].sort(),
  });
  expect(destroyed).toMatchObject({ existing: { ...ALL_MISSING, ...stale }, named: SKIPPED_UPDATES });
});
