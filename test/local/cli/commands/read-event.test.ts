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
  ['a missing comma', '{\n"a": "s3cret"\n"b": 2\n}', /\(Expected ',' or '}' .* at position 16\b/],
  ['an unquoted value', '{"b": s3cret}', "(Unexpected token 's'). Provide a single JSON value."],
  ['an unquoted value in a long event', `{"a": "${'s3cret'.repeat(9)}", "b": s3cret,\n"c": 3}`, "token 's')."],
  ['an empty file', '', 'event.json" is not valid JSON (Unexpected end of JSON input).'],
])("the error for %s has the parser's message, without its excerpt", async (_, json, message) => {
  await expect(read(json)).rejects.toThrow(message);
  await expect(read(json)).rejects.not.toThrow('cret');
});
