import { join } from 'node:path';
import { ProjectFiles } from '../../../../local/lambda/inspect/project-files';
import { aFolder, removeTemporaryFolders } from '../../../src/support';

afterAll(removeTemporaryFolders);

const FILES = {
  '.git/HEAD': '',
  'app/lib/seed.ts': 'seed',
  'app/cdk.out/asset.1/lib/seed.ts': 'seed',
  'app/node_modules/other/lib/seed.ts': 'seed',
  'users/src/index.ts': 'users',
  'users/src/database.ts': 'database',
  'teams/src/index.ts': 'teams',
};

test.each([
  ['that starts at the working directory', 'app', 'lib/seed.ts', undefined, 'app/lib/seed.ts'],
  ['that starts at an asset', 'app', '../../lib/seed.ts', 'seed', 'app/lib/seed.ts'],
  ['in a package beside the app', 'app', 'src/database.ts', undefined, 'users/src/database.ts'],
  ['that two packages have, by its content', 'users', 'src/index.ts', 'teams', 'teams/src/index.ts'],
  ['that two packages have, from the folder of one', 'users', 'src/index.ts', undefined, 'users/src/index.ts'],
  ['whose file has changed', 'app', 'database.ts', 'older', 'users/src/database.ts'],
])('a path %s is found', (_case, workingDirectory, path, content, expected) => {
  const repository = aFolder(FILES);

  expect(new ProjectFiles(join(repository, workingDirectory)).find(path, content)).toBe(join(repository, expected));
});

test.each(['src/index.ts', 'base.ts'])('%s is not guessed, because no single file has that path', (path) => {
  expect(new ProjectFiles(join(aFolder(FILES), 'app')).find(path, undefined)).toBeUndefined();
});
