/** Finds the indexes in the files of Poetry, PDM and Pipenv, which neither uv nor pip reads. */
import * as path from 'path';
import { listLockedIndexes } from './declarations';
import { createIndex, PackageIndex } from './package-index';
import { expandVariables, isFile } from './text-files';
import { listNestedTables, listStrings, listTables, readToml, Table } from './toml';

/** @param names the packages to install */
export function findIndexesOfOtherTools(folder: string, names: readonly string[]): PackageIndex[] {
  if (names.length === 0) return [];

  const find = (name: string, ...keys: string[]): PackageIndex[] => {
    const file = path.join(folder, name);
    return listSourceUrls(readToml(file, ...keys)).map((url) => createIndex(expandVariables(url), file));
  };

  const lock = path.join(folder, 'poetry.lock');
  return [
    // The lock knows which of Poetry's sources are in use, and an export names only those.
    ...(isFile(lock)
      ? listLockedIndexes(lock, (name) => names.includes(name))
      : find('pyproject.toml', 'tool', 'poetry')),
    ...find('pyproject.toml', 'tool', 'pdm'),
    ...find('Pipfile'),
  ];
}

/** An explicit source of Poetry serves only the packages that refer to it. */
function listSourceUrls(tool: Table): string[] {
  const used = listNestedTables(tool).map(({ source }) => source);
  return listTables(tool.source)
    .filter(({ name, priority }) => priority !== 'explicit' || used.includes(name))
    .flatMap(({ url }) => listStrings(url));
}
