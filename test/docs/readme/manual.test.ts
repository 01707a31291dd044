/** The links, commands and quoted messages in README.md and docs/ match the repository. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { isBroken } from '../../../scripts/build/markdown-links';

const ROOT = path.join(__dirname, '..', '..', '..');
const PAGES = ['README.md', ...listFiles('docs', '.md')];
const { version, scripts } = JSON.parse(read('package.json'));

/** The beginnings of quotations whose words come from AWS, Node.js, jsii or the TypeScript compiler. */
const FOREIGN_QUOTES = [
  'CREATE_IN_PROGRESS',
  'UPDATE_IN_PROGRESS',
  'DELETE_IN_PROGRESS',
  'CREATE_FAILED',
  'UPDATE_FAILED',
  'DELETE_FAILED',
  'UPDATE_ROLLBACK_FAILED',
  'CloudFormation did not receive a response',
  'Received response status [FAILED]',
  'CustomResource attribute error',
  'Modifying service token',
  'Update of resource type',
  "'MemorySize' value failed to satisfy constraint",
  'Specified ReservedConcurrentExecutions',
  'CT.STEPFUNCTIONS.PR.',
  'Runtime exited without providing a reason',
  'The bucket you tried to delete is not empty',
  'Cannot exceed quota',
  'cdk watch',
  'cdk deploy --hotswap',
  'cdk drift',
  'cdk import',
  'cdk refactor',
  'LocalResource is not a constructor',
  'has no exported member',
  "type object 'type' has no attribute",
];

function read(file: string): string {
  return readFileSync(path.join(ROOT, file), 'utf8');
}

function listFiles(folder: string, extension: string): string[] {
  return readdirSync(path.join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(extension))
    .map((file) => path.join(folder, file));
}

function listMatches(content: string, pattern: RegExp): string[] {
  return [...content.matchAll(pattern)].map(([, group = '']) => group);
}

function readWithoutCodeBlocks(page: string): string {
  return read(page).replace(/^ *```[\s\S]*?^ *```$/gm, '');
}

/** Returns the parts of a quotation that this package writes. `…` stands for a value or for omitted words. */
function listOwnFragments(quote: string): string[] {
  if (FOREIGN_QUOTES.some((beginning) => quote.startsWith(beginning))) return [];
  // In a compiler error, only the expected type is ours.
  const expectedType = listMatches(quote, /(?:assignable to|exist in|required in) type '"?([\w ]+)/g);
  return (expectedType.length > 0 ? expectedType : quote.split('…')).map((part) => part.trim());
}

test('every relative link leads to an existing file and anchor', () => {
  const others = [
    'API.md',
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    'SECURITY.md',
    'bench/README.md',
    'test/aws/README.md',
    'RELEASING.md',
    ...['src', 'lambda', 'local', 'test', 'test/released'].map((folder) => `${folder}/README.md`),
  ];
  const examples = readdirSync(path.join(ROOT, 'examples'))
    .map((example) => path.join('examples', example, 'README.md'))
    .filter((page) => existsSync(path.join(ROOT, page)));
  const broken = [...PAGES, ...others, ...examples, 'examples/README.md'].flatMap((page) =>
    listMatches(readWithoutCodeBlocks(page).replace(/`.*?`/g, ''), /\]\((?!https?:)(.+?)\)/g)
      .filter((link) => isBroken(page, link))
      .map((link) => `${page}: ${link}`),
  );

  expect(broken).toEqual([]);
});

