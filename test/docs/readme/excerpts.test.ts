/** The recipes that quote an example show its code as it is. */
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { parseCodeBlocks } from './code-blocks';

const read = (file: string): string => readFileSync(path.join(__dirname, '..', '..', '..', file), 'utf8');
const dropIndentation = (code: string): string => code.replace(/^ +/gm, '');

test('the switch for running Java locally is that of the Java app in test/package/consumers', () => {
  const blocks = parseCodeBlocks(read('docs/providers/relay-provider.md'));
  const source = read('test/package/consumers/java/app/src/main/java/com/example/app/RelayStack.java');

  expect(dropIndentation(source)).toContain(blocks.find(({ code }) => code.includes('isLocal'))?.code);
});

test("the timestamp for a job's jar is that of the Java app in test/package/consumers", () => {
  const block = parseCodeBlocks(read('docs/start/languages.md')).find(({ code }) => code.includes('outputTimestamp'));

  expect(read('test/package/consumers/java/pom.xml')).toContain(block?.code);
});

test('each file in the tutorial in Go is that of examples/feature-flag-go', () => {
  const blocks = parseCodeBlocks(read('docs/start/getting-started-go.md')).filter(({ language }) => language === 'go');

  expect(blocks).not.toEqual([]);
  for (const { code } of blocks) {
    const [comment = '', ...lines] = code.split('\n');
    const source = read(`examples/feature-flag-go/${comment.replace('// ', '')}`);
    expect(source.slice(source.indexOf('package main'))).toBe(lines.join('\n'));
  }
});

test('the manual has the aws-cdk-go that the Go module is generated from', () => {
  const { dependencies } = JSON.parse(read('scripts/go/package.json'));

  expect(read('docs/start/languages.md')).toContain(`aws-cdk-go ${dependencies['aws-cdk-lib']} or later`);
});

test.each([
  ['rows-from-a-file.md', 'table-rows', ['plans.json', 'stack.ts', 'handler.ts']],
  ['restored-setting.md', 'log-retention', ['handler/index.py']],
])('the code in %s is that of examples/%s', (page, example, files) => {
  const source = dropIndentation(files.map((file) => read(`examples/${example}/${file}`)).join('\n'));
  const blocks = parseCodeBlocks(read(`docs/recipes/${page}`)).filter(({ language }) =>
    files.some((file) => file.endsWith(language === 'typescript' ? '.ts' : `.${language}`)),
  );

  expect(blocks).not.toEqual([]);
  for (const { code } of blocks) expect(source).toContain(dropIndentation(code));
});

test.each(['rejected-change.md', 'secret-shown-once.md'])('each excerpt in %s is in the file that it names', (page) => {
  const excerpts = parseCodeBlocks(read(`docs/recipes/${page}`)).filter(({ code }) => code.startsWith('// examples/'));

  expect(excerpts).not.toEqual([]);
  for (const { code } of excerpts) {
    const [comment = '', ...lines] = code.split('\n');
    expect(dropIndentation(read(comment.replace('// ', '')))).toContain(dropIndentation(lines.join('\n')));
  }
});
