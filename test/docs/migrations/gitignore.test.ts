import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { aFolder, removeTemporaryFolders, ROOT } from '../../src/support';

afterAll(removeTemporaryFolders);

/** The first lines of the `.gitignore` that `cdk init` writes for TypeScript. */
const TEMPLATE = '*.js\n!jest.config.js\n*.d.ts\nnode_modules\n';

test("Git tracks JavaScript migrations in a project of cdk init only with the manual's line", () => {
  const line = /Add the line `(.*?)`/.exec(
    readFileSync(join(ROOT, 'docs/ready-made/database-migrations.md'), 'utf8'),
  )?.[1];
  const listTracked = (gitignore: string): string => {
    const cwd = aFolder({ '.gitignore': gitignore, 'lib/migrations/1.js': '', 'lib/stack.js': '' });
    execFileSync('git', ['init', '--quiet'], { cwd });
    return execFileSync('git', ['ls-files', '--others', '--exclude-standard', 'lib'], { cwd, encoding: 'utf8' });
  };

  expect([listTracked(TEMPLATE), listTracked(`${TEMPLATE}${line}\n`)]).toEqual(['', 'lib/migrations/1.js\n']);
});
