/** Finds esbuild in the user's project, and declares the part of its API that this library uses. */
import { createRequire } from 'module';
import * as path from 'path';
import { IConstruct } from 'constructs';
import { misuse } from '../../private/checks';

/** The part of esbuild's API that is used here. @see https://esbuild.github.io/api/#build */
export interface Esbuild {
  buildSync(options: Record<string, unknown>): BuildResult;
}

export interface BuildResult {
  readonly warnings: Message[];
  readonly outputFiles: { readonly path: string; readonly contents: Uint8Array }[];
  readonly metafile: Metafile;
}

/** Which file imports which. @see https://esbuild.github.io/api/#metafile */
export interface Metafile {
  readonly inputs: {
    readonly [file: string]: { readonly imports: ImportRecord[]; readonly format?: 'cjs' | 'esm' };
  };
  readonly outputs: {
    readonly [file: string]: {
      readonly imports: ImportRecord[];
      readonly inputs: { readonly [file: string]: { readonly bytesInOutput: number } };
    };
  };
}

export interface ImportRecord {
  readonly path: string;
  readonly kind: string;
  /** The import as it is written, unless that is `path`. */
  readonly original?: string;
  readonly external?: boolean;
}

export interface Message {
  readonly id: string;
  readonly text: string;
  readonly location: { readonly file: string; readonly line: number; readonly column: number } | null;
}

/** Resolves the user's esbuild from the entry, or failing that from the working directory. */
export function findEsbuild(
  scope: IConstruct,
  entry: string,
): { readonly esbuild: Esbuild; readonly location: string } {
  for (const from of [entry, path.join(process.cwd(), 'package.json')]) {
    const found = tryResolve(from, 'esbuild');
    if (found === undefined) continue;
    const esbuild: unknown = createRequire(from)(found);
    if (isEsbuild(esbuild)) return { esbuild, location: found };
  }

  throw misuse(
    scope,
    `Bundling ${entry} requires esbuild, which cannot be resolved from that file or from ${process.cwd()}. ` +
      'Run: npm install --save-dev esbuild',
  );
}

/** Resolves `specifier` from the file `from`, or returns undefined if it cannot be resolved. */
export function tryResolve(from: string, specifier: string): string | undefined {
  try {
    return createRequire(from).resolve(specifier);
  } catch {
    return undefined;
  }
}

/** Returns the files of a build, except for its source map, which is several times as large. */
export function listScripts({ outputFiles }: BuildResult): Buffer[] {
  return outputFiles.filter((file) => !file.path.endsWith('.map')).map(({ contents }) => Buffer.from(contents));
}

/** Whether an error is the one that esbuild throws for a failed build. */
export function isBuildFailure(error: unknown): error is { readonly errors: Message[] } {
  return typeof error === 'object' && error !== null && Array.isArray(Reflect.get(error, 'errors'));
}

/** Formats a message as compilers do. */
export function renderMessage(message: Message): string {
  const { location, text } = message;
  return location === null ? text : `${location.file}:${location.line}:${location.column}: ${text}`;
}

function isEsbuild(value: unknown): value is Esbuild {
  return typeof value === 'object' && value !== null && typeof Reflect.get(value, 'buildSync') === 'function';
}
