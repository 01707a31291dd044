/** The CLI's copies of packages that Lambda provides, and how a request gets one that it has missed. */
import { findMissingPackage } from './missing-packages';

export interface SdkCache {
  /** The folders that each have a `node_modules` with one package and its dependencies. The list only grows. */
  readonly nodeFolders: readonly string[];

  /**
   * Registers an interpreter that runs functions.
   *
   * @returns the folder that has its boto3, or will have it once it is installed
   */
  addPython(executable: string, minorVersion: number): string;

  /** @returns whether the cache has received the package since the command started */
  install(name: string): Promise<boolean>;
}

interface Repeatable<T> {
  readonly cancelled?: AbortSignal;
  send(): Promise<T>;
  /** Returns the reason if the request has failed. */
  readFailure(result: T): string | undefined;
  /** @returns whether functions have the package now */
  install(name: string): Promise<boolean>;
}

/** Sends a request, and repeats it once for each package that it has missed and that could be installed. */
export async function repeatWithPackages<T>({ send, readFailure, install, cancelled }: Repeatable<T>): Promise<T> {
  const installed = new Set<string>();
  for (;;) {
    const result = await send();
    const name = findMissingPackage(readFailure(result) ?? '');
    if (name === undefined || installed.has(name) || cancelled?.aborted) return result;

    if (!(await install(name))) return result;
    // Another resource may have failed during the download.
    if (cancelled?.aborted) return result;
    installed.add(name);
  }
}
