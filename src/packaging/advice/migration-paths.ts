/**
 * Warns if a path to migrations, or a glob for other scripts that starts in the project, finds none in Lambda, such as
 * `lib/sql/*.sql`. TypeORM, Umzug and Postgrator then succeed. Any other wrong path fails the first invocation.
 */
import * as fs from 'fs';
import * as path from 'path';
import { Warning } from './file-warnings';
import { findMigrationFolder, readWithoutComments } from './missing-migrations';
import type { Bundle } from '../node/bundle';
import { FileList, findAncestorWith, toName } from '../shared/asset-files';

/** `file` has the path in its code. `pattern` is the rest of a glob, with its leading slash, or an empty string. */
type MigrationPath = Readonly<Record<'file' | 'folder' | 'pattern', string>>;

/** Stands for all files below one folder that have one extension. */
type Kind = Readonly<Record<'folder' | 'extension', string>>;

/** Matches the folder that a path starts in, and the quote after it. */
const START = /(?:__dirname|import\.meta\.dirname|process\.cwd\(\))(?:\s*[+,]\s*['"`]|\})/g;
const JOIN = /\b(?:join|resolve)\([^()]{0,999}\)/g;
/**
 * Matches a string that may be a relative path to a folder, or a glob, unless it is imported. Every repetition has a
 * limit, because a string of megabytes would otherwise overflow the stack.
 */
const PATH =
  /(?<!from |import\(|require\()['"`]((?:[\w.*-]{1,99}\/{1,2}){0,9}[\w-]{1,99})(\/[^'"`\s$*]{0,99}\*[^'"`\s$]{0,99})?\/?['"`]/g;

const SCRIPT_FILE = /(?<!\.d)\.([cm]?[jt]s|sql)$/i;
const MIGRATION = 'migration';

/** Paths and files are compared by the name of a folder, in any spelling. */
const toTopic = (folder: string): string => path.posix.basename(folder).toLowerCase().replace(/s$/, '');

/** @param sources the author's files in the bundle */
export function findWrongPaths(bundle: Bundle, sources: FileList): Record<'ofMigrations' | 'ofOthers', Warning[]> {
  const paths = groupByTopic([...sources.values()].flatMap(listPaths));
  const bundled = groupByTopic(listKinds([...sources.keys()]));
  const deployed = groupByTopic(listKinds(bundle.files.map(({ name }) => name)));

  const warn = (topic: string): Warning[] => {
    const written = paths.get(topic) ?? [];
    // Any file in a folder of migrations is one, even if the glob has the wrong extension.
    const isMeant = (kind: Kind): boolean =>
      topic === MIGRATION || written.some((candidate) => allows(candidate, kind));
    return bundled.get(topic)?.some(isMeant)
      ? []
      : findWrongPath(bundle, written, deployed.get(topic)?.filter(isMeant));
  };

  const others = [...paths.keys()].filter((topic) => topic !== MIGRATION);
  return { ofMigrations: warn(MIGRATION), ofOthers: others.flatMap(warn) };
}

function findWrongPath({ source, depth }: Bundle, paths: MigrationPath[], deployed: readonly Kind[] = []): Warning[] {
  const home = path.dirname(source.entry);
  const bundleFolder = toName(path.resolve(home, '../'.repeat(depth)), home);
  const [written] = paths;
  // A configuration often has one path for the sources, and one for the compiled files.
  if (
    written === undefined ||
    paths.some((candidate) => deployed.some((kind) => finds(candidate, kind, bundleFolder)))
  ) {
    return [];
  }

  const kind = deployed.find((candidate) => allows(written, candidate)) ?? deployed[0];
  const name = path.posix.basename(written.folder);
  const isMigration = toTopic(name) === MIGRATION;
  const inProject = !kind && (isMigration ? findMigrationFolder(source.entry, name) : findScriptFolder(written));
  const folder = inProject
    ? toName(home, inProject)
    : kind && (written.folder.includes('*') ? toGlob(deployed, depth, name) : kind.folder);
  if (folder === undefined) return [];

  const pattern = kind === undefined || allows(written, kind) ? written.pattern : `/**/*.${kind.extension}`;
  const message =
    `The path ${path.posix.normalize(written.folder + written.pattern)} finds no ${isMigration ? MIGRATION : 'file'} ` +
    `in Lambda, and some tools then succeed. ${kind === undefined ? `Add ${JSON.stringify(folder)} to files. ` : ''}` +
    `Write the path as path.join(__dirname, ${JSON.stringify(folder + pattern)}), because __dirname is the entry's ` +
    'folder in every module. If the files are TypeScript, bundle them as docs/ready-made/migration-tools.md shows.';
  return [{ id: 'fileNotDeployed', message }];
}

/** Returns a glob for all these folders. If it can, it names their top folder, which keeps it out of the packages. */
function toGlob(kinds: readonly Kind[], depth: number, name: string): string {
  const tops = new Set(kinds.map(({ folder }) => /^(?:\.\.\/)*[^/]*[^./]\//.exec(folder)?.[0]));
  const [top] = tops.size === 1 ? tops : [];
  return `${top ?? '../'.repeat(depth)}**/${name}`;
}

/** Returns the folder of scripts that the path leads to before bundling, unless its other files may be secrets. */
function findScriptFolder(written: MigrationPath): string | undefined {
  const here = path.dirname(written.file);
  const isBeside = written.folder.startsWith('.') || fs.existsSync(path.resolve(here, written.folder));
  const start = isBeside ? here : (findAncestorWith(here, 'package.json') ?? here);
  const found = path.resolve(start, written.folder);

  try {
    const files = fs
      .readdirSync(found, { recursive: true, withFileTypes: true })
      .filter((entry) => !entry.isDirectory());
    const names = files.map(({ name }) => `./${name}`);
    const isSafe = names.every((name) => /\.(?:[cm]?[jt]s|sql|md)$/i.test(name));
    return isSafe && listKinds(names).some((kind) => allows(written, kind)) ? found : undefined;
  } catch {
    return undefined;
  }
}

function listPaths(file: string): MigrationPath[] {
  const code = readWithoutComments(file);
  const joined = code.replace(START, "'./").replace(JOIN, (call) => call.replace(/['"],\s*['"]/g, '/'));
  const paths = [...joined.matchAll(PATH)].map(([, folder = '', pattern = '']) => ({ file, folder, pattern }));
  // The word alone may be the name of a table, and `assets/*.js` may be a key in S3.
  return paths.filter(({ folder, pattern }) =>
    toTopic(folder) === MIGRATION
      ? folder.includes('/') || pattern !== ''
      : pattern !== '' && /^(?:\.\.?|lib|src|dist|build)\//.test(folder),
  );
}

function listKinds(names: readonly string[]): Kind[] {
  const kinds = new Map<string, Kind>();
  for (const name of names) {
    const [, extension] = SCRIPT_FILE.exec(name) ?? [];
    for (const { index } of name.matchAll(/\//g)) {
      const folder = name.slice(0, index);
      if (extension) kinds.set(`${folder}/${extension}`, { folder, extension });
    }
  }
  return [...kinds.values()];
}

function groupByTopic<T extends { readonly folder: string }>(all: readonly T[]): Map<string, T[]> {
  const groups = new Map(all.map(({ folder }): [string, T[]] => [toTopic(folder), []]));
  for (const item of all) groups.get(toTopic(item.folder))?.push(item);
  return groups;
}

/** A path may start at the asset's root or at the bundle. Only its part before the first wildcard is compared. */
function finds(written: MigrationPath, kind: Kind, bundleFolder: string): boolean {
  const [base = ''] = `${written.folder}/`.split('*');
  const location = path.posix.join('/task', bundleFolder, kind.folder, '/');
  const isReached = ['', bundleFolder].some((start) => location.startsWith(path.posix.join('/task', start, base)));
  return isReached && allows(written, kind);
}

/** Only a pattern that names plain extensions, and not this one, excludes it. */
function allows({ pattern }: MigrationPath, { extension }: Kind): boolean {
  return !/\.\{?[a-z]{2}/.test(pattern) || pattern.includes(extension);
}
