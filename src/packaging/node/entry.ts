/** Resolves the file that is passed to `ProviderHandler.fromEntry`. */
import * as fs from 'fs';
import * as path from 'path';
import { fileURLToPath } from 'url';
import { IConstruct } from 'constructs';
import { misuse, spellName } from '../../private/checks';
import { suggestForOtherLanguage } from '../shared/asset-handler';

/** TypeScript comes first, because a compiled file next to its source may be stale. */
const EXTENSIONS = ['.ts', '.mts', '.cts', '.tsx', '.js', '.mjs', '.cjs', '.jsx'];

const OTHER_LANGUAGE = /\.(?:py|rb|go|java|cs)$/;

/** Returns the real path of the entry, so that hashes do not depend on symbolic links. */
export function resolveEntry(scope: IConstruct, entry: string, isJob: boolean): string {
  // An ES module has no `__dirname`, so it passes a URL, as a string or an object.
  const location = String(entry);
  const base = path.resolve(location.startsWith('file:') ? fileURLToPath(location) : location);
  const candidates = [base, ...EXTENSIONS.map((extension) => base + extension)];
  const found = candidates.find((candidate) => fs.existsSync(candidate) && fs.statSync(candidate).isFile());

  if (OTHER_LANGUAGE.test(found ?? base)) {
    const fix = base.endsWith('.py')
      ? `Use ProviderHandler.${spellName('fromPython')}.`
      : suggestForOtherLanguage(isJob);
    throw misuse(scope, `The handler entry ${base} is not JavaScript or TypeScript. ${fix}`);
  }

  if (found !== undefined) return fs.realpathSync(found);
  throw misuse(
    scope,
    `The handler entry ${base} was not found, with or without an extension (${EXTENSIONS.join(', ')}). ` +
      'Correct the path.',
  );
}
