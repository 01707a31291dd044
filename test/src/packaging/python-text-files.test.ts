import * as fs from 'fs';
import * as path from 'path';
import { removeTokens } from '../../../src/packaging/python/credentials';
import { readText, removeComments } from '../../../src/packaging/python/text-files';
import { removeTemporaryFolders, temporaryFolder } from '../support';

afterAll(removeTemporaryFolders);

const ENCODINGS: [string, (text: string) => Buffer][] = [
  ['UTF-8 with a byte order mark', (text) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16, as PowerShell writes it for >', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['Latin-1', (text) => Buffer.from(text, 'latin1')],
];

describe.each(ENCODINGS)('a requirements.txt in %s', (_, encode) => {
  test('lists the same packages', () => {
    const file = path.join(temporaryFolder(), 'requirements.txt');
    fs.writeFileSync(file, encode('idna==3.7 # café\r\nsix==1.16.0\r\n'));

    expect(removeComments(readText(file))).toBe('idna==3.7\nsix==1.16.0\n');
  });

  test('loses its token, and keeps all other bytes', () => {
    const format = (credentials: string): Buffer => encode(`-i https://${credentials}a.example # café\r\n`);

    expect(removeTokens('requirements.txt', format('user:token@'))).toEqual(format(''));
  });
});
