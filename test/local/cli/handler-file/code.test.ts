import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';

const ROOT = join(__dirname, '..', '..', '..', '..');
const { writeCode } = createRequire(__filename)(join(ROOT, 'local/cli/handler-file/app/code.cjs'));

test('a Python file gets the module for handlers from assets/, because python/ is not packed', () => {
  const { folder } = writeCode({ file: 'note.py', name: 'handler' }, mkdtempSync(join(tmpdir(), 'code-')));

  const { provided }: { provided: string[] } = JSON.parse(readFileSync(join(folder, 'settings.json'), 'utf8'));

  const withModule = provided.filter((each) => existsSync(join(each, 'custom_resource_kit')));
  expect(withModule.map((each) => relative(ROOT, each))).toEqual([join('assets', 'python')]);
});
