/** Which suites `npm run test:near` selects. */
import { findOwnSuite, findSuites } from '../../scripts/check/near';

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
  expect(findSuites(['package.json', 'bench/index.ts', 'test/tsconfig.json', ''])).toEqual([]);
});

test.each([
  ['test/emulators/ministack/support/', 'test/emulators/ministack/'],
  ['test/runtimes/aws-lambda-ric/masked-log.test.ts', 'test/runtimes/aws-lambda-ric/'],
  ['test/runtimes/node-versions/', 'test/runtimes/node-versions/'],
  ['test/src/s3/', undefined],
])('the suite with a command of its own for %s is %s', (suite, folder) => {
  expect(findOwnSuite(suite)).toBe(folder);
});
