import { locateDirectory, parseDirectory } from '../../../src/s3/zip-directory';
import { aZip } from '../../support/fakes/zip';

/** Archives of one file, `assets/grüße.js`, as these tools wrote them. */
const WRITTEN_BY = {
  'zip -r':
    'UEsDBAoAAAAAAGkGml0AAAAAAAAAAAAAAAAHABwAYXNzZXRzL1VUCQADhg8va4YPL2t1eAsAAQQAAAAABAAAAABQSwMECgAAAAAA' +
    'aQaaXQeh6t0CAAAAAgAAABEAHABhc3NldHMvZ3LDvMOfZS5qc1VUCQADhg8va4YPL2t1eAsAAQQAAAAABAAAAABhClBLAQIeAwoA' +
    'AAAAAGkGml0AAAAAAAAAAAAAAAAHABgAAAAAAAAAEADtQQAAAABhc3NldHMvVVQFAAOGDy9rdXgLAAEEAAAAAAQAAAAAUEsBAh4D' +
    'CgAAAAAAaQaaXQeh6t0CAAAAAgAAABEAGAAAAAAAAQAAAKSBQQAAAGFzc2V0cy9ncsO8w59lLmpzVVQFAAOGDy9rdXgLAAEEAAAA' +
    'AAQAAAAAUEsFBgAAAAACAAIApAAAAI4AAAAAAA==',
  'zip -r -fz':
    'UEsDBC0AAAAAAGkGml0AAAAA//////////8HADAAYXNzZXRzL1VUCQADhg8va4YPL2t1eAsAAQQAAAAABAAAAAABABAAAAAAAAAA' +
    'AAAAAAAAAAAAAFBLAwQtAAAAAABpBppdB6Hq3f//////////EQAwAGFzc2V0cy9ncsO8w59lLmpzVVQJAAOGDy9rhg8va3V4CwAB' +
    'BAAAAAAEAAAAAAEAEAACAAAAAAAAAAIAAAAAAAAAYQpQSwECHgMKAAAAAABpBppdAAAAAAAAAAD/////BwAkAAAAAAAAABAA7UEA' +
    'AAAAYXNzZXRzL1VUBQADhg8va3V4CwABBAAAAAAEAAAAAAEACAAAAAAAAAAAAFBLAQIeAy0AAAAAAGkGml0HoerdAgAAAP////8R' +
    'ACQAAAAAAAEAAACkgVUAAABhc3NldHMvZ3LDvMOfZS5qc1VUBQADhg8va3V4CwABBAAAAAAEAAAAAAEACAACAAAAAAAAAFBLBgYs' +
    'AAAAAAAAAB4DLQAAAAAAAAAAAAIAAAAAAAAAAgAAAAAAAAC8AAAAAAAAALYAAAAAAAAAUEsGBwAAAAByAQAAAAAAAAEAAABQSwUG' +
    'AAAAAAIAAgC8AAAA/////wAA',
  'jar cMf':
    'UEsDBAoAAAgAAGkGml0AAAAAAAAAAAAAAAAHAAQAYXNzZXRzL/7KAABQSwMEFAAICAgAaQaaXQAAAAAAAAAAAAAAABEAAABhc3Nl' +
    'dHMvZ3LDvMOfZS5qc0vkAgBQSwcIB6Hq3QQAAAACAAAAUEsBAgoACgAACAAAaQaaXQAAAAAAAAAAAAAAAAcABAAAAAAAAAAAAAAA' +
    'AAAAAGFzc2V0cy/+ygAAUEsBAhQAFAAICAgAaQaaXQeh6t0EAAAAAgAAABEAAAAAAAAAAAAAAAAAKQAAAGFzc2V0cy9ncsO8w59l' +
    'LmpzUEsFBgAAAAACAAIAeAAAAGwAAAAAAA==',
  'python -m zipfile':
    'UEsDBBQAAAAAAGkGml0AAAAAAAAAAAAAAAAHAAAAYXNzZXRzL1BLAwQUAAAICABpBppdB6Hq3QQAAAACAAAAEQAAAGFzc2V0cy9n' +
    'csO8w59lLmpzS+QCAFBLAQIUAxQAAAAAAGkGml0AAAAAAAAAAAAAAAAHAAAAAAAAAAAAEADtQQAAAABhc3NldHMvUEsBAhQDFAAA' +
    'CAgAaQaaXQeh6t0EAAAAAgAAABEAAAAAAAAAAAAAAKSBJQAAAGFzc2V0cy9ncsO8w59lLmpzUEsFBgAAAAACAAIAdAAAAFgAAAAA' +
    'AA==',
};

/** From `zip -y`. */
const LINK =
  'UEsDBAoAAAAAAGoGml2DFtyMAQAAAAEAAAABABwAYVVUCQADhw8va4cPL2t1eAsAAQQAAAAABAAAAAB4UEsBAh4DCgAAAAAAagaa' +
  'XYMW3IwBAAAAAQAAAAEAGAAAAAAAAAAAAP+hAAAAAGFVVAUAA4cPL2t1eAsAAQQAAAAABAAAAABQSwUGAAAAAAEAAQBHAAAAPAAA' +
  'AAAA';

function parse(zip: Buffer) {
  const { start = 0, end = 0 } = locateDirectory(zip, 0) ?? {};
  return parseDirectory(zip.subarray(start, end), start);
}

/** Changes bytes in the directory entry of an archive with one file. */
function patched(name: string, offset: number, bytes: readonly number[]): Buffer {
  const zip = aZip({ [name]: '' });
  zip.set(bytes, (locateDirectory(zip, 0)?.start ?? 0) + offset);
  return zip;
}

test.each(Object.entries(WRITTEN_BY))('reads an archive of %s', (_, base64) => {
  expect(parse(Buffer.from(base64, 'base64'))).toMatchObject([
    { name: 'assets/grüße.js', size: 2, problem: undefined },
  ]);
});

test('names lose backslashes and leading "./", and directories and resource forks are not files', () => {
  const names = ['assets\\a.js', './b.js', '/c.js', './', 'assets\\', '__MACOSX/._b.js'];

  const entries = parse(aZip(Object.fromEntries(names.map((name) => [name, '']))));

  expect(entries.map(({ name }) => name)).toEqual(['assets/a.js', 'b.js', 'c.js']);
});

test('a backslash in an archive from Unix is part of the name', () => {
  expect(parse(patched('a\\b', 5, [3]))).toMatchObject([{ name: 'a\\b' }]);
});

test.each([
  ['is encrypted', patched('a', 8, [1])],
  ['is compressed with method 12 instead of Deflate', patched('a', 10, [12])],
  ['has a name that is not UTF-8', patched('a', 46, [0x81])],
  ['is a symbolic link', Buffer.from(LINK, 'base64')],
])('a file that %s has that problem', (problem, zip) => {
  expect(parse(zip)).toMatchObject([{ problem }]);
});

test('an archive that lost its beginning is no archive', () => {
  expect(locateDirectory(aZip({ a: 'a' }).subarray(10), 0)).toBeUndefined();
});
