import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zipFolder } from '../../../../local/cloudformation/assembly/zip-folder';

afterEach(() => void jest.useRealTimers());

test('the same files give the same archive at any time', () => {
  const folder = mkdtempSync(join(tmpdir(), 'zip-folder-'));
  const zipAt = (now: Date): Buffer => {
    jest.useFakeTimers({ now });
    writeFileSync(join(folder, 'index.js'), 'hello');
    return zipFolder(folder);
  };

  expect(zipAt(new Date(2020, 0))).toEqual(zipAt(new Date(2030, 5)));
});
