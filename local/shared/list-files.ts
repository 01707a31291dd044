import { readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Lists the files that the CDK packs for an asset: every file below the folder, following symbolic links.
 *
 * @param isSkipped selects subfolders to leave out, by their path
 * @param ancestors the enclosing folders, which a symbolic link may point back to
 */
export function listFiles(
  folder: string,
  isSkipped?: (subfolder: string) => boolean,
  ancestors: readonly string[] = [],
): string[] {
  const real = realpathSync(folder);
  if (ancestors.includes(real)) return [];

  return readdirSync(folder)
    .sort()
    .flatMap((name) => {
      const path = join(folder, name);
      const found = statSync(path, { throwIfNoEntry: false });
      if (found?.isDirectory() !== true) return found === undefined ? [] : [name];
      if (isSkipped?.(path)) return [];
      return listFiles(path, isSkipped, [...ancestors, real]).map((inner) => `${name}/${inner}`);
    });
}
