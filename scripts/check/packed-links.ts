/**
 * Checks the Markdown files of an unpacked tarball: `tsx scripts/check/packed-links.ts FOLDER`. Each relative link
 * resolves inside the package, and each link to the version's tag resolves in the repository.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isBroken, isRelative, listLinks } from '../build/markdown-links';
import { locateTag } from '../build/registry-readme';

/** @param root the folder of the unpacked package */
export function listBrokenLinks(root: string): string[] {
  const tags = Object.values(locateTag(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))));
  const listProblems = (page: string, link: string): string[] => {
    if (isRelative(link)) {
      return isBroken(page, link, root) ? [`${page} links to ${link}, which the package lacks.`] : [];
    }
    const tag = tags.find((one) => link.startsWith(one));
    if (tag === undefined || !isBroken('README.md', link.slice(tag.length))) return [];
    return [`${page} links to ${link}, which the repository lacks.`];
  };
  // The pages of bundled dependencies are their authors'.
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md') && !file.startsWith('node_modules/'))
    .flatMap((page) => listLinks(readFileSync(join(root, page), 'utf8')).flatMap((link) => listProblems(page, link)));
}

if (require.main === module) {
  const problems = listBrokenLinks(process.argv[2] ?? '');
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length === 0 ? 0 : 1;
}
