/** Synthesis warns of a lifecycle rule that would delete the live files of a folder. */
import { Aws, Duration, Stack } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { BucketFolder } from '../../../src';
import { listWarnings } from '../deploy-task/support';
import { aFolder, anApp, aStack, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

const expiration = Duration.days(30);
const WARNING = expect.stringMatching(/Bucket expires live files, such as "\S*web\/static\/app.js"/);

const addFolder = (stack: Stack, bucket: s3.IBucket, prefix = 'web/'): BucketFolder =>
  new BucketFolder(stack, 'Pages', {
    bucket,
    prefix,
    path: aFolder({ 'static/app.js': '', 'app.map': '' }),
    exclude: ['*.map'],
  });

test.each<[string, boolean, s3.LifecycleRule]>([
  ['the whole bucket', true, { expiration }],
  ['a date', true, { expirationDate: new Date('2040-01-01') }],
  ['a part of the prefix', true, { expiration, prefix: 'we' }],
  ['a subfolder', true, { expiration, prefix: 'web/static/' }],
  ['a subfolder without files', false, { expiration, prefix: 'web/uploads/' }],
  ['an excluded file', false, { expiration, prefix: 'web/app' }],
  ['later use', false, { expiration, enabled: false }],
  ['a tag', false, { expiration, tagFilters: { temporary: 'true' } }],
  ['large objects', false, { expiration, objectSizeGreaterThan: 1000 }],
  ['small objects', false, { expiration, objectSizeLessThan: 1000 }],
  ['noncurrent versions', false, { noncurrentVersionExpiration: expiration, expiredObjectDeleteMarker: true }],
])('a rule for %s causes a warning: %s', (_what, warns, rule) => {
  const stack = aStack();
  const bucket = new s3.Bucket(stack, 'Bucket');
  const folder = addFolder(stack, bucket);
  bucket.addLifecycleRule(rule);

  expect(listWarnings(folder)).toEqual(warns ? [WARNING] : []);
});

test.each([
  [undefined, [WARNING]],
  [`${Aws.REGION}/`, [WARNING]],
  ['logs/', []],
])('prefixes with tokens are compared across stacks (%#)', (prefix, expected) => {
  const app = anApp();
  const bucket = new s3.Bucket(new Stack(app, 'Data'), 'Bucket', { lifecycleRules: [{ expiration, prefix }] });

  expect(listWarnings(addFolder(new Stack(app, 'Site'), bucket, `${Aws.REGION}/web/`))).toEqual(expected);
});

test('the rules of a CfnBucket count, too', () => {
  const stack = aStack();
  const rules = [{ status: 'Enabled', expirationInDays: 30, tagFilters: [] }];
  const bucket = s3.Bucket.fromCfnBucket(new s3.CfnBucket(stack, 'Bucket', { lifecycleConfiguration: { rules } }));

  expect(listWarnings(addFolder(stack, bucket))).toEqual([WARNING]);
});
