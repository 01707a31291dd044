/**
 * Chooses the version of a package in `nodeModules`. All modules of a bundle share one, but in a workspace each may
 * find another. That of the entry's folder is preferred, unless the importers use only others. Then the highest wins.
 */
import * as path from 'path';
import type { Metafile } from './esbuild';
import { listImports } from './imports';
import { findPackage, Package, toPackageName } from './packages';

export interface PackageChoice {
  readonly name: string;
  /** Undefined if the package is not installed. */
  readonly chosen?: Package;
  /** The files in the bundle that import it, and what each finds in the project. */
  readonly importers: readonly { readonly file: string; readonly found: Package }[];
}

/** @param folder the entry's folder */
export function choosePackages(metafile: Metafile, folder: string, names: readonly string[] = []): PackageChoice[] {
  // The inputs also list the files that esbuild has read, but left out.
  const outputs = Object.values(metafile.outputs);
  const bundled = [...listImports(metafile)].filter(([file]) => outputs.some(({ inputs }) => file in inputs));

  return [...names].sort().map((name) => {
    const importers = bundled
      .filter(([, imports]) =>
        imports.some((imported) => imported.external === true && toPackageName(imported.path) === name),
      )
      .flatMap(([file]) => {
        const found = findPackage(name, path.resolve(folder, file, '..'));
        return found === undefined ? [] : [{ file, found }];
      });

    const ofEntry = findPackage(name, folder);
    const used = importers.map(({ found }) => found);
    const [highest = ofEntry] = used.sort((a, b) => b.version.localeCompare(a.version, 'en', { numeric: true }));
    return { name, importers, chosen: used.some(({ version }) => version === ofEntry?.version) ? ofEntry : highest };
  });
}
