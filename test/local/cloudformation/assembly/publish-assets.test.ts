import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { findStack } from '../../../../local/cloudformation/assembly/cloud-assembly';
import { publishAssets } from '../../../../local/cloudformation/assembly/publish-assets';
import { locateDirectory, parseDirectory } from '../../../../src/s3/zip-directory';
import { aFolder, removeTemporaryFolders } from '../../../src/support';
import { FakeS3 } from '../../../support/fakes/s3';
import { writeAssembly } from '../../support/mini-assembly';

let s3: FakeS3;
beforeEach(async () => {
  s3 = await FakeS3.start();
});
afterEach(async () => s3.close());
afterAll(removeTemporaryFolders);

const reader = (key: string) => ({ Type: 'Custom::Reader', Properties: { asset: `assets/${key}` } });

async function publish(): Promise<void> {
  const site = aFolder({ 'index.html': 'page', 'grüße/a.js': '' });
  symlinkSync(join(site, 'grüße'), join(site, 'link'));
  const Resources = {
    Site: reader('site.zip'),
    Function: { Type: 'AWS::Lambda::Function', Properties: { Code: { S3Key: 'code.zip' } } },
    Nested: { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: 'https://s3/nested.json' } },
  };
  const assembly = writeAssembly(
    {
      stacks: { Demo: { template: { Resources } } },
      assets: { site, code: site, inner: site, unused: site },
      nested: { nested: { Resources: { Inner: reader('inner.zip') } } },
    },
    aFolder({}),
  );
  const environment = { region: 'us-east-1', accountId: '123456789012', signal: new AbortController().signal };
  await publishAssets(findStack(assembly, 'Demo'), { emulator: s3.endpoint, ...environment });
}

const uploads = () => s3.requests.filter((request) => request.startsWith('PUT assets/'));

test('uploads what the resources of a stack and its nested stacks refer to, once', async () => {
  await publish();
  await publish();

  expect(uploads()).toEqual(['PUT assets/site.zip', 'PUT assets/inner.zip']);
});

test('a folder becomes an archive of its files, with links followed', async () => {
  await publish();

  const zip = s3.objects.get('assets/site.zip')?.bytes ?? Buffer.alloc(0);
  const { start = 0, end = 0 } = locateDirectory(zip, 0) ?? {};
  expect(parseDirectory(zip.subarray(start, end), start).map(({ name, size }) => [name, size])).toEqual([
    ['grüße/a.js', 0],
    ['index.html', 4],
    ['link/a.js', 0],
  ]);
});

test('a rejected upload is a warning', async () => {
  const warn = jest.spyOn(process, 'emitWarning').mockImplementation();
  s3.reject = () => ({ status: 403, code: 'SignatureDoesNotMatch' });

  await publish();

  expect(warn).toHaveBeenCalledWith(
    'The emulator rejected the asset site.zip with status 403. Upload it ' +
      'yourself, or use an emulator that has S3 and accepts any credentials.',
  );
  warn.mockRestore();
});
