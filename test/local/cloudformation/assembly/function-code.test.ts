import { accessSync, constants, existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import AdmZip from 'adm-zip';
import { FunctionCode } from '../../../../local/cloudformation/assembly/function-code';
import { aZip } from '../../../support/fakes/zip';
import { writeAssembly } from '../../support/mini-assembly';

/** An archive with one file, `index.js`, which contains "hello". */
const ZIP =
  'UEsDBBQAAAAAAAAAIQAgMDo2BgAAAAYAAAAIAAAAaW5kZXguanNoZWxsbwpQSwECFAMUAAAAAAAAACEAIDA6NgYAAAAGAAAACAAAAAAAAAAAAAAAgAEAAAAAaW5kZXguanNQSwUGAAAAAAEAAQA2AAAALAAAAAAA';

test('resolves an object key to the folder of its asset', () => {
  const code = mkdtempSync(join(tmpdir(), 'code-'));
  const directory = writeAssembly({ stacks: {}, assets: { abc: code, def: join(code, 'other') } });

  expect(new FunctionCode().folder({ S3Bucket: 'assets', S3Key: 'abc.zip' }, directory, 'nodejs22.x')).toBe(code);
});

test('inline code becomes a file named index, which close removes', () => {
  const functionCode = new FunctionCode();

  const node = functionCode.folder({ ZipFile: 'exports.handler = 1' }, '', 'nodejs22.x');
  const python = functionCode.folder({ ZipFile: 'def handler(): pass' }, '', 'python3.13');

  expect(readFileSync(join(node, 'index.js'), 'utf8')).toBe('exports.handler = 1');
  expect(readFileSync(join(python, 'index.py'), 'utf8')).toBe('def handler(): pass');
  functionCode.close();
  expect([node, python].map(existsSync)).toEqual([false, false]);
});

test('a zip asset is unpacked into a folder, which close removes', () => {
  const out = mkdtempSync(join(tmpdir(), 'out-'));
  writeFileSync(join(out, 'code.zip'), Buffer.from(ZIP, 'base64'));
  const functionCode = new FunctionCode();

  const folder = functionCode.folder(
    { S3Key: 'abc.zip' },
    writeAssembly({ stacks: {}, assets: { abc: join(out, 'code.zip') } }, out),
    'nodejs22.x',
  );

  expect(readFileSync(join(folder, 'index.js'), 'utf8')).toBe('hello\n');
  functionCode.close();
  expect(existsSync(folder)).toBe(false);
});

test('unpacks compressed files with Unicode names, and rejects an entry outside the archive', () => {
  const out = mkdtempSync(join(tmpdir(), 'out-'));
  const unpacked = (files: Readonly<Record<string, string>>): string => {
    writeFileSync(join(out, 'code.zip'), aZip(files));
    return new FunctionCode().folder(
      { S3Key: 'abc.zip' },
      writeAssembly({ stacks: {}, assets: { abc: join(out, 'code.zip') } }, out),
      'nodejs22.x',
    );
  };

  expect(
    readFileSync(join(unpacked({ 'lib/grüße/日本.js': 'hello '.repeat(1000) }), 'lib/grüße/日本.js'), 'utf8'),
  ).toBe('hello '.repeat(1000));
  expect(() => unpacked({ '../../outside.js': '' })).toThrow('"../../outside.js" points outside the archive');
});

test('an unpacked bootstrap file stays executable', () => {
  const out = mkdtempSync(join(tmpdir(), 'out-'));
  const archive = new AdmZip();
  archive.addFile('bootstrap', '#!/bin/sh', '', 0o755);
  archive.writeZip(join(out, 'code.zip'));
  const directory = writeAssembly({ stacks: {}, assets: { abc: join(out, 'code.zip') } }, out);

  const folder = new FunctionCode().folder({ S3Key: 'abc.zip' }, directory, 'provided.al2023');

  expect(() => accessSync(join(folder, 'bootstrap'), constants.X_OK)).not.toThrow();
});

test('rejects an asset that is neither a folder nor a zip file, and an unknown object key', () => {
  const folder = mkdtempSync(join(tmpdir(), 'zip-'));
  mkdirSync(join(folder, 'out'));
  writeFileSync(join(folder, 'out', 'code.zip'), '');
  const directory = writeAssembly(
    { stacks: {}, assets: { abc: join(folder, 'out', 'code.zip') } },
    join(folder, 'out'),
  );

  expect(() => new FunctionCode().folder({ S3Key: 'abc.zip' }, directory, 'nodejs22.x')).toThrow(
    /^Code: Cannot unpack the asset "code.zip" \(.+\)\. Give the CDK a valid zip file or a folder\.$/,
  );
  expect(() => new FunctionCode().folder({ S3Key: 'xyz.zip' }, directory, 'nodejs22.x')).toThrow(
    new Error(
      `Code: No asset manifest in "${directory}" has a file asset with the object key "xyz.zip". ` +
        'Use an asset or inline code to run the function locally.',
    ),
  );
});

test('if the folder beside the state file has lost the code, too, the error names that folder', () => {
  const directory = writeAssembly({ stacks: {} });
  const code = Object.assign(new FunctionCode(), { kept: 'local.json.code' });

  expect(() => code.folder({ S3Key: 'xyz.zip' }, directory, 'nodejs22.x')).toThrow(
    'Its copy in "local.json.code" is missing too. Restore the copy, or synthesize the deployed code again.',
  );
});
