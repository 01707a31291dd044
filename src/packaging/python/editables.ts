/**
 * Rejects an editable dependency whose code is not deployed. Without a lock, uv installs a member of a workspace as a
 * link to its folder on this machine.
 *
 * It reads the links themselves, because the cache keeps no `direct_url.json`.
 *
 * @see https://peps.python.org/pep-0660/
 */
import * as fs from 'fs';
import * as path from 'path';
import type * as lambda from 'aws-cdk-lib/aws-lambda';
import { describeSourceCode } from './requirements';
import { readText } from './text-files';
import { resolveResource } from '../../private/template-graph';
import type { FileList } from '../shared/asset-files';

/** The name of a link, such as `shared.pth` from uv, `_editable_impl_shared.pth` or `__editable__.shared-1.pth`. */
const PATH_FILE = /^(?:__editable__\.|_editable_impl_|_)?(\w+)[^/]*\.pth$/;

/** For a project without `src`, setuptools writes a module that maps each name to its folder. */
const FINDER = /^__editable___\w+_finder\.py$/;

/** Matches a block whose imports may fail, or never run. */
const OPTIONAL_BLOCK = /^([ \t]*)(?:try|if [\w.]*TYPE_CHECKING):.*\n(?:\1[ \t].*\n|\n)*/gm;

/** Without one of these, Python finds a module only in the root of the asset. */
const EXTENDS_SEARCH_PATH = /sys\.path|from sys import|addsitedir|PYTHONPATH/;

/** @param file the one that declares the dependencies */
export function validateEditables(
  resource: lambda.CfnFunction,
  file: string,
  own: FileList,
  packages: FileList,
): string[] {
  const linked = [...packages].flatMap(([name, location]) => listLinkedModules(name, location));
  if (linked.length === 0) return [];

  // A layer or a file system may have the code.
  const { Layers = [], FileSystemConfigs = [], Environment = {} } = resolveResource(resource).Properties ?? {};
  if ([Layers, FileSystemConfigs].flat().length > 0) return [];

  const files = [...own].filter(([name]) => name.endsWith('.py'));
  const sources = new Map(files.map(([name, location]) => [name, readText(location)]));
  const mayExtendPath = [...sources.values(), JSON.stringify(Environment)].some((source) =>
    EXTENDS_SEARCH_PATH.test(source),
  );
  const inRoot = [...own.keys(), ...packages.keys()].flatMap((name) => name.split('/', 1));
  const inFolders = mayExtendPath ? [...own.keys()].flatMap((name) => name.split('/')) : [];
  const isDeployed = (module: string): boolean => [...inRoot, ...inFolders].some((name) => isModule(name, module));

  const missing = linked.find((module) => !isDeployed(module) && isImported(module, sources));
  return missing === undefined ? [] : [describeSourceCode(file, missing)];
}

/** Lists the top-level modules that an installed file links to, if it is a link. */
function listLinkedModules(name: string, file: string): string[] {
  if (FINDER.test(name)) {
    const [mapping = ''] = /^MAPPING\b.*/m.exec(readText(file)) ?? [];
    return [...mapping.matchAll(/'(\w+)[\w.]*': /g)].map(([, module = '']) => module);
  }

  const [, project] = PATH_FILE.exec(name) ?? [];
  if (project === undefined) return [];

  const lines = readText(file).split('\n');
  const folders = lines.filter((line) => path.isAbsolute(line));
  // All checkouts share the cache, so the link may be to one that no longer exists.
  return folders.flatMap((folder) => [project, ...(fs.existsSync(folder) ? listModules(folder) : [])]);
}

/** A namespace package has no `__init__.py`, so outside `src`, it looks like any other folder. */
function listModules(folder: string): string[] {
  const isSource = path.basename(folder) === 'src';
  return fs
    .readdirSync(folder)
    .filter((name) => /^\w+(?:\.py)?$/.test(name))
    .filter((name) => isSource || name.endsWith('.py') || fs.existsSync(path.join(folder, name, '__init__.py')))
    .map((name) => path.basename(name, '.py'));
}

function isModule(name: string, module: string): boolean {
  return name === module || name === `${module}.py`;
}

/** A handler may depend on a member only for that member's own dependencies, so the member's files do not count. */
function isImported(module: string, sources: ReadonlyMap<string, string>): boolean {
  const statement = new RegExp(`^[ \\t]*(?:from +|import +(?:[\\w., ]+, *)?)${module}\\b`, 'm');
  const outside = [...sources].filter(([name]) => !name.split('/').includes(module));
  return outside.some(([, source]) => statement.test(`${source}\n`.replace(OPTIONAL_BLOCK, '')));
}
