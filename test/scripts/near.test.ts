/** Which suites `npm run test:near` selects. */
import { findScript, findSuites } from '../../scripts/check/near';

test.each([
  ['lambda/runtime/update/plan.ts', 'test/lambda/runtime/update/'],
  ['src/s3/private/no/such/folder.ts', 'test/src/s3/'],
  ['examples/etcd-key/handler.ts', 'test/examples/'],
  ['python/custom_resource_kit/_update.py', 'test/runtimes/python/module/'],
  ['README.md', 'test/docs/'],
  ['.ci/run', 'test/scripts/'],
  ['test/scripts/near.test.ts', 'test/scripts/near.test.ts'],
  ['test/src/s3/deleted.test.ts', 'test/src/s3/'],
])('%s is mirrored by %s', (file, suite) => {
  expect(findSuites([file, file])).toEqual([suite]);
});

test('a file without a suite selects none, and not all', () => {
  expect(findSuites(['package.json', 'bench/index.ts', 'test/README.md', ''])).toEqual([]);
});

test('a suite that needs more than Node.js has its script', () => {
  const suites = ['test/emulators/ministack/support/', 'test/runtimes/python/secrets.test.ts', 'test/src/s3/'];

  expect(suites.map(findScript)).toEqual(['test/emulators/ministack/run.sh', 'test/runtimes/python/run.sh', undefined]);
});
