/** Reads what a `pyproject.toml`, those above it, and their `uv.lock` specify for single packages. */
import * as path from 'path';
import { normalizeName } from './declarations';
import { createIndex, PackageIndex } from './package-index';
import { listFilesUpward } from './text-files';
import { getString, getTable, listStrings, listTables, readIfInvalid, readToml, Table } from './toml';
import { toName } from '../shared/asset-files';

export interface UvSource {
  /** The normalized name of the package. */
  readonly name: string;
  /** The `pyproject.toml` that has the source. */
  readonly file: string;
  /** It is empty for a path, a repository or a URL. */
  readonly indexes: readonly PackageIndex[];
  readonly isPath: boolean;
}

/** Lists the sources of the packages in `names`. For each package, the nearest file counts. */
export function listUvSources(folder: string, names: readonly string[]): UvSource[] {
  const files = listFilesUpward(folder, 'pyproject.toml');
  const sources = files.flatMap((file, position) =>
    Object.entries(readToml(file, 'tool', 'uv', 'sources'))
      .map(([name, value]) => ({ name: normalizeName(name), value }))
      .filter(({ name }) => names.includes(name))
      .map(({ name, value }) => ({
        name,
        file,
        indexes: findAssignedIndexes(value, files.slice(position)),
        isPath: listTables(value).some((source) => 'path' in source),
      })),
  );

  return sources.filter(({ name, file }) => sources.find((source) => source.name === name)?.file === file);
}

/** Lists the files whose sources uv follows: the project's own, and the root of the workspace that it is a member of. */
export function listWorkspaceFiles(project: string): string[] {
  const folder = path.dirname(project);
  const isRoot = (file: string): boolean => {
    const workspace = readToml(file, 'tool', 'uv', 'workspace');
    const member = toName(path.dirname(file), folder);
    const matches = (key: string): boolean => listStrings(workspace[key]).some((glob) => parseGlob(glob).test(member));
    return matches('members') && !matches('exclude');
  };
  return [project, ...listFilesUpward(path.dirname(folder), 'pyproject.toml').filter(isRoot).slice(0, 1)];
}

/** pip would ignore these settings, and install other packages or versions. */
export function hasUvRules(file: string): boolean {
  const uv = readToml(file, 'tool', 'uv');
  const rule = /^(?:sources|(?:override|constraint)-dependencies|exclude-newer)/;
  return Object.keys({ ...uv, ...getTable(uv.pip) }).some((key) => rule.test(key));
}

/** Returns the indexes of a `pyproject.toml` as uv's variables list them: `name=URL`, with any credentials. */
export function readUvIndexes(file: string): string[] {
  return listTables(readToml(file, 'tool', 'uv').index)
    .filter(({ url }) => getString(url)?.startsWith('http'))
    .map(({ name, url }) => listStrings([name, url]).join('='));
}

/**
 * Finds the project's own `uv.lock`, or that of the workspace that it is a member of.
 *
 * @see https://docs.astral.sh/uv/concepts/projects/workspaces/
 */
export function findLock(project: string): string | undefined {
  return listFilesUpward(project, 'uv.lock').find((file) => {
    const member = toName(path.dirname(file), project);
    const isMember = ({ source }: Table): boolean => Object.values(getTable(source)).includes(member);
    if (member === '' || listTables(readToml(file).package).some(isMember)) return true;
    // Otherwise, a merge conflict in the lock would install versions that are not locked.
    return readIfInvalid(file).includes(`= "${member}" }`);
  });
}

function parseGlob(glob: string): RegExp {
  const wildcards: Record<string, string> = { '**': '.*', '*': '[^/]*', '?': '[^/]' };
  const bare = glob.replace(/^\.\/|\/$/g, '');
  return new RegExp(`^${bare.replace(/\*\*|[*?.+^$()[{}|\\]/g, (sign) => wildcards[sign] ?? `\\${sign}`)}$`);
}

/** A member of a workspace can refer to an index of its root. */
function findAssignedIndexes(source: unknown, files: readonly string[]): PackageIndex[] {
  const defined = files.flatMap((file) =>
    listTables(readToml(file, 'tool', 'uv').index).map(({ name, url }) => ({ name, url: getString(url), file })),
  );
  return listStrings(listTables(source).map(({ index }) => index)).flatMap((wanted) => {
    const index = defined.find(({ name }) => name === wanted);
    return index?.url === undefined ? [] : [createIndex(index.url, index.file)];
  });
}
