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

/** @param file the one that declares the dependencies */
export function validateEditables(
  resource: lambda.CfnFunction,
  file: string,
  own: FileList,
  packages: FileList,
): string[] {
  const missing = [...packages]
    .flatMap(([name, location]) => listLinkedModules(name, location))
    .find((module) => !isDeployed(module, own, packages) && isImported(module, own));
  if (missing === undefined) return [];

  // A layer or a file system may have the code.
  const { Layers: layers = [], FileSystemConfigs: fileSystems = [] } = resolveResource(resource).Properties ?? {};
  return [layers, fileSystems].flat().length > 0 ? [] : [describeSourceCode(file, missing)];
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

/** Among the author's files, it may be in any folder, because the handler can extend `sys.path`. */
function isDeployed(module: string, own: FileList, packages: FileList): boolean {
  const isModule = (part = ''): boolean => part === module || part === `${module}.py`;
  const isOwn = [...own.keys()].some((name) => name.split('/').some(isModule));
  return isOwn || [...packages.keys()].some((name) => isModule(name.split('/')[0]));
}

/** A handler may depend on a member only for that member's own dependencies. */
function isImported(module: string, own: FileList): boolean {
  const statement = new RegExp(`^[ \\t]*(?:from +|import +(?:[\\w., ]+, *)?)${module}\\b`, 'm');
  const sources = [...own].filter(([name]) => name.endsWith('.py'));
  return sources.some(([, file]) => statement.test(`${readText(file)}\n`.replace(OPTIONAL_BLOCK, '')));
}
