import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../src/support';

const read = (file: string) => JSON.parse(readFileSync(join(ROOT, file), 'utf8'));
const files = execFileSync('git', ['ls-files', '*/jest*.json'], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');
const projects: { displayName: string }[] = read('package.json').jest.projects;

test.each([...files.map((file) => [file, read(file)]), ...projects.map((project) => [project.displayName, project])])(
  "the tests of %s do not use the user's cache",
  (_, { setupFiles }) => {
    expect(setupFiles).toContain('<rootDir>/test/support/setup/own-cache.ts');
  },
);
