/** Finds a file that a folder would publish, although the app probably does not mean to. */
import { findSecretPart, mayHoldSecrets } from '../../packaging/shared/secret-files';
import { CompileGlob, createExcludeTest } from '../file-pattern';

/** Stands for every name that may hold secrets. No path contains it. */
const SECRETS = '\0';

/** Such a file is usually on some machines only, and the pattern also deletes the object of an earlier release. */
export function excludesPrivateFile(pattern: string): boolean {
  return findSecretPart(pattern.replace(/\*$/, '')) !== undefined;
}

/**
 * A wildcard skips a name with a leading dot, so `private/**` misses `private/.key`. This puts a character before the
 * dot, from Unicode's private use area.
 */
const unhide = (text: string): string => text.replace(/(?<=^|^!|\/)\./g, '\uE000.');

/**
 * | a file                                          | is        |
 * |-------------------------------------------------|-----------|
 * | that a pattern with `!` names, not only matches | published |
 * | that usually holds secrets                      | rejected  |
 * | that `exclude` would have if it were not hidden | rejected  |
 * | otherwise, such as `.well-known/security.txt`   | published |
 *
 * @param files those that `exclude` does not have
 * @returns the error
 */
export function findUnwantedFile(
  files: readonly string[],
  exclude: readonly string[],
  compile: CompileGlob,
): string | undefined {
  const suspects = files.filter((name) => /(?:^|\/)\./.test(name) || findSecretPart(name) !== undefined).sort();
  if (suspects.length === 0) return undefined;

  const naming = exclude.filter(
    (pattern) => /^!(?:.*\/)?\./.test(pattern) || (pattern.startsWith('!') && mayHoldSecrets(pattern.slice(1))),
  );
  const isPrivate = createExcludeTest([SECRETS, ...naming], (glob) =>
    glob === SECRETS ? mayHoldSecrets : compile(glob),
  );
  const isNamed = createExcludeTest(
    naming.map((pattern) => pattern.slice(1)),
    compile,
  );
  const isCovered = createExcludeTest(exclude.map(unhide), compile);

  const isUnwanted = (name: string): boolean => isPrivate(name) || (isCovered(unhide(name)) && !isNamed(name));
  const file = suspects.find(isUnwanted);
  if (file === undefined) return undefined;

  // Offer one pattern for a whole hidden folder, such as `.git`.
  const starts = [...file.matchAll(/(?:^|\/)\.[^/]*/g)].map(({ 0: name, index }) => file.slice(0, index + name.length));
  const pattern = (starts.find(isUnwanted) ?? file).replace(/[[*?]/g, '[$&]');
  // Without a slash, it would also publish the files of that name in other folders.
  const toPublish = pattern.includes('/') ? `!${pattern}` : `!/${pattern}`;

  const cause = isPrivate(file) ? 'It often holds secrets' : 'Wildcards in exclude skip hidden names';
  return (
    `The file "${file}" would be published. ${cause}. Add "${pattern}" to exclude, or "${toPublish}" to publish it. ` +
    'If it is already deployed, only exclude deletes it at once, and you should rotate its secrets.'
  );
}
