/** Loads the compiled package in a separate Node.js process. */
import { execFileSync } from 'node:child_process';
import * as path from 'node:path';
import * as source from '../../src';

const ROOT = path.join(__dirname, '..', '..');

test('ES modules import every class by its name', () => {
  const classes = Object.entries(source).flatMap(([name, value]: [string, unknown]) =>
    value === undefined ? [] : [name],
  );

  const names = runProgram(
    'module',
    "import * as kit from 'cdk-custom-resource-kit'; console.log(Object.keys(kit).join())",
  );

  expect(names).toEqual(expect.arrayContaining(classes));
});

function runProgram(type: 'commonjs' | 'module', program: string): string[] {
  return execFileSync(process.execPath, [`--input-type=${type}`, '--eval', program], { cwd: ROOT, encoding: 'utf8' })
    .trim()
    .split(',');
}
