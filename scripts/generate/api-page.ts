/**
 * Edits the API.md that jsii-docgen has written, so that it begins with a table of the constructs, and lists deprecated
 * types and members apart from the rest.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { toRecord } from '../../local/shared/json';

const ROOT = path.join(__dirname, '..', '..');
const FILE = path.join(ROOT, 'API.md');

const INTRODUCTION =
  'The constructs, in every CDK language. [The manual](docs/README.md) explains them with examples. ' +
  '[Deprecated names](#deprecated) are listed at the end.';

/** A section ends at the next heading of its own level, or of a higher one. Its ID is the name that jsii gives it. */
const TYPE_SECTION = /^### .*? id="([^"]+)"[^]*?(?=^#{1,3} |(?![^]))/gm;
const MEMBER_SECTION = /^##### ~~`.*? id="([^"]+)"[^]*?(?=^#{1,5} |(?![^]))/gm;

const types = toRecord(toRecord(JSON.parse(readFileSync(path.join(ROOT, '.jsii'), 'utf8'))).types);

/** Returns the text of `@deprecated` for a type or a method. jsii-docgen prints it only for properties. */
function findAdvice(id: string): unknown {
  const [packageName, typeName, methodName] = id.split('.');
  const type = toRecord(types[`${packageName}.${typeName}`]);
  const methods = [type.methods].flat().map(toRecord);
  const declaration = methodName === undefined ? type : methods.find(({ name }) => name === methodName);
  return toRecord(declaration?.docs).deprecated;
}

/** A construct's purpose is the first sentence of its doc comment. */
function renderConstructTable(page: string): string {
  const section = page.split(/^## /m).find((part) => part.startsWith('Constructs '));
  if (section === undefined) throw new Error('API.md has no constructs. Has the format of jsii-docgen changed?');
  const rows = [...section.matchAll(TYPE_SECTION)].map(([, id = '']) => {
    const { name, docs } = toRecord(types[id]);
    return `| [\`${name}\`](#${id}) | ${toRecord(docs).summary} | [props](#${id}Props) |`;
  });
  return ['| construct | purpose | |', '|---|---|---|', ...rows].join('\n');
}

const deprecated = new Map<string, string>();

/** Records a section for the end of the page, and returns what remains in its place. */
function setApart(section: string, id: string): string {
  const advice = findAdvice(id);
  deprecated.set(id, advice === undefined ? section : section.replace('\n', `\n\n- *Deprecated:* ${advice}\n`));
  return '';
}

const [title, ...lines] = readFileSync(FILE, 'utf8')
  .replace(TYPE_SECTION, (section, id: string) => (findAdvice(id) === undefined ? section : setApart(section, id)))
  .replace(MEMBER_SECTION, (section, id: string) =>
    setApart(section.replace('##### ~~`', `### ~~\`${id.split('.')[1]}.`), id),
  )
  .split('\n');
if (deprecated.size === 0) throw new Error('API.md has no deprecated name. Has the format of jsii-docgen changed?');

const isDeprecatedRow = (line: string): boolean => deprecated.has(/^\| <code><a href="#(.*?)"/.exec(line)?.[1] ?? '');
const body = lines.filter((line) => !isDeprecatedRow(line)).join('\n');
const blocks = [
  `${title}`,
  INTRODUCTION,
  renderConstructTable(body),
  body,
  '## Deprecated',
  'These names keep working. Do not use them in new code.',
  ...deprecated.values(),
];
writeFileSync(FILE, `${blocks.map((block) => block.trim()).join('\n\n')}\n`);