test('every page that code, an error or a test names exists', () => {
  const files = ['src', 'lambda', 'local', 'python/custom_resource_kit', 'test/lambda', 'test/lifecycles/scenarios']
    .flatMap((folder) => [...listFiles(folder, '.ts'), ...listFiles(folder, '.py')])
    .concat('API.md', 'CONTRIBUTING.md', 'python/README.md');
  const named = files.flatMap((file) =>
    listMatches(read(file), /(?<![\w/-])(docs\/[\w./-]+\.md(?:#[\w-]+)?)/g).map((page) => ({ file, page })),
  );

  expect(named).not.toEqual([]);
  expect(named.filter(({ page }) => isBroken('README.md', page))).toEqual([]);
});

describe('the guide', () => {
  const guide = PAGES.filter((page) => !/^docs.(internals|reference)/.test(page));

  test('has one port for the emulator', () => {
    const ports = guide.flatMap((page) =>
      listMatches(read(page), /(?:moto_server|--endpoint|ENDPOINT_URL)\W[^\n]*?[: ](\d{4})\b/g),
    );

    expect(new Set(ports)).toEqual(new Set(['4566']));
  });

  test('installs the ministack that is tested, and starts it only on loopback', () => {
    const find = (pattern: RegExp) => new Set(guide.flatMap((page) => listMatches(read(page), pattern)));

    expect(find(/pip install .*(ministack\S*)/g)).toEqual(
      new Set([read('test/emulators/ministack/requirements.txt').trim()]),
    );
    // BIND_HOST does not apply to its listeners for IoT and SFTP, which start if their packages are installed.
    expect(find(/^(?:AUTH=true |GATEWAY_PORT=\d+ )?((?:\w+=\S+ )*)ministack$/gm)).toEqual(
      new Set(['BIND_HOST=127.0.0.1 IOT_MTLS_ENABLED=0 SFTP_ENABLED=0 ']),
    );
  });
});

test('the index links to every page', () => {
  const linked = listMatches(read('docs/README.md'), /\]\((.+?\.md)/g).map((link) => path.join('docs', link));

  expect(PAGES.filter((page) => !page.endsWith('README.md') && !linked.includes(page))).toEqual([]);
});

describe('the commands', () => {
  const manual = PAGES.map(read).join('\n');

  test('run only scripts that package.json has', () => {
    expect(listMatches(manual, /npm run ([\w:-]+)/g).filter((script) => !(script in scripts))).toEqual([]);
  });

  test('install the version that package.json has', () => {
    const versions = listMatches(manual, /cdk-custom-resource-kit[-:](\d+\.\d+\.\d+)/g);

    expect(new Set(versions)).toEqual(new Set([version]));
  });

  test('work in PowerShell, or their page links to the form for it', () => {
    const onlyInBash = /\\$|^ *[A-Z_]+=|\b(?:source|grep|export) /m;
    // comparison.md runs this repository's tests, which need Linux.
    const pages = PAGES.filter((page) => !page.includes('comparison'));

    const unexplained = pages
      .filter((page) => listMatches(read(page), /```sh\n([^`]*)```/g).some((block) => onlyInBash.test(block)))
      .filter((page) => !read(page).includes('windows.md'));

    expect(unexplained).toEqual([]);
  });

  test('do not install the package by name, because it is on no registry', () => {
    const visible = manual.replace(/^<!-- published$[\s\S]*?^-->$/gm, '');

    expect(visible).not.toMatch(/(npm|pip) install( [\w@/-]+)* cdk-custom-resource-kit(?![\w-])/);
  });
});

test('each message that a troubleshooting heading or table quotes occurs in the source', () => {
  const source = ['src', 'lambda']
    .flatMap((folder) => listFiles(folder, '.ts').map(read))
    .join('\n')
    .replace(/^ *(\/\/|\/?\*).*$/gm, '') // Comments are not messages.
    .replace(/['"`] \+\s+['"`]/g, '') // Join strings that span several lines.
    .replace(/\\`/g, '`');
  const troubleshooting = readWithoutCodeBlocks('docs/operate/troubleshooting.md');
  const quotes = [
    ...listMatches(troubleshooting, /^## (.*)$/gm),
    ...listMatches(troubleshooting, /^\| (`.*?`) \|/gm),
  ].flatMap((line) => listMatches(line, /`(.+?)`/g));

  const fragments = quotes.flatMap(listOwnFragments);

  expect(fragments).toContain('ReplacementNeedsDelete');
  expect(fragments.filter((fragment) => !source.includes(fragment))).toEqual([]);
});
