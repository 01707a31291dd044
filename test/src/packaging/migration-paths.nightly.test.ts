import * as path from 'path';
import { bundle, invoke, listWarnings } from './support';
import { aProject, removeTemporaryFolders } from '../support';

afterAll(removeTemporaryFolders);

/** The handler lists files with a real glob, as TypeORM does. */
function provide(expression: string, files: readonly string[], more: Record<string, string> = {}) {
  const project = aProject({
    'package.json': '{}',
    'lib/handler.ts': "export * from './db/find';",
    'lib/db/find.ts': `import * as path from 'path';\nimport { globSync } from 'tinyglobby';
      const find = (glob) => globSync(glob).map((one) => path.basename(one));
      export const handler = async () => find(${expression});`,
    'lib/migrations/1.js': '',
    ...more,
  });
  return bundle(path.join(project, 'lib'), { files: [...files] });
}

test.each<[string, string[], Record<string, string>?]>([
  ["__dirname + '/migrations/*{.ts,.js}'", []],
  ['`${__dirname}/migrations/**/!(*.d).{js,ts}`', ['db/migrations'], { 'lib/db/migrations/1.js': '' }],
  ["'dist/migrations/*.js'", ['migrations']],
  ["path.resolve('lib', 'migrations')", ['migrations']],
  ["__dirname + '/migrations/*.ts'", ['migrations']],
  ["'src/migration/*.js'", [], { 'src/migration/1.js': '' }],
  ["path.join(__dirname, 'changes', '*')", [], { 'lib/db/changes/1.js': '' }],
  ["__dirname + '/steps/**/*.js'", [], { 'lib/db/steps/v1/1.js': '' }],
  ["'dist/seeds/*.js'", ['seeds'], { 'lib/seeds/0.sql': '', 'lib/seeds/1.js': '' }],
  ["'lib/modules/*/steps/*.js'", ['modules'], { 'lib/modules/a/steps/1.js': '' }],
  ["'lib/steps/*.js'", ['steps'], { 'lib/steps/1.js': '' }],
  ["'lib/steps/*.js'", [], { 'lib/steps/1.js': '' }],
  ["'dist/modules/*/steps/*.js'", ['../modules'], { 'modules/a/steps/1.js': '' }],
  ["'dist/*/steps/*.js'", ['../a', 'b'], { 'a/steps/1.js': '', 'lib/b/steps/2.sql': '' }],
])('%s with files %j finds no migration, and the advice finds it', (expression, files, more = {}) => {
  const warned = provide(expression, files, more);
  const warnings = listWarnings(warned);
  expect([warnings, invoke(warned)]).toEqual([[expect.stringMatching(/finds no (migration|file) in Lambda/)], []]);

  const added = /Add "(.*)" to files/.exec(warnings.join())?.slice(1) ?? [];
  const fixed = provide(/path\.join\(.*"\)/.exec(warnings.join())?.[0] ?? '', [...files, ...added], more);
  expect([listWarnings(fixed), invoke(fixed)]).toEqual([[], ['1.js']]);
});

test.each<[string, string[], Record<string, string>?]>([
  ["'migrations/*.[jt]s'", ['migrations']],
  ["__dirname + '/**/migrations/*.js'", ['migrations']],
  ["['src/migrations/*.ts', 'migrations/*.js']", ['migrations']],
  ["'lib/migrations/*.js'", ['migrations', '../notes.txt'], { 'notes.txt': '' }],
])('%s with files %j finds the migration, and causes no warning', (expression, files, more = {}) => {
  const provider = provide(expression, files, more);

  expect([listWarnings(provider), invoke(provider)]).toEqual([[], ['1.js']]);
});

test('a glob for Markdown files causes no warning, whatever else their folder holds', () => {
  const expression = "[__dirname + '/prompts/*', __dirname + '/notes/*.md']";
  const project = aProject({
    'package.json': '{}',
    'lib/handler.ts': `export const handler = async () => ${expression};`,
    'lib/prompts/a.md': '',
    'lib/notes/b.md': '',
    'lib/notes/index.js': '',
  });

  expect(listWarnings(bundle(path.join(project, 'lib'), { files: ['prompts', 'notes'] }))).toEqual([]);
});

test('a wrong path to seeds causes a warning, although that to the migrations is right', () => {
  const seeds = { 'lib/seeders/2.js': '' };
  const warned = provide("['migrations/*.js', 'dist/seeders/*.js']", ['migrations', 'seeders'], seeds);
  const advice = /finds no file .*(path\.join\(.*"\))/.exec(listWarnings(warned).join())?.[1];
  const fixed = provide(`['migrations/*.js', ${advice}]`, ['migrations', 'seeders'], seeds);

  expect([invoke(warned), invoke(fixed), listWarnings(fixed)]).toEqual([['1.js'], ['1.js', '2.js'], []]);
});

test('a string that is no path to migrations causes no warning, although the project has some', () => {
  const project = aProject({
    'package.json': '{}',
    '.env': '',
    'assets/main.js': '',
    'keys/private.pem': '',
    'keys/index.js': '',
    'src/user.entity.ts': '',
    'migrations/1.js': '',
    'lib/handler.ts': `import type { Migration } from 'kysely/migration';
      // They are in 'lib/migrations/*.js'.
      export const handler = async (id: string) => [
        ['users', 'migrations'], '/admin/migrations', 'https://shop.example/migrations', \`db/migrations/\${id}.json\`,
        '@mikro-orm/migrations', __dirname + '/../.env', 'assets/*.js', 'src/**/*.entity.ts', __dirname + '/../keys/*',
      ];`,
  });

  expect(listWarnings(bundle(path.join(project, 'lib')))).toEqual([]);
});
