/** Finds the file that a relative path in a source map stands for. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize, resolve, sep } from 'node:path';

/** Hidden folders, packages, and the CDK's copies of assets. */
const SKIPPED_FOLDER = /^\.|^node_modules$|^asset\./;

export class ProjectFiles {
  /** Listed on demand, because most paths start at the working directory. */
  private all: readonly string[] | undefined;

  public constructor(private readonly workingDirectory: string) {}

  /**
   * Of the files whose path ends in `path`, prefers those with the same content, and then the one to which `path` leads
   * from the working directory.
   *
   * @returns undefined if no file or several files remain
   */
  public find(path: string, content: string | undefined): string | undefined {
    const hasContent = (file: string): boolean => content === undefined || readFileSync(file, 'utf8') === content;
    const nearest = [resolve(this.workingDirectory, path)].find((file) => existsSync(file));
    if (nearest !== undefined && hasContent(nearest)) return nearest;
    const ending = normalize(sep + path);
    this.all ??= listProject(findRepository(this.workingDirectory) ?? this.workingDirectory);
    const named = this.all.filter((file) => file.endsWith(ending));
    return findOnly(named.filter(hasContent)) ?? nearest ?? findOnly(named);
  }
}

function findOnly(files: readonly string[]): string | undefined {
  return files.length === 1 ? files[0] : undefined;
}

/** In a monorepo, handlers are often in a package beside the app. */
function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder;
  return dirname(folder) === folder ? undefined : findRepository(dirname(folder));
}

function listProject(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
      if (!entry.isDirectory()) return entry.isFile() ? [join(folder, entry.name)] : [];
      return SKIPPED_FOLDER.test(entry.name) ? [] : listProject(join(folder, entry.name));
    });
  } catch {
    // Another user may own the folder, as with the volume of a container.
    return [];
  }
}
