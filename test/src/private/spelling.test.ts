/** Messages spell props and methods as the app's language does. */
import { Duration, RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import {
  BucketEmptier,
  BucketFolder,
  BucketObject,
  BucketObjectProps,
  ObjectSource,
  ProviderHandler,
  ResourceProvider,
  TypedCustomResource,
  TypedCustomResourceProps,
} from '../../../src';
import { aFolder, aHandler, aProvider, aStack, captureMessage, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);
afterEach(() => delete process.env.JSII_AGENT);

type Mistake = (stack: Stack) => unknown;

const HOUR = Duration.hours(1);

const aBucket = (stack: Stack) => s3.Bucket.fromBucketName(stack, 'Bucket', 'site');
const anObject = (stack: Stack, props: Partial<BucketObjectProps>) =>
  new BucketObject(stack, 'Object', { bucket: aBucket(stack), key: 'a', source: ObjectSource.string(''), ...props });
const aResource = (stack: Stack, props: Partial<TypedCustomResourceProps>) =>
  new TypedCustomResource(stack, 'myUser', { provider: aProvider(stack), resourceType: 'Custom::User', ...props });

function loadEntry(stack: Stack, code: string): void {
  const handler = ProviderHandler.fromEntry(`${aFolder({ 'index.js': code })}/index.js`, { exportName: 'onEvent' });
  aResource(stack, { provider: new ResourceProvider(stack, 'Loaded', { handler }) });
}

function captureInPython(mistake: Mistake): string {
  process.env.JSII_AGENT = 'Python/3.13.1';
  return captureMessage(() => mistake(aStack()));
}

test.each<[string, string, Mistake]>([
  ['set totalTimeout', 'set total_timeout', (stack) => aProvider(stack, { timeout: HOUR })],
  [
    "totalTimeout, which also sets the resources' ServiceTimeout",
    "total_timeout, which also sets the resources' ServiceTimeout",
    (stack) => aProvider(stack, { serviceTimeout: HOUR, totalTimeout: HOUR }),
  ],
  [
    'functionOptions must not contain retryAttempts',
    'function_options must not contain retry_attempts',
    (stack) => aProvider(stack, { functionOptions: { retryAttempts: 1 } }),
  ],
  [
    'a different memorySize',
    'a different memory_size',
    (stack) => {
      const handler = aHandler();
      for (const memorySize of [256, 512]) ResourceProvider.getOrCreate(stack, 'Shared', { handler, memorySize });
    },
  ],
  [
    '"onEvent" as a function, but its type is undefined. Create it with defineHandler, or set exportName',
    '"onEvent" as a function, but its type is undefined. Create it with defineHandler, or set export_name',
    (stack) => loadEntry(stack, 'exports.handler = () => {};'),
  ],
  ['removalPolicy', 'removal_policy', (stack) => aResource(stack, { removalPolicy: RemovalPolicy.SNAPSHOT })],
  ['.toSeconds()', '.to_seconds()', (stack) => aResource(stack, { properties: { wait: HOUR } })],
  ['.toISOString()', '.isoformat()', (stack) => aResource(stack, { properties: { start: new Date(0) } })],
  ['it is undefined', 'it is None', (stack) => aResource(stack, { properties: { names: [undefined] } })],
  ['contentType', 'content_type', (stack) => anObject(stack, { contentType: '' })],
  [
    'headers[0].cacheControl',
    'headers[0].cache_control',
    (stack) =>
      new BucketFolder(stack, 'Folder', {
        bucket: aBucket(stack),
        path: aFolder({ 'index.html': '' }),
        headers: [{ files: '**', cacheControl: 'é' }],
      }),
  ],
  [
    'importedBucketName',
    'imported_bucket_name',
    (stack) => new BucketEmptier(stack, 'Emptier', { bucket: aBucket(stack) }),
  ],
])('what is "%s" in TypeScript is "%s" in Python', (inTypeScript, inPython, mistake) => {
  expect(captureMessage(() => mistake(aStack()))).toContain(inTypeScript);
  expect(captureInPython(mistake)).toContain(inPython);
});

test.each<[string, Mistake]>([
  ['set TotalTimeout', (stack) => aProvider(stack, { timeout: HOUR })],
  ['Stack/myUser: properties.maxAge', (stack) => aResource(stack, { properties: { maxAge: HOUR } })],
  ['Pass .ToSeconds(nil).', (stack) => aResource(stack, { properties: { wait: HOUR } })],
  ['Pass .Format(time.RFC3339).', (stack) => aResource(stack, { properties: { start: new Date(0) } })],
  ['it is nil', (stack) => aResource(stack, { properties: { names: [undefined] } })],
])('a Go app gets "%s"', (expected, mistake) => {
  process.env.JSII_AGENT = 'go1.26.0/linux/amd64';

  expect(captureMessage(() => mistake(aStack()))).toContain(expected);
});

test.each<[string, Mistake]>([
  ['Stack/myUser: properties.maxAge', (stack) => aResource(stack, { properties: { maxAge: HOUR } })],
  ['it is "myType"', (stack) => aResource(stack, { resourceType: 'myType' })],
  ['metadata.ownerName', (stack) => anObject(stack, { metadata: { ownerName: 'é' } })],
])("the app's own names stay in Python: %s", (expected, mistake) => {
  expect(captureInPython(mistake)).toContain(expected);
});
