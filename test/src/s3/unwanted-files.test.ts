/** A folder publishes a hidden or secret file only if the app can mean it. */
import * as s3 from 'aws-cdk-lib/aws-s3';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import { BucketFolder, type BucketFolderProps } from '../../../src';
import { selectFiles } from '../../../src/s3/private/folder-files';
import { aFolder, aStack, captureMessage, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

/** Returns the files that are published beside index.html. */
function publish(names: readonly string[], props: Partial<BucketFolderProps>): string[] {
  const stack = aStack();
  const path = aFolder(Object.fromEntries(['index.html', ...names].map((name) => [name, ''])));
  const all = { bucket: new s3.Bucket(stack, 'Bucket'), path, ...props };
  const staged = new BucketFolder(stack, 'Site', all).node.children.filter((child) => child instanceof Asset);
  return [...selectFiles(stack, all, staged).files].filter((name) => name !== 'index.html').sort();
}

describe.each<[string[], string[], string]>([
  [['.env'], [], '.env'],
  [['api/.env.production'], [], 'api/.env.production'],
  [['.git/HEAD', '.git/objects/1'], [], '.git'],
  [['.npmrc'], [], '.npmrc'],
  [['.envrc'], [], '.envrc'],
  [['.env-prod'], [], '.env-prod'],
  [['.aws/credentials'], [], '.aws'],
  [['id_rsa'], [], 'id_rsa'],
  [['keys/id_ed25519'], ['!keys'], 'keys/id_ed25519'],
  [['.vscode/sftp.json'], [], '.vscode/sftp.json'],
  [['[id]/.env'], [], '[[]id]/.env'],
  [['.env'], ['!*'], '.env'],
  [['.well-known/.env'], ['!.well-known'], '.well-known/.env'],
  [['private/.key'], ['private/**'], 'private/.key'],
  [['private/.cache/1', 'private/.cache/2'], ['private/**'], 'private/.cache'],
  [['.well-known/policy.txt'], ['*.txt', '!policy.txt', '**/*.txt'], '.well-known/policy.txt'],
])('%j with the exclude %j', (names, exclude, pattern) => {
  const toPublish = pattern.includes('/') ? `!${pattern}` : `!/${pattern}`;

  test('is rejected, with both ways on', () => {
    const message = captureMessage(() => publish(names, { exclude }));

    expect(message).toMatch(`Stack/Site: The file "${names[0]}" would be published.`);
    expect(message).toContain(`Add "${pattern}" to exclude, or "${toPublish}" to publish it.`);
  });

  test('is left out with the first, and published with the second', () => {
    expect(publish(names, { exclude: [...exclude, pattern] })).toEqual([]);
    expect(publish(names, { exclude: [...exclude, toPublish] })).toEqual(names);
  });
});

test('the advice for one file of .well-known keeps the others', () => {
  const names = ['.well-known/a.map', '.well-known/security.txt'];

  expect(captureMessage(() => publish(names, { exclude: ['**/*.map'] }))).toContain('Add ".well-known/a.map" to');
  expect(publish(names, { exclude: ['**/*.map', '.well-known/a.map'] })).toEqual(['.well-known/security.txt']);
});

test('the advice to publish a file at the root does not publish its namesakes', () => {
  const names = ['.env', 'api/.env'];

  expect(() => publish(names, { exclude: ['!/.env'] })).toThrow('The file "api/.env" would be published');
  expect(publish(names, { exclude: ['!/.env', 'api/.env'] })).toEqual(['.env']);
});

test('other files are published', () => {
  const names = [
    '.env.dist',
    '.env.example',
    '.gitignore',
    '.nojekyll',
    '.well-known/security.txt',
    'id_rsa.pub',
    'web.env',
  ];

  expect(publish(names, { exclude: ['*.map', 'private/**', 'h*'] })).toEqual(names);
});

test("an asset's .env is rejected, too", () => {
  const stack = aStack();
  const assets = [new Asset(stack, 'Build', { path: aFolder({ '.env': '' }) })];

  expect(() => new BucketFolder(stack, 'Site', { bucket: new s3.Bucket(stack, 'Bucket'), assets })).toThrow('".env"');
});

test.each([
  ['private/', 'private'],
  ['docs/private/', 'docs/private'],
  ['./docs', '/docs'],
  ['./docs/private/**', '/docs/private/**'],
])('the exclude %s, which matches nothing, is rejected until it is %s', (given, fix) => {
  const names = ['docs/private/plan.pdf'];

  expect(() => publish(names, { exclude: [given] })).toThrow(`so "${names[0]}" would be published. Write "${fix}".`);
  expect(publish(names, { exclude: [fix] })).toEqual([]);
});

describe('a pattern in headers', () => {
  const toProps = (files: string) => ({ headers: [{ files, cacheControl: 'no-cache' }] });

  test.each(['*.{html,json}', 'index.htm?', '[a-z]*.html', '!*.js'])(
    '%s is rejected, because it matches nothing',
    (files) => {
      expect(() => publish(['a.json'], toProps(files))).toThrow(
        `"${files}" in headers matches no file, because only *`,
      );
    },
  );

  test('may name a file with brackets', () => {
    expect(publish(['[id].html'], toProps('[id].html'))).toEqual(['[id].html']);
  });
});
