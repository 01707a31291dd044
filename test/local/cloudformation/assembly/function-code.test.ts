import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FunctionCode } from '../../../../local/cloudformation/assembly/function-code';
import { aZip } from '../../../fakes/zip';
import { writeAssembly } from '../../support/mini-assembly';

/** `index.js`, which says hello. */
const ZIP =
  'UEsDBBQAAAAAAAAAIQAgMDo2BgAAAAYAAAAIAAAAaW5kZXguanNoZWxsbwpQSwECFAMUAAAAAAAAACEAIDA6NgYAAAAGAAAACAAAAAAAAAAAAAAAgAEAAAAAaW5kZXguanNQSwUGAAAAAAEAAQA2AAAALAAAAAAA';

test('code is the folder of the asset with the object key', () => {
  const code = mkdtempSync(join(tmpdir(), 'code-'));
  const directory = writeAssembly({ stacks: {}, assets: { abc: code, def: join(code, 'other') } });

  expect(new FunctionCode().folder({ S3Bucket: 'assets', S3Key: 'abc.zip' }, directory, 'nodejs22.x')).toBe(code);
});

test('a project of ES modules does not make one of a function: in Lambda no package.json lies above it', () => {
  const project = mkdtempSync(join(tmpdir(), 'project-'));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  const assembly = join(project, 'cdk.out');
  const asset = join(assembly, 'asset.abc');
  mkdirSync(asset, { recursive: true });
  writeFileSync(join(asset, 'index.js'), 'exports.handler = typeof module;');

  const folder = new FunctionCode().folder(
    { S3Key: 'abc.zip' },
    writeAssembly({ stacks: {}, assets: { abc: asset } }, assembly),
    'nodejs22.x',
  );

  expect(
    execFileSync(process.execPath, ['-p', 'require("./index.js").handler'], { cwd: folder, encoding: 'utf8' }),
  ).toBe('object\n');
});

test('inline code becomes a file named index, and is removed at the end', () => {
  const functionCode = new FunctionCode();

  const node = functionCode.folder({ ZipFile: 'exports.handler = 1' }, '', 'nodejs22.x');
  const python = functionCode.folder({ ZipFile: 'def handler(): pass' }, '', 'python3.13');

  expect(readFileSync(join(node, 'index.js'), 'utf8')).toBe('exports.handler = 1');
  expect(readFileSync(join(python, 'index.py'), 'utf8')).toBe('def handler(): pass');
  functionCode.close();
  expect([node, python].map(existsSync)).toEqual([false, false]);
});

test('a zip asset is unpacked, and what was unpacked goes at the end', () => {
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

test('names in every script and packed files come out of a zip asset; one outside of it is refused', () => {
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
  expect(() => unpacked({ '../../outside.js': '' })).toThrow('cannot be unpacked');
});

test('an asset that is neither folder nor zip file, and an unknown object, are refused', () => {
  const folder = mkdtempSync(join(tmpdir(), 'zip-'));
  mkdirSync(join(folder, 'out'));
  writeFileSync(join(folder, 'out', 'code.zip'), '');
  const directory = writeAssembly(
    { stacks: {}, assets: { abc: join(folder, 'out', 'code.zip') } },
    join(folder, 'out'),
  );

  expect(() => new FunctionCode().folder({ S3Key: 'abc.zip' }, directory, 'nodejs22.x')).toThrow(
    /^Code: asset "code.zip" cannot be unpacked; give the CDK a zip file, or the folder itself$/,
  );
  expect(() => new FunctionCode().folder({ S3Key: 'xyz.zip' }, directory, 'nodejs22.x')).toThrow(
    new Error(`Code: no asset manifest in "${directory}" has a file asset with the object key "xyz.zip"`),
  );
});

test('if the folder beside the state file has lost the code, too, the error names that folder', () => {
  const directory = writeAssembly({ stacks: {} });
  const code = Object.assign(new FunctionCode(), { kept: 'local.json.code' });

  expect(() => code.folder({ S3Key: 'xyz.zip' }, directory, 'nodejs22.x')).toThrow(
    '"xyz.zip", and "local.json.code" has lost its copy: restore it, or synthesize the deployed code',
  );
});
