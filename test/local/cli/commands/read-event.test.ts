import { writeFileSync } from 'node:fs';
import { readEvent } from '../../../../local/cli/commands/read-event';
import { writeFiles } from '../handler-file/write-files';

const SILENT = { write: () => undefined };

async function read(bytes: Buffer | string): Promise<unknown> {
  const file = writeFiles({ 'event.json': '' });
  writeFileSync(file, bytes);
  return readEvent(file, { stdout: SILENT, stderr: SILENT, readStdin: async () => '' });
}

const EVENT = '{ "city": "Köln", "fare": "3 €" }\r\n';

test.each([
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${EVENT}`)],
  ['UTF-16, as PowerShell writes it for >', Buffer.from(`\uFEFF${EVENT}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\uFEFF${EVENT}`, 'utf16le').swap16()],
])('an event in %s keeps its characters', async (_, bytes) => {
  expect(await read(bytes)).toEqual({ city: 'Köln', fare: '3 €' });
});

test('an event in Windows-1252 is rejected, instead of losing its characters', async () => {
  await expect(read(Buffer.from('"Köln"', 'latin1'))).rejects.toThrow(
    'event.json": It is not valid UTF-8. Save it as UTF-8. In PowerShell, add -Encoding utf8 to Set-Content.',
  );
});

test('an event may contain the replacement character', async () => {
  expect(await read('"\uFFFD"')).toBe('\uFFFD');
});

test.each([
  ['a missing comma', '{\n"a": 1\n"b": 2,\n"c": 3\n}', 3],
  ['a comma at the end of a list', '{\n"a": [\n1,\n],\n"b": 2\n}', 4],
  ['an unquoted value', '{\r\n"a": 1,\r\n"b": s3cret,\r\n"c": 3\r\n}', 3],
  ['an unclosed string', '{\n"a": "s3cret,\n"b": 2\n}', 2],
  ['a comment', '// s3cret\n{\n"a": 1\n}', 1],
  ['a second value', '{\n"a": 1\n}\n\n{\n}\n', 5],
  ['a missing end', '{\n"a": {\n"b": 1\n}\n\n', 4],
  ['an empty file', '', 1],
])('the error for %s names its line, and quotes nothing', async (_, json, line) => {
  const message = new RegExp(`event.json" is not valid JSON, in line ${line}. Provide a single JSON value.$`);

  await expect(read(json)).rejects.toThrow(message);
});
