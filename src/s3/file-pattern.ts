/** Patterns for files, such as `*.html`, for the construct that checks them and for its function. */

/**
 * `*` matches anything except a slash, and `**` also matches slashes. A pattern without a slash matches the last part
 * of a path.
 */
export function compilePattern(glob: string): RegExp {
  const wildcards: Readonly<Record<string, string>> = { '**/': '(?:.*/)?', '**': '.*', '*': '[^/]*' };
  const source = glob
    .replace(/[.+^${}()|[\]\\?]/g, '\\$&')
    .replace(/\*\*\/|\*\*|\*/g, (stars) => wildcards[stars] ?? stars);
  return new RegExp(`${glob.includes('/') ? '^' : '(?:^|/)'}${source}$`, 's');
}

/** Compiles a glob as aws-cdk-lib does for assets: minimatch with `matchBase`. */
export type CompileGlob = (glob: string) => (path: string) => boolean;

/**
 * Returns a test for `exclude`. It follows the rules of a CDK asset: the last matching pattern decides, `!`
 * includes a path again, and an excluded directory excludes all of its files. In addition, a pattern that
 * begins with a slash matches from the root only.
 */
export function createExcludeTest(patterns: readonly string[], compile: CompileGlob): (name: string) => boolean {
  const rules = patterns
    .map((pattern) => {
      const [, negation, root, glob = ''] = /^(!?)(\/?)(.*)$/s.exec(pattern) ?? [];
      const isRootOnly = root === '/' && !glob.includes('/');
      return { excludes: negation === '', isRootOnly, matches: compile(glob) };
    })
    .reverse();

  const isExcluded = (path: string): boolean =>
    rules.find(({ isRootOnly, matches }) => !(isRootOnly && path.includes('/')) && matches(path))?.excludes ?? false;

  // Many files share a directory, so each is tested once.
  const directories = new Map<string, boolean>();
  const isInExcludedDirectory = (path: string): boolean => {
    const end = path.lastIndexOf('/');
    if (end < 0) return false;

    const directory = path.slice(0, end);
    const result = directories.get(directory) ?? (isInExcludedDirectory(directory) || isExcluded(directory));
    directories.set(directory, result);
    return result;
  };

  return (name) => rules.length > 0 && (isInExcludedDirectory(name) || isExcluded(name));
}
