/** Finds a hidden file that a folder would publish, although the app probably does not mean to. */
import { CompileGlob, createExcludeTest } from '../file-pattern';

/** These usually hold secrets, except for the templates that projects commit. */
const PRIVATE = [
  '.env{,rc,~,[._-]*}',
  '!.env*.{dist,example,sample,template}',
  '.{git,hg,svn}',
  '.{aws,docker,kube,ssh,terraform}',
  '.{dev.vars,git-credentials,htpasswd,netrc,npmrc,pypirc,yarnrc.yml}',
];

/** Such a file is usually on some machines only, and the pattern also deletes the object of an earlier release. */
export function excludesPrivateFile(pattern: string, compile: CompileGlob): boolean {
  return createExcludeTest(PRIVATE, compile)(pattern.replace(/^(?:\*\*)?\/|\*$/g, ''));
}

/**
 * A wildcard skips a name with a leading dot, so `private/**` misses `private/.key`. This puts a character before the
 * dot, from Unicode's private use area.
 */
const unhide = (text: string): string => text.replace(/(?<=^|^!|\/)\./g, '\uE000.');

/**
 * | a hidden file                                   | is        |
 * |-------------------------------------------------|-----------|
 * | that a pattern with `!` and a dot names         | published |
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
  const hidden = files.filter((name) => /(?:^|\/)\./.test(name)).sort();
  if (hidden.length === 0) return undefined;

  const naming = exclude.filter((pattern) => /^!(?:.*\/)?\./.test(pattern));
  const isPrivate = createExcludeTest([...PRIVATE, ...naming], compile);
  const isNamed = createExcludeTest(
    naming.map((pattern) => pattern.slice(1)),
    compile,
  );
  const isCovered = createExcludeTest(exclude.map(unhide), compile);

  const isUnwanted = (name: string): boolean => isPrivate(name) || (isCovered(unhide(name)) && !isNamed(name));
  const file = hidden.find(isUnwanted);
  if (file === undefined) return undefined;

  // Offer one pattern for a whole hidden folder, such as `.git`.
  const starts = [...file.matchAll(/(?:^|\/)\.[^/]*/g)].map(({ 0: name, index }) => file.slice(0, index + name.length));
  const pattern = (starts.find(isUnwanted) ?? file).replace(/[[*?]/g, '[$&]');

  const cause = isPrivate(file) ? 'It often holds secrets' : 'Wildcards in exclude skip hidden names';
  return (
    `The file "${file}" would be published. ${cause}. Add "${pattern}" to exclude, or "!${pattern}" to publish it. ` +
    'If it is already deployed, only exclude deletes it at once, and you should rotate its secrets.'
  );
}
