/**
 * Determines where the compiled modules in a function's code can be loaded. It reads the files themselves, so it does
 * not matter which tool installed them.
 *
 * @see https://peps.python.org/pep-3149/
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** An interpreter and its system. */
export interface Platform {
  /** The minor version of Python 3. */
  readonly minor: number;
  /** `Linux`, `macOS` or `Windows`. */
  readonly system: string;
  /** `x86_64` or `arm64`. */
  readonly architecture: string;
  /** The minor version of the GNU C library, if the system has it. */
  readonly glibc?: number;
}

/** A compiled module, and what it requires. What is undefined can be anything. */
export interface Build extends Partial<Platform> {
  /** The path in the function's code. */
  readonly file: string;
}

/** Other libraries have no tag, and a package may hold one for each system. */
const EXTENSION = /\.(?:cpython-3(\d+)[\w-]*\.so|abi3\.so|cp3(\d+)[\w-]*\.pyd|pyd)$/;

/** The values of `e_machine` in an ELF header. */
export const ELF_MACHINES: Readonly<Record<number, string>> = { 62: 'x86_64', 183: 'arm64' };

/**
 * Python 3.12 and later run on Amazon Linux 2023, and earlier versions on Amazon Linux 2.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-python.html
 */
export function toLambdaPlatform(runtime: string, architecture = 'x86_64'): Platform {
  const minor = Number(runtime.split('.')[1]);
  return { minor, system: 'Linux', architecture, glibc: minor >= 12 ? 34 : 26 };
}

/** Returns the builds of each compiled module. A package may hold one for each version of Python. */
export function listCompiledModules(taskRoot: string): Build[][] {
  const modules = new Map<string, Build[]>();
  for (const file of listExtensions(taskRoot, '')) {
    const name = file.replace(EXTENSION, '');
    modules.set(name, [...(modules.get(name) ?? []), inspect(file, readFileSync(join(taskRoot, file)))]);
  }
  return [...modules.values()];
}

export function canLoad(platform: Platform, builds: readonly Build[]): boolean {
  return builds.some(
    ({ minor = platform.minor, system, architecture = platform.architecture, glibc }) =>
      minor === platform.minor &&
      system === platform.system &&
      architecture === platform.architecture &&
      (glibc === undefined || glibc <= (platform.glibc ?? 0)),
  );
}

/** Such as "Python 3.13 on Linux x86_64 with glibc 2.34". */
export function describePlatform({ minor, system, architecture, glibc }: Partial<Platform>): string {
  const python = minor === undefined ? 'Python' : `Python 3.${minor}`;
  const library = glibc === undefined ? undefined : `with glibc 2.${glibc}`;
  return [python, 'on', system, architecture, library].filter((part) => part !== undefined).join(' ');
}

function listExtensions(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const name = folder + entry.name;
    // Python cannot import from a folder with a dot in its name, such as `.venv`.
    if (entry.isDirectory()) return /\.|^node_modules$/.test(entry.name) ? [] : listExtensions(root, `${name}/`);
    return entry.isFile() && EXTENSION.test(name) ? [name] : [];
  });
}

function inspect(file: string, contents: Buffer): Build {
  const [, unix, windows] = EXTENSION.exec(file) ?? [];
  const version = unix ?? windows;
  const common = { file, minor: version === undefined ? undefined : Number(version) };
  if (file.endsWith('.pyd')) return { ...common, system: 'Windows' };

  const text = contents.toString('latin1');
  // A module for macOS often holds both architectures, and Lambda can load neither.
  if (!text.startsWith('\x7fELF') || contents.length < 20) return { ...common, system: 'macOS' };

  const versions = [...text.matchAll(/\0GLIBC_2\.(\d+)(?=[.\0])/g)].map(([, minor]) => Number(minor));
  return {
    ...common,
    system: file.endsWith('-musl.so') ? 'Alpine Linux' : 'Linux',
    architecture: ELF_MACHINES[contents.readUInt16LE(18)] ?? 'for another processor',
    glibc: versions.length === 0 ? undefined : Math.max(...versions),
  };
}
