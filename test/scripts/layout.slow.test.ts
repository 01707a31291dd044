/** The lint rules that hold the layout's import directions. A pattern that ESLint misreads would reject nothing. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';

const ROOT = path.join(__dirname, '..', '..');

/** A folder, what a file in it imports, and whether it may. */
const IMPORTS: readonly (readonly [string, string, boolean])[] = [
  ['src', '../lambda/shared/values', false],
  ['src/private', '../../local', false],
  ['src', 'aws-cdk-lib/aws-lambda', true],
  ['src/private', '../packaging/shared/built-code', false],
  ['src/private/earlier-formats', '../../provider/permissions/permissions', false],
  ['src/private', '../wire/s3', true],
  ['src/provider', '../packaging/advice/limitations', false],
  ['src/provider', '../packaging/shared/built-code', true],
  ['src/provider/private', '../../resource/properties/check', false],
  ['src/provider/private', '../../../lambda/shared/values', false],
  ['src/provider/private', '../resource-provider-props', true],
  ['src/provider', './private/role', true],
  ['src/resource', '../provider/times', true],
  ['src/resource', '../provider/private/role', false],
  ['src/deploy-task/private', '../../provider/private/role', false],
  ['src/packaging/hash', '../../provider/function/blueprints', false],
  ['src/resource/properties', '../../aws-call/aws-call', false],
  ['src/s3', '../resource/typed-custom-resource', true],
  ['src/packaging', '../provider/resource-provider', false],
  ['src/packaging', './advice/node', false],
  ['src/packaging', './node/bundle-entry', true],
  ['src/packaging/node', '../../provider/private/role', false],
  ['src/packaging/node', '../provider-handler', false],
  ['src/packaging/node', '../../../lambda/shared/values', false],
  ['src/packaging/node', '../../private/checks', true],
  ['src/packaging/node', '../shared/asset-files', true],
  ['src/packaging/node', '../advice/node', false],
  ['src/packaging/python', '../node/layout', false],
  ['src/packaging/python/earlier-formats', '../../shared/asset-files', true],
  ['src/packaging/python/earlier-formats', '../../../provider/responder', false],
  ['src/packaging/shared', '../advice/file-warnings', false],
  ['src/packaging/advice', '../node/packages', true],
  ['src/packaging/advice', '../../s3/bucket-folder', false],
  ['src/wire', '../contract', false],
  ['src/wire', './hash', true],
  ['lambda/runtime', '../../src/private/checks', false],
  ['lambda/runtime', '../../src', false],
  ['lambda/runtime', 'aws-cdk-lib', false],
  ['lambda/runtime', '../../local/shared/json', false],
  ['lambda/runtime', '../../src/wire/property-types', true],
  ['lambda/runtime', './define/serve', true],
  ['lambda/runtime/define/named', '../../methods/create', true],
  ['lambda/runtime/define/named', '../..', false],
  ['lambda/runtime/define', '../ready-made', false],
  ['lambda/runtime/request', '../define/serve', false],
  ['lambda/runtime/request', '../update/apply', true],
  ['lambda/runtime/methods', '../update/strategy', false],
  ['lambda/runtime/methods', '../../runtime/update/strategy', false],
  ['lambda/runtime/methods', '../../shared/protocol/request', true],
  ['lambda/runtime/process', '../methods/context', false],
  ['lambda/runtime/things', '../process/crash', false],
  ['lambda/runtime/types', '../things/thing', false],
  ['lambda/runtime/types', 'aws-cdk-lib', false],
  ['lambda/shared', '../runtime/types/requests', false],
  ['lambda/responder', '../runtime/request/invoke', false],
  ['lambda/s3/folder', '../../../src/s3/bucket-folder', false],
  ['lambda/s3/folder', '../../runtime', true],
  ['local', '../src/provider/resource-provider', false],
  ['local', '../lambda/runtime/request/invoke', false],
  ['local', 'constructs', false],
  ['local', '../lambda/shared/values', true],
  ['local/shared', '../lambda/lambda-host', false],
  ['local/shared', '../../lambda/shared/values', true],
  ['local/cli/output', '../diagnosis/monitor', false],
  ['local/cli/diagnosis', '../output/reporter', true],
  ['local/cli/diagnosis', '../commands/list', false],
  ['local/check/model', '../subjects/deployed-subject', false],
  ['local/check/model', 'constructs', false],
  ['local/check/report', '../play/survey', false],
  ['local/check/play', '../report/findings', true],
  ['local/check/play', '../../cloudformation/stack/descriptions', true],
  ['local/check/rules', '../run-check', false],
  ['local/check/stack', '../../cli/output/screen', false],
];

