/** A job's version is the hash of its files, so it must not depend on which installer synthesis chooses. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PYTHON } from './support';
import { ProviderHandler, ResourceProvider } from '../../../src';
import { aFolder, aStack, removeTemporaryFolders, temporaryFolder } from '../../src/support';

const WHEEL = 'C_Api-1-py3-none-any.whl';

afterEach(() => void jest.restoreAllMocks());
afterAll(removeTemporaryFolders);

function buildWheelWithHeaders(): string {
  const files = {
    'c_api.py': '',
    'C_Api-1.data/headers/a.h': 'int a;',
    'C_Api-1.data/headers/more/b.h': 'int b;',
    'C_Api-1.data/data/share/c.txt': 'c',
    'C_Api-1.dist-info/METADATA': 'Metadata-Version: 2.1\nName: C_Api\nVersion: 1\n',
    'C_Api-1.dist-info/WHEEL': 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n',
  };
  const record = Object.entries(files)
    .map(([name, text]) => `${name},sha256=${createHash('sha256').update(text).digest('base64url')},${text.length}\n`)
    .join('');
  const contents = aFolder({ ...files, 'C_Api-1.dist-info/RECORD': `${record}C_Api-1.dist-info/RECORD,,\n` });
  const links = temporaryFolder();
  execFileSync(PYTHON, ['-m', 'zipfile', '-c', join(links, WHEEL), ...readdirSync(contents)], { cwd: contents });
  return links;
}

test('if uv is on the PATH, a package with C headers has the same hash from pip as from uv', () => {
  const links = buildWheelWithHeaders();
  const cache = temporaryFolder();
  const folder = aFolder({
    'index.py': 'from custom_resource_kit import Handler\nhandler = Handler()',
    'requirements.txt': '--no-index\nC_Api',
  });
  const hash = (hasUv: boolean, variables: Record<string, string>): string | undefined => {
    const home = temporaryFolder();
    if (hasUv) symlinkSync(join(dirname(PYTHON), 'uv'), join(home, 'uv'));
    writeFileSync(join(home, 'python3'), `#!/bin/sh\nexec "${PYTHON}" "$@"\n`, { mode: 0o755 });
    jest.replaceProperty(process, 'env', {
      ...{ PATH: home, HOME: home, XDG_CACHE_HOME: cache, PIP_CONFIG_FILE: '/dev/null' },
      ...{ UV_PYTHON: PYTHON, UV_PYTHON_DOWNLOADS: 'never', ...variables },
    });
    const handler = ProviderHandler.fromPython(join(folder, 'index.py'));
    return new ResourceProvider(aStack(), 'Provider', { handler }).handlerHash;
  };

  const withoutUv = hash(false, { PIP_FIND_LINKS: links });
  const besideUv = hash(true, { PIP_FIND_LINKS: links });

  expect(besideUv).toBe(hash(true, { UV_FIND_LINKS: links }));
  // Without uv, pip's layout stays, although the cache is the same.
  expect(withoutUv).not.toBe(besideUv);
});
