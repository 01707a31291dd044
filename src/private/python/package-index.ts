/** The indexes that packages come from. */
import { redactUrls } from './credentials';

export interface PackageIndex {
  /** Without credentials, which may change with each login, and without a final slash. */
  readonly url: string;
  /** The file, the variable or the settings that name it. */
  readonly namedIn: string;
}

/** What an installer's settings, or the options in a requirements file, specify. */
export interface Indexes {
  /** The index that is searched in place of PyPI. */
  readonly main?: PackageIndex;
  readonly extra: readonly PackageIndex[];
}

export const PYPI: PackageIndex = { url: 'https://pypi.org/simple', namedIn: 'the defaults' };

export function createIndex(url: string, namedIn: string): PackageIndex {
  return { url: redactUrls(url).replace(/\/+$/, ''), namedIn };
}

export function isPyPi({ url }: PackageIndex): boolean {
  return /^https?:\/\/pypi\.(?:python\.)?org\//.test(url);
}

export function listPrivateIndexes({ main, extra }: Indexes): PackageIndex[] {
  return [...(main === undefined ? [] : [main]), ...extra].filter((index) => !isPyPi(index));
}

/** Omits the path, in which some services put the token. */
export function describeIndex({ url, namedIn }: PackageIndex): string {
  return `the index at ${/^https?:\/\/[^/]+/.exec(url)?.[0] ?? url} (from ${namedIn})`;
}
