/**
 * Describes the TypeScript-only entry points, from their built declarations. Run `npx tsx
 * scripts/generate/api-report.ts` after `npm run build:all`. It writes these files for each entry point:
 *
 * - `api/<name>.d.ts.txt` has the signatures without comments, so that any change to the API shows in a diff.
 * - `docs/reference/<name>.md` is the reference for users. That of `local` has a second page.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import * as ts from 'typescript';
import { type Api, listDeclarations, printDeclaration, renderReference } from './reference';

const ROOT = path.join(__dirname, '..', '..');
const SUBPATHS = ['contract', 'local', 'runtime', 'typed'];
const CONSTRUCTS_ENTRY = path.join(ROOT, 'lib', 'index.d.ts');

function findEntry(subpath: string): string {
  const manifest: unknown = JSON.parse(readFileSync(path.join(ROOT, 'package.json'), 'utf8'));
  const entry = ['typesVersions', '*', subpath, '0'].reduce(getMember, manifest);
  if (typeof entry !== 'string') throw new Error(`package.json: typesVersions has no entry for "${subpath}". Add one.`);
  return path.join(ROOT, entry);
}

function getMember(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null ? new Map(Object.entries(value)).get(key) : undefined;
}

function isInThisPackage(declaration: ts.Declaration): boolean {
  return /^(lib|lib-node)[\\/]/.test(path.relative(ROOT, declaration.getSourceFile().fileName));
}

/** Whether this package declares the symbol at the top level of a file. */
function isTopLevel({ declarations = [] }: ts.Symbol): boolean {
  return declarations
    .filter(isInThisPackage)
    .some(({ parent }) => ts.isSourceFile(parent) || ts.isVariableDeclarationList(parent));
}

/** Follows imports and re-exports to the declared symbol. */
function resolveAlias(checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol {
  // eslint-disable-next-line no-bitwise -- the compiler keeps its flags in a bit field
  return (symbol.flags & ts.SymbolFlags.Alias) === 0 ? symbol : checker.getAliasedSymbol(symbol);
}

function listExports(program: ts.Program, entry: string): readonly ts.Symbol[] {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(entry);
  const module = source && checker.getSymbolAtLocation(source);
  if (module === undefined) throw new Error(`${entry} is missing or is not a module. Run "npm run build:all" first.`);
  return sortByName(checker.getExportsOfModule(module)).map((symbol) => resolveAlias(checker, symbol));
}

function readApi(program: ts.Program, subpath: string): Api {
  const checker = program.getTypeChecker();
  const exported = listExports(program, findEntry(subpath));
  const referenced = new Set<ts.Symbol>();
  const visitSymbol = (symbol: ts.Symbol) => symbol.declarations?.filter(isInThisPackage).forEach(visitNode);
  const visitNode = (node: ts.Node): void => {
    const symbol = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
    const found = symbol && resolveAlias(checker, symbol);
    if (found !== undefined && isTopLevel(found) && !referenced.has(found) && !exported.includes(found)) {
      referenced.add(found);
      visitSymbol(found);
    }
    ts.forEachChild(node, visitNode);
  };
  exported.forEach(visitSymbol);
  return { subpath, exported, referenced: sortByName([...referenced]) };
}

function sortByName(symbols: readonly ts.Symbol[]): readonly ts.Symbol[] {
  return [...symbols].sort((a, b) => (a.name < b.name ? -1 : 1));
}

function renderReport({ subpath, exported, referenced }: Api): string {
  const print = (symbol: ts.Symbol) => listDeclarations(symbol).map(printDeclaration).join('\n');
  const blocks = [
    `// cdk-custom-resource-kit/${subpath}: generated, not to be edited`,
    ...exported.map((symbol) => `export ${print(symbol)}`),
    ...(referenced.length === 0 ? [] : ['// Not exported, but part of what is', ...referenced.map(print)]),
  ];
  return `${blocks.join('\n\n')}\n`;
}

function write(file: string, content: string): void {
  mkdirSync(path.dirname(path.join(ROOT, file)), { recursive: true });
  writeFileSync(path.join(ROOT, file), content);
}

const entries = [CONSTRUCTS_ENTRY, ...SUBPATHS.map(findEntry)];
const program = ts.createProgram(entries, {
  module: ts.ModuleKind.Node16,
  moduleResolution: ts.ModuleResolutionKind.Node16,
  target: ts.ScriptTarget.ES2022,
  types: ['node'],
  skipLibCheck: true,
});
// Names, not symbols, because lib/ and lib-node/ each have a copy of the contract's declarations.
const publicNames = new Set(entries.flatMap((entry) => listExports(program, entry)).map(({ name }) => name));
for (const subpath of SUBPATHS) {
  const api = readApi(program, subpath);
  write(`api/${subpath}.d.ts.txt`, renderReport(api));
  const pages = renderReference(api, publicNames);
  for (const [file, content] of Object.entries(pages)) write(`docs/reference/${file}`, content);
}
