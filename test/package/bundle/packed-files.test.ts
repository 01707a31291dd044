/** The check of the tarball finds what it is meant to find. scripts/check/package.sh runs it on the real one. */
import { readFileSync } from 'node:fs';
import { listDeclarationProblems, listProblems } from '../../../scripts/check/packed-files';
import { listBrokenLinks } from '../../../scripts/check/packed-links';
import { aFolder, removeTemporaryFolders } from '../../src/support';

afterAll(removeTemporaryFolders);

test('a bundle must carry the license of each package in it', () => {
  const bundle = { 'assets/aws-call/index.js': '' };
  const licenses = { 'assets/aws-call/LICENSES.txt': readFileSync('assets/aws-call/LICENSES.txt', 'utf8') };

  expect(listProblems(aFolder(bundle))).toEqual([expect.stringMatching(/contains valibot .*, but not its license/)]);
  expect(listProblems(aFolder({ ...bundle, ...licenses }))).toEqual([]);
});

test('a bundle of unknown origin is reported', () => {
  expect(listProblems(aFolder({ 'assets/new/index.js': '' }))).toEqual([
    expect.stringContaining('contents are unknown'),
  ]);
});

test('code and types may import only packed files, Node.js and the peers', () => {
  const root = aFolder({
    'lib/a.js': 'require("./b"); require("./gone"); require("node:fs"); require("aws-cdk-lib/aws-s3"); require("zod");',
    'lib/a.d.ts': 'export * from "./b";',
    'lib/b.js': '',
  });

  expect(listProblems(root).map((problem) => problem.split(',')[0])).toEqual([
    'lib/a.d.ts imports ./b',
    'lib/a.js imports ./gone',
    'lib/a.js imports zod',
  ]);
});

test('an entry point must reach each declaration file, through any kind of import', () => {
  const exports = { '.': './lib/index.js', './local': { types: './lib-node/local.d.ts', default: './lib-node/a.js' } };
  const root = aFolder({
    'package.json': JSON.stringify({ exports }),
    'lib/index.js': 'require("./private");',
    'lib/index.d.ts': 'export * from "./folder";',
    'lib/folder/index.d.ts': 'import type { A } from "../type"; export type B = A | import("../inline").C;',
    'lib/type.d.ts': '',
    'lib/inline.d.ts': '',
    'lib/private.d.ts': 'export * from "./type";',
    'lib-node/local.d.ts': '',
  });

  expect(listDeclarationProblems(root)).toEqual(['lib/private.d.ts is packed, but no entry point reaches it.']);
});

test('a relative link must resolve in the package, and a link to the tag in the repository', () => {
  const tag = 'https://github.com/acme/kit/blob/v1.2.3';
  const working = ['#a', '../API.md#kit.B', `${tag}/CONTRIBUTING.md#rules`, 'https://example.com/gone.md'];
  const broken = ['#gone', '../API.md#gone', '../CONTRIBUTING.md', '../..', `${tag}/gone.md`, `${tag}/README.md#gone`];
  const root = aFolder({
    'package.json': JSON.stringify({ version: '1.2.3', repository: { url: 'https://github.com/acme/kit.git' } }),
    'API.md': '## B <a name="B" id="kit.B"></a>',
    'docs/a.md': `# A\n${[...working, ...broken].map((link) => `[a](${link})`).join('\n')}\n<img src="gone.png">`,
  });

  expect(listBrokenLinks(root)).toEqual(
    [...broken, 'gone.png'].map((link) => expect.stringContaining(`docs/a.md links to ${link}, which`)),
  );
});
