/** A release publishes the version that its tag and the changelog name, with names and READMEs that fit the registries. */
import { existsSync, readFileSync } from 'node:fs';
import { renderForPackage, renderForRegistry } from '../../scripts/build/registry-readme';
import { listOutdatedLines, listWrongNames, type Manifest } from '../../scripts/check/release';
import { findReleaseNotes } from '../../scripts/generate/release-notes';

const CHANGELOG = '# Changelog\n\n## 1.1.0\n\n### New\n* b\n\n## 1.0.0\n* a\n';

test('the notes are the newest section, with its subsections', () => {
  expect(findReleaseNotes('v1.1.0', '1.1.0', CHANGELOG)).toBe('### New\n* b');
});

test.each([
  ['a tag for another version', 'v1.0.0', '1.1.0', 'the version is 1.1.0'],
  ['a version that the changelog lacks', 'v1.2.0', '1.2.0', 'must begin with a section "## 1.2.0"'],
  ['a version that was already released', 'v1.0.0', '1.0.0', 'must begin with a section "## 1.0.0"'],
])('%s is rejected', (_kind, tag, version, message) => {
  expect(() => findReleaseNotes(tag, version, CHANGELOG)).toThrow(message);
});

test('the current version can be released', () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));

  expect(findReleaseNotes(`v${version}`, version, readFileSync('CHANGELOG.md', 'utf8'))).not.toBe('');
});

