/**
 * Compiles TypeScript that is written inside a test: what the compiler says, and the declarations it writes.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(__dirname, '..', '..');
const TSC = join(ROOT, 'node_modules/typescript-7/bin/tsc');

/** Folders of texts lie here: packages are found, and `../../../src` is the repository's. */
const CACHE = join(ROOT, 'node_modules/.cache');

/** What became of one text. */
export interface Compiled {
  /** `line: message` of every error. */
  readonly errors: readonly string[];
  /** The text of its `.d.ts` file. */
  readonly declarations: string;
}

/**
 * Compiles texts in one run, as files three folders below the repository, by the settings of
 * `tsconfig.dev.json`.
 */
export function compile(texts: Readonly<Record<string, string>>): Readonly<Record<string, Compiled>> {
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(join(CACHE, 'texts-'));
  try {
    for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, `${name}.ts`), text);
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(settingsFor(Object.keys(texts))));
    const { stdout } = spawnSync('node', [TSC, '--pretty', 'false'], { cwd: folder, encoding: 'utf8' });
    return Object.fromEntries(
      Object.keys(texts).map((name) => [
        name,
        {
          errors: errorsOf(name, stdout),
          declarations: readFileSync(join(folder, 'out', folder.slice(ROOT.length), `${name}.d.ts`), 'utf8'),
        },
      ]),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function settingsFor(names: readonly string[]): object {
  return {
    extends: '../../../tsconfig.dev.json',
    compilerOptions: {
      rootDir: ROOT,
      outDir: 'out',
      noEmit: false,
      declaration: true,
      emitDeclarationOnly: true,
      incremental: false,
      tsBuildInfoFile: null,
      noUnusedLocals: false,
      noErrorTruncation: true,
    },
    include: [],
    files: names.map((name) => `${name}.ts`),
  };
}

/** An error is `name.ts(line,column): error TS1234: message`; the lines that explain it are indented. */
function errorsOf(name: string, output: string): string[] {
  const errors = output
    .split(/\n(?! )/)
    .map((error) => /^(.*)\.ts\((\d+),\d+\): error TS\d+: (.*)$/s.exec(error.trimEnd()));
  return errors.flatMap((error) => (error?.[1] === name ? [`${error[2]}: ${error[3]}`] : []));
}
