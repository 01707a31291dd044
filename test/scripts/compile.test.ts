/** scripts/build/compile.ts, which every installation from a clone runs. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

test('a clone whose path jsii cannot handle gets one error, with the fix', () => {
  const clone = realpathSync(mkdtempSync(join(tmpdir(), 'Zoë-')));
  const script = join(clone, 'scripts', 'build', 'compile.ts');
  for (const name of ['compile.ts', 'defer-imports.ts']) {
    cpSync(join(__dirname, '..', '..', 'scripts', 'build', name), join(clone, 'scripts', 'build', name));
  }

  const { status, stderr } = spawnSync(process.execPath, ['--import', 'tsx', script], { encoding: 'utf8' });

  expect(stderr).toContain(
    `jsii cannot compile in "${clone}". Move the clone to a path that has only ASCII characters.`,
  );
  expect(status).toBe(1);
});
