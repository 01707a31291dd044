/** Compiles TypeScript source from inside a test, and returns the compiler's errors and the declarations. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(__dirname, '..', '..');
const TSC = join(ROOT, 'node_modules/typescript-7/bin/tsc');

/** The sources are written below this folder, where packages resolve and `../../../src` is the repository's. */
const CACHE = join(ROOT, 'node_modules/.cache');

/** The result of compiling one source. */
export interface Compiled {
  /** `line: message` of every error. */
  readonly errors: readonly string[];
  /** The content of its `.d.ts` file. */
  readonly declarations: string;
}

/** Compiles the sources in one run with the settings of `tsconfig.dev.json`, as files three folders below the root. */
export function compile(sources: Readonly<Record<string, string>>): Readonly<Record<string, Compiled>> {
  mkdirSync(CACHE, { recursive: true });
  const folder = mkdtempSync(join(CACHE, 'sources-'));
  try {
    for (const [name, source] of Object.entries(sources)) writeFileSync(join(folder, `${name}.ts`), source);
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(buildSettings(Object.keys(sources))));
    const { stdout } = spawnSync('node', [TSC, '--pretty', 'false'], { cwd: folder, encoding: 'utf8' });
    return Object.fromEntries(
      Object.keys(sources).map((name) => [
        name,
        {
          errors: parseErrors(name, stdout),
          declarations: readFileSync(join(folder, 'out', folder.slice(ROOT.length), `${name}.d.ts`), 'utf8'),
        },
      ]),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function buildSettings(names: readonly string[]): object {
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

/** An error has the form `name.ts(line,column): error TS1234: message`, followed by indented detail lines. */
function parseErrors(name: string, output: string): string[] {
  const errors = output
    .split(/\n(?! )/)
    .map((error) => /^(.*)\.ts\((\d+),\d+\): error TS\d+: (.*)$/s.exec(error.trimEnd()));
  return errors.flatMap((error) => (error?.[1] === name ? [`${error[2]}: ${error[3]}`] : []));
}
