/** Which compiled modules Lambda can load. test/runtimes/python/bundling.nightly.test.ts runs real ones. */
import {
  canLoad,
  listCompiledModules,
  toLambdaPlatform,
} from '../../../../local/lambda/runtimes/python/compiled-modules';
import { aFunction } from '../fixture';

/** The start of an ELF file for x86_64, and the versions of the C library that it requires. */
const elf = (glibc: string): string => `\x7fELF${'\0'.repeat(14)}>\0\0GLIBC_2.2.5\0GLIBC_${glibc}\0`;

function loads(files: Record<string, string>, runtime = 'python3.13', architecture?: string): boolean {
  const modules = listCompiledModules(aFunction('', {}, files).codePath);
  return modules.every((builds) => canLoad(toLambdaPlatform(runtime, architecture), builds));
}

test.each([
  ['a/b.cpython-313-x86_64-linux-gnu.so', elf('2.34'), true],
  ['a/b.abi3.so', elf('2.17'), true],
  ['packages/a/b.cpython-312-x86_64-linux-gnu.so', elf('2.17'), false],
  ['a/b.cpython-313-x86_64-linux-gnu.so', elf('2.38'), false],
  ['a/b.cpython-313-x86_64-linux-musl.so', elf(''), false],
  ['a/b.cpython-313-darwin.so', 'Mach-O', false],
  ['a/b.abi3.so', 'Mach-O', false],
  ['a/b.cp313-win_amd64.pyd', 'MZ', false],
  ['.venv/a/b.cpython-313-darwin.so', 'Mach-O', true],
])('case %#: %s', (name, contents, expected) => {
  expect(loads({ [name]: contents })).toBe(expected);
});

test('the architecture and the older system of Python 3.11 count', () => {
  expect(loads({ 'a.abi3.so': elf('2.28') }, 'python3.13', 'arm64')).toBe(false);
  expect(loads({ 'a.abi3.so': elf('2.28') }, 'python3.11')).toBe(false);
});

test('one build that fits is enough', () => {
  expect(loads({ 'a.cpython-313-darwin.so': 'Mach-O', 'a.cpython-313-x86_64-linux-gnu.so': elf('2.17') })).toBe(true);
});
