import { readdirSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Lists the files that the CDK packs for an asset: every file below the folder, following symbolic links.
 *
 * @param ancestors the enclosing folders, which a symbolic link may point back to
 */
export function listFiles(folder: string, ancestors: readonly string[] = []): string[] {
  const real = realpathSync(folder);
  if (ancestors.includes(real)) return [];

  return readdirSync(folder)
    .sort()
    .flatMap((name) => {
      const found = statSync(join(folder, name), { throwIfNoEntry: false });
      if (found?.isDirectory() !== true) return found === undefined ? [] : [name];
      return listFiles(join(folder, name), [...ancestors, real]).map((inner) => `${name}/${inner}`);
    });
}