describe('the README for registries', () => {
  const release = { version: '1.2.3', repository: { url: 'https://github.com/acme/kit.git' } };
  const render = (markdown: string, page = 'README.md'): string => renderForRegistry(page, markdown, release);
  const FILES = 'https://github.com/acme/kit/blob/v1.2.3';

  test.each(['\n', '\r\n'])('has the published text of each passage, with lines that end in %j', (newline) => {
    const markdown = [
      ...['a', '<!-- unpublished -->', 'gone', '<!-- end -->', 'b', '<!-- a comment -->'],
      ...['<!-- unpublished -->', 'clone', '', '<!-- published', 'npm install --save kit', '', '[c](c.md)', '-->', 'd'],
    ].join(newline);

    expect(render(markdown)).toBe(`a\nb\n<!-- a comment -->\nnpm install --save kit\n\n[c](${FILES}/c.md)\nd`);
  });

  test.each([
    ['has no end', '<!-- unpublished -->\na\n'],
    ['has no end before the next one', '<!-- unpublished -->\na\n<!-- unpublished -->\nb\n<!-- end -->\n'],
    ['has no beginning', 'a\n<!-- published\nb\n-->\n'],
    ['has an open comment', '<!-- unpublished -->\na\n<!-- published\nb\n'],
    ['has text beside a marker', '<!-- unpublished --> a\n<!-- end -->\n'],
  ])('is rejected if a passage %s', (_kind, markdown) => {
    expect(() => render(markdown)).toThrow(/^README.md: The marker "<!-- .*" is not part of a complete passage/);
  });

  test.each([
    ['[`A`](docs/a.md#b) and [c](examples)', `[\`A\`](${FILES}/docs/a.md#b) and [c](${FILES}/examples)`],
    ['[a](#install)', `[a](${FILES}/README.md#install)`],
    ['[a]: docs/a.md', `[a]: ${FILES}/docs/a.md`],
    ['![a](docs/a.svg)', '![a](https://raw.githubusercontent.com/acme/kit/v1.2.3/docs/a.svg)'],
    ['<img src="a.png">', '<img src="https://raw.githubusercontent.com/acme/kit/v1.2.3/a.png">'],
  ])('links %s to the tag', (markdown, expected) => {
    expect(render(markdown)).toBe(expected);
  });

  test("resolves a link from the README's own folder", () => {
    expect(render('[a](../docs/a.md)', 'python/README.md')).toBe(`[a](${FILES}/docs/a.md)`);
  });

  test.each(['[a](https://example.com/a.svg)', '`calls[0](a)`', '```ts\ncalls[0](a);\n```'])('keeps %j', (markdown) => {
    expect(render(markdown)).toBe(markdown);
  });

  describe.each([
    ['README.md', /^npm install .*cdk-custom-resource-kit(?: |$)/m],
    ['README.md', /`pip install cdk-custom-resource-kit cdk-custom-resource-kit-handler`/],
    ['python/README.md', /^pip install cdk-custom-resource-kit cdk-custom-resource-kit-handler$/m],
  ])('from %s', (page, command) => {
    const readme = render(readFileSync(page, 'utf8'), page);

    test('installs the package by name, and does not call it unpublished', () => {
      expect(readme).toMatch(command);
      expect(listOutdatedLines(page, readme, 'acme/kit')).toEqual([]);
    });

    test('links only to files that the tag has', () => {
      const files = readme.match(/(?<=\/v1\.2\.3\/)[^\s)"#]+/g) ?? [];

      expect(files).not.toEqual([]);
      expect(files.filter((file) => !existsSync(file))).toEqual([]);
    });
  });
});

describe('a page of the manual in the package', () => {
  const release = { version: '1.2.3', repository: { url: 'https://github.com/acme/kit.git' } };
  const render = (markdown: string): string => renderForPackage('docs/start/a.md', markdown, release);

  test.each(['#b', 'b.md#c', '../internals', '../b.svg', '../../API.md#b', '../../README.md'])(
    'keeps the link to %s, which is shipped',
    (link) => {
      expect(render(`[a](${link})`)).toBe(`[a](${link})`);
    },
  );

  test.each([
    ['[a](../../examples/README.md#b)', '[a](https://github.com/acme/kit/blob/v1.2.3/examples/README.md#b)'],
    ['<source srcset="b.png">', '<source srcset="https://raw.githubusercontent.com/acme/kit/v1.2.3/docs/start/b.png">'],
  ])('links %s to the tag', (markdown, expected) => {
    expect(render(markdown)).toBe(expected);
  });

  test('has the published text of each passage', () => {
    expect(render('<!-- unpublished -->\nclone\n<!-- published\ninstall\n-->\n')).toBe('install\n');
  });
});

describe('the check before a release', () => {
  const REPOSITORY = 'Acme-Labs/cdk-custom-resource-kit';
  const aManifest = (url: string, moduleName: string, groupId: string): Manifest => ({
    repository: { url },
    jsii: { targets: { go: { moduleName }, java: { maven: { groupId } } } },
  });

  test('rejects the names of another account, and accepts those that it proposes', () => {
    const placeholders = aManifest('https://github.com/a/kit.git', 'github.com/a/kit-go', 'io.github.acmelabs');
    const [url, moduleName, groupId] = [
      `https://github.com/${REPOSITORY}.git`,
      `github.com/${REPOSITORY}-go`,
      'io.github.acme-labs',
    ];

    expect(listWrongNames(placeholders, REPOSITORY)).toEqual([
      `.projenrc.ts: repositoryUrl is "https://github.com/a/kit.git". Set it to "${url}", and run npx projen.`,
      `.projenrc.ts: moduleName is "github.com/a/kit-go". Set it to "${moduleName}", and run npx projen.`,
      `.projenrc.ts: mavenGroupId is "io.github.acmelabs". Set it to "${groupId}", and run npx projen.`,
    ]);
    expect(listWrongNames(aManifest(url, moduleName, groupId), REPOSITORY)).toEqual([]);
  });

  test("reads the names from this project's package.json", () => {
    expect(listWrongNames(JSON.parse(readFileSync('package.json', 'utf8')), 'another/repository')).toHaveLength(3);
  });

  test.each([
    '<!-- unpublished -->',
    'The packages are on no registry.',
    'The package is not on npm.',
    'Until this package is on a registry, install it from a clone.',
    'pip install "$KIT"/*.whl',
    'npm ci && npm pack',
    'This sets `KIT` to your clone.',
    'npm install ../cdk-custom-resource-kit-1.2.3.tgz',
    'Add the repository `file://<clone>/dist/java`.',
    'github.com/a/cdk-custom-resource-kit-go/customresourcekit',
    'io.github.cdkcustomresourcekit:cdk-custom-resource-kit:1.2.3',
  ])('names the line of the manual with %j', (line) => {
    expect(listOutdatedLines('a.md', `# A\n${line}\n`, REPOSITORY)).toEqual([expect.stringMatching(/^a\.md:2: /)]);
  });

  test.each([
    'Deploy npm packages from a private registry.',
    'import io.github.cdkcustomresourcekit.AwsCall;',
    'io.github.acme-labs:cdk-custom-resource-kit:1.2.3',
    'github.com/Acme-Labs/cdk-custom-resource-kit-go/customresourcekit',
  ])('accepts %j', (line) => {
    expect(listOutdatedLines('a.md', line, REPOSITORY)).toEqual([]);
  });
});
