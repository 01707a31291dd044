/** Finds the lists of packages that synthesis does not read. Installing them now would run a deployed job again. */
import * as fs from 'fs';
import * as path from 'path';
import { Warning } from './file-warnings';
import { PythonSource, resolvePath, resolveRoot } from '../python/sources';
import { isFile, listFoldersUpward, readText, removeComments } from '../python/text-files';
import { listStrings, parseToml } from '../python/toml';

const NAMES = ['requirements.txt', 'pyproject.toml'];

/** Applies only to a handler without packages. */
export function findSkippedRequirements(source: PythonSource): Warning[] {
  const chosen = source.requirements === undefined ? undefined : resolvePath(source.requirements);
  const root = resolveRoot(source);
  const files = chosen === undefined ? listCandidates(resolvePath(source.pythonFile), root) : [chosen];

  return files.filter(listsPackages).flatMap((file) => {
    const fixes = listFixes(file);
    if (file !== chosen && path.dirname(file) !== root) {
      fixes.push('Set requirements to that file, because it is not directly in root.');
    } else if (file !== chosen && isToml(file) && isFile(path.join(root, 'requirements.txt'))) {
      fixes.push('Delete the empty requirements.txt beside it, which takes precedence.');
    }
    if (fixes.length === 0) return [];

    const message =
      `${file} lists packages, but none are installed. ${fixes.join(' ')} ` +
      'If a layer or Lambda provides them, acknowledge this warning.';
    return [{ id: 'requirementsNotInstalled', message }];
  });
}

/** Lists the files with one of the names, in any case, from the entry's folder up to the root. */
function listCandidates(entry: string, root: string): string[] {
  const folders = listFoldersUpward(path.dirname(entry));
  return folders
    .slice(0, folders.indexOf(root) + 1)
    .flatMap((folder) => fs.readdirSync(folder).map((name) => path.join(folder, name)))
    .filter((file) => NAMES.includes(path.basename(file).toLowerCase()) && isFile(file));
}

function listsPackages(file: string): boolean {
  const text = readText(file).replace(/\r/g, '\n');
  if (!isToml(file)) return removeComments(text).trim() !== '';
  return listStrings(parseToml(text, 'project').dependencies).length > 0;
}

function listFixes(file: string): string[] {
  const name = path.basename(file);
  const fixes: string[] = [];
  if (name !== name.toLowerCase()) fixes.push(`Rename it to ${name.toLowerCase()}.`);
  if (isToml(file) && readText(file).includes('\r')) {
    fixes.push('Save it with LF line endings, because TOML does not allow CR.');
  }
  return fixes;
}

function isToml(file: string): boolean {
  return path.extname(file).toLowerCase() === '.toml';
}
