/**
 * Checks the API that `npm run package` generated for other languages. Run it with `scripts/check/languages.sh`.
 *
 * Code that jsii translates badly still compiles. A class without public members becomes an empty Go interface, which
 * every value satisfies. A name that is a keyword gets an underscore or another suffix.
 */
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';

const DIST = path.join(__dirname, '..', '..', 'dist');

/** The keywords that jsii silently renames. C# and Go have none, because their names are capitalized. */
const KEYWORDS: Readonly<Record<string, readonly string[]>> = {
  python: [
    'and',
    'as',
    'assert',
    'async',
    'await',
    'break',
    'class',
    'continue',
    'def',
    'del',
    'elif',
    'else',
    'except',
    'finally',
    'for',
    'from',
    'global',
    'if',
    'import',
    'in',
    'is',
    'lambda',
    'nonlocal',
    'not',
    'or',
    'pass',
    'raise',
    'return',
    'self',
    'try',
    'while',
    'with',
    'yield',
  ],
  java: [
    'abstract',
    'assert',
    'boolean',
    'break',
    'byte',
    'case',
    'catch',
    'char',
    'class',
    'const',
    'continue',
    'default',
    'do',
    'double',
    'else',
    'enum',
    'extends',
    'final',
    'finally',
    'float',
    'for',
    'goto',
    'if',
    'implements',
    'import',
    'instanceof',
    'int',
    'interface',
    'long',
    'native',
    'new',
    'package',
    'private',
    'protected',
    'public',
    'return',
    'short',
    'static',
    'strictfp',
    'super',
    'switch',
    'synchronized',
    'this',
    'throw',
    'throws',
    'transient',
    'try',
    'void',
    'volatile',
    'while',
  ],
};

interface Docs {
  readonly summary?: string;
  readonly default?: string;
  readonly see?: string;
}

interface Named {
  readonly name: string;
  readonly docs?: Docs;
  readonly overrides?: string;
  readonly parameters?: readonly Named[];
}

interface Type extends Named {
  readonly methods?: readonly Named[];
  readonly properties?: readonly Named[];
  readonly members?: readonly Named[];
}

interface Assembly {
  readonly types: Readonly<Record<string, Type>>;
}

function isAssembly(value: unknown): value is Assembly {
  return typeof value === 'object' && value !== null && 'types' in value;
}

function read(...names: readonly string[]): string {
  return readFileSync(path.join(DIST, ...names), 'utf8');
}

function listFiles(folder: string, extension: string): readonly string[] {
  return readdirSync(path.join(DIST, folder), { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith(extension),
  );
}

/** Finds missing or invalid documentation, and names that are keywords, in the jsii assembly. */
function checkAssembly(): readonly string[] {
  const assembly: unknown = JSON.parse(readFileSync(path.join(DIST, '..', '.jsii'), 'utf8'));
  if (!isAssembly(assembly)) throw new Error('.jsii is not a jsii assembly. Run: npm run package');
  return Object.values(assembly.types).flatMap((type) => {
    const members = [...(type.methods ?? []), ...(type.properties ?? []), ...(type.members ?? [])];
    const names = [...members, ...members.flatMap(({ parameters = [] }) => parameters)].map(({ name }) => name);
    const undocumented = [type, ...members].filter(
      ({ docs, overrides }) => docs?.summary === undefined && overrides === undefined,
    );
    // jsii-pacmak copies these tags into the XML comments of C# without escaping them.
    const unescaped = [type, ...members].filter(({ docs }) => /[<&]/.test([docs?.default, docs?.see].join()));
    return [
      ...undocumented.map(({ name }) => `${type.name}: ${name} has no documentation`),
      ...unescaped.map(({ name }) => `${type.name}: ${name} has < or & in @default or @see, which is invalid in C#`),
      ...names.flatMap((name) =>
        Object.entries(KEYWORDS)
          .filter(([, keywords]) => keywords.includes(name))
          .map(([language]) => `${type.name}: ${name} is a keyword in ${language}`),
      ),
    ];
  });
}

function checkGo(): readonly string[] {
  return listFiles('go', '.go').flatMap((file) => {
    const code = read('go', file);
    return [
      ...[...code.matchAll(/^type (\w+) interface \{\s*\}$/gm)].map(
        ([, name]) => `${file}: interface ${name} is empty, so every value satisfies it`,
      ),
      ...[...code.matchAll(/^(?:func|type|\t[A-Z]).*?\b([A-Za-z]\w*_)[ (]/gm)].map(
        ([, name]) => `${file}: ${name} ends with an underscore`,
      ),
    ];
  });
}

function checkPython(python: string): readonly string[] {
  return [...python.matchAll(/\bdef (\w+_)\(|^ +(\w+_): /gm)]
    .map(([, method, parameter]) => method ?? parameter ?? '')
    .filter((name) => !name.startsWith('__'))
    .map((name) => `Python: ${name} ends with an underscore`);
}

const faults = [...checkAssembly(), ...checkGo(), ...checkPython(readFileSync(0, 'utf8'))];
for (const fault of faults) console.error(fault);
console.log(faults.length === 0 ? 'The API translates well to every language.' : `Found ${faults.length} problems.`);
process.exitCode = faults.length === 0 ? 0 : 1;