/** @returns for each source, whether the linter allows its imports in that folder */
function lint(sources: readonly (readonly [folder: string, source: string])[]): boolean[] {
  const project = mkdtempSync(path.join(tmpdir(), 'layout-'));
  for (const file of ['eslint.config.mjs', 'scripts/check/import-rules.mjs', 'package.json']) {
    cpSync(path.join(ROOT, file), path.join(project, file));
  }
  symlinkSync(path.join(ROOT, 'node_modules'), path.join(project, 'node_modules'));
  const files = sources.map(([folder, source], index) => {
    const file = path.join(folder, `import-${index}.ts`);
    mkdirSync(path.join(project, folder), { recursive: true });
    writeFileSync(path.join(project, file), `${source}\n`);
    return file;
  });

  const eslint = path.join(ROOT, 'node_modules/eslint/bin/eslint.js');
  const words = [eslint, '--format=json', '--rule=import/no-unresolved: off', ...files];
  const { stdout } = spawnSync(process.execPath, words, { cwd: project, encoding: 'utf8' });

  const results: { filePath: string; messages: { ruleId: string }[] }[] = JSON.parse(stdout);
  const rejected = results.filter(({ messages }) => messages.some(({ ruleId }) => /^no-restricted-/.test(ruleId)));
  return files.map((file) => !rejected.some(({ filePath }) => filePath.endsWith(file)));
}

test('the linter rejects each import against the layout, and no other', () => {
  const allowed = lint(IMPORTS.map(([folder, specifier]) => [folder, `import '${specifier}';`]));

  expect(IMPORTS.map(([folder, specifier], index) => [folder, specifier, allowed[index]])).toEqual(IMPORTS);
});

test("the order of the runtime's folders also holds for types and inline imports", () => {
  const sources = [
    "import type { Strategy } from '../update/strategy';",
    "export type Strategy = import('../update/strategy').Strategy;",
    "export const loaded = import('../update/strategy');",
  ];

  expect(lint(sources.map((source) => ['lambda/runtime/methods', source]))).toEqual([false, false, false]);
});

test.each([
  ["import { type A } from './a';", true],
  ["import type { A } from './a';", true],
  ["export type { A } from './a';", true],
  ['type A = string;', false],
])('with %s in a file that a.ts imports, the linter finds a cycle: %s', (statement, isCycle) => {
  const project = mkdtempSync(path.join(tmpdir(), 'cycle-'));
  cpSync(path.join(ROOT, '.oxlintrc.json'), path.join(project, '.oxlintrc.json'));
  writeFileSync(path.join(project, 'a.ts'), "import type { B } from './b';\nexport type A = B[];\n");
  writeFileSync(path.join(project, 'b.ts'), `${statement}\nexport type B = string;\n`);

  const oxlint = path.join(ROOT, 'node_modules/oxlint/bin/oxlint');
  const { status, stdout } = spawnSync(process.execPath, [oxlint], { cwd: project, encoding: 'utf8' });

  expect([status, stdout.includes('no-cycle')]).toEqual([isCycle ? 1 : 0, isCycle]);
});

test("an inline import of a file's type is rejected, because it could hide a cycle", () => {
  const ofFile = "export type A = import('./a').A;";
  const ofPackage = "export type A = typeof import('yaml');";

  const allowed = lint([
    ['src', ofFile],
    ['lambda/s3', ofFile],
    ['local/check', ofFile],
    ['local', ofPackage],
  ]);

  expect(allowed).toEqual([false, false, false, true]);
});

test('the runtime has only its entry points, and the folders whose order the linter holds', () => {
  const folders = ['define', 'request', 'update', 'methods', 'process', 'things', 'types'];

  const names = readdirSync(path.join(ROOT, 'lambda/runtime')).filter((name) => !name.startsWith('.'));

  expect(names.sort()).toEqual([...folders, 'index.ts', 'ready-made.ts'].sort());
});
