/**
 * Finds the variables and files that may configure an installer, without applying its rules of precedence.
 *
 * They count for the cache key. They also show that a private index is intended, if the installer is not there to ask.
 */
import * as os from 'os';
import * as path from 'path';
import { redactUrls } from './credentials';
import { createIndex, PackageIndex } from './package-index';
import { isFile, listFilesUpward, readText, removeComments, splitTables } from './text-files';
import { listStrings, listTables, readToml, Table } from './toml';

export type InstallerName = 'uv' | 'pip';

/** A variable or a file, and its contents without credentials. */
type Setting = readonly [place: string, contents: string];

/** The variables that choose where packages come from. */
const SOURCE_VARIABLE = /^(?:PIP|UV)_.*(?:INDEX|FIND_LINKS|CONSTRAINT|OVERRIDE|EXCLUDE_NEWER)/;

/** A key that names indexes in a file or a variable, and its value with any indented lines that follow. */
const INDEX_KEY =
  /(?<![\w-])(?:url|(?:pip_|uv_)?(?:extra[-_]|default_)?index(?:[-_]url)?)\s*[=:].*(?:\n[ \t]+["'hf].*)*/gi;

export function listSettings(installer: InstallerName, folder: string, read = readSettings): Setting[] {
  const variables = Object.entries(process.env)
    .filter(([name]) => name.startsWith(installer.toUpperCase()) && SOURCE_VARIABLE.test(name))
    .filter(([name]) => !/_(?:USERNAME|PASSWORD)$/.test(name))
    .map(([name, value = '']): Setting => [name, `${name}=${value}`])
    .sort();
  const files = (installer === 'uv' ? listUvFiles(folder) : listPipFiles())
    .filter(isFile)
    .map((file): Setting => [file, read(file)]);
  return [...variables, ...files].flatMap(([place, text]): Setting[] => (text ? [[place, redactUrls(text)]] : []));
}

/** The installers run in the folder of the requirements, but the user's paths start where synthesis runs. */
export function resolveConfigFiles(): NodeJS.ProcessEnv {
  const variables = ['PIP_CONFIG_FILE', 'UV_CONFIG_FILE'].flatMap((name): [string, string][] => {
    const file = process.env[name];
    // uv expands a tilde itself, and pip recognizes the null device by its name.
    return !file || file.startsWith('~') || file === 'nul' || file === os.devNull ? [] : [[name, path.resolve(file)]];
  });
  return Object.fromEntries(variables);
}

export function findNamedIndexes(installer: InstallerName, folder: string): PackageIndex[] {
  return searchSettings(listSettings(installer, folder, installer === 'uv' ? flattenUvFile : readSettings));
}

/**
 * Lists the indexes in all of uv's files, of which uv reads only some: one in a project, and none of a workspace's member.
 * Omits those that a variable overrides on purpose.
 */
export function findUvFileIndexes(folder: string): PackageIndex[] {
  const { UV_DEFAULT_INDEX, UV_INDEX_URL, UV_INDEX = '' } = process.env;
  if (UV_DEFAULT_INDEX || UV_INDEX_URL) return [];
  const names = UV_INDEX.split(/\s+/).flatMap((index) => /^([\w.-]+)=/.exec(index)?.[1] ?? []);
  return searchSettings(listUvFiles(folder).map((file) => [file, flattenUvFile(file, names)]));
}

/** pip does not read a file beside the requirements, but its author expects that. */
export function findIndexesBeside(folder: string): PackageIndex[] {
  const files = ['pip.conf', 'pip.ini'].map((name) => path.join(folder, name)).filter(isFile);
  return searchSettings(files.map((file) => [file, readSettings(file)]));
}

function searchSettings(settings: readonly Setting[]): PackageIndex[] {
  return settings.flatMap(([place, contents]) => {
    const values = contents.match(INDEX_KEY) ?? [];
    return (values.join('\n').match(/\b(?:https?|file):\/\/[^\s"']+/g) ?? []).map((url) => createIndex(url, place));
  });
}

/** Returns a line `key = value` for each string. Omits sources and explicit indexes, which serve only single packages. */
function flattenUvFile(file: string, omittedIndexes: readonly unknown[] = []): string {
  const flatten = ({ sources: _, ...table }: Table): string[] => {
    if (table.explicit === true || omittedIndexes.includes(table.name)) return [];
    return Object.entries(table).flatMap(([key, value]) => [
      ...listStrings(value).map((string) => `${key} = ${string}`),
      ...listTables(value).flatMap(flatten),
    ]);
  };
  return flatten(path.basename(file) === 'pyproject.toml' ? readToml(file, 'tool', 'uv') : readToml(file)).join('\n');
}

/** The cache key has this text. If it changed, unpinned packages would be installed again, and a job could run again. */
function readSettings(file: string): string {
  const text = removeComments(readText(file)).replace(/^\s*;.*/gm, '');
  if (path.basename(file) !== 'pyproject.toml') return text;
  return splitTables(text)
    .filter((table) => /^\s*\[+tool\.uv\b/.test(table))
    .join('');
}

/** @see https://docs.astral.sh/uv/concepts/configuration-files/ */
export function listUvFiles(folder: string): string[] {
  const { UV_CONFIG_FILE: file, UV_NO_CONFIG: isDisabled = '' } = process.env;
  if (file) return [path.resolve(file)];
  if (/^(?:1|true)$/i.test(isDisabled)) return [];
  return [
    ...listFilesUpward(folder, 'uv.toml', 'pyproject.toml'),
    ...listConfigFolders().map((configFolder) => path.join(configFolder, 'uv', 'uv.toml')),
  ];
}

/** @see https://pip.pypa.io/en/stable/topics/configuration/#location */
function listPipFiles(): string[] {
  const { PIP_CONFIG_FILE: file, VIRTUAL_ENV: environment } = process.env;
  if (file === os.devNull || file === 'nul') return [];

  const name = process.platform === 'win32' ? 'pip.ini' : 'pip.conf';
  const library = path.join('Library', 'Application Support');
  const parents = [...listConfigFolders(), os.homedir(), path.join(os.homedir(), library), path.join('/', library)];
  const folders = [...parents.map((parent) => path.join(parent, 'pip')), path.join(os.homedir(), '.pip'), '/etc'];
  return [
    ...(file ? [file] : []),
    ...[...folders, ...(environment ? [environment] : [])].map((folder) => path.join(folder, name)),
  ];
}

function listConfigFolders(): string[] {
  const { APPDATA, PROGRAMDATA, XDG_CONFIG_HOME, XDG_CONFIG_DIRS } = process.env;
  if (process.platform === 'win32') return [APPDATA, PROGRAMDATA].flatMap((folder) => folder ?? []);
  return [XDG_CONFIG_HOME || path.join(os.homedir(), '.config'), ...(XDG_CONFIG_DIRS || '/etc/xdg').split(':'), '/etc'];
}
