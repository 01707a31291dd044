/** What each folder may import. Of the overrides that match a file, only the last one applies. */
import { type javascript } from 'projen';

const CDK = '^(aws-cdk-lib|constructs)(/|$)';
/** Matches what is in src/, except for these folders. */
const srcExcept = (...folders: string[]): string => `(^|/)src(?!/(${folders.join('|')})(/|$))(/|$)`;
const IN_LAMBDA = [
  CDK,
  '/local(/|$)',
  srcExcept('wire', 'contract', 'aws-call/model', 's3/(file-pattern|zip-directory)'),
];
const IN_LOCAL = [
  CDK,
  srcExcept('wire', 'contract'),
  'lambda/(runtime|responder|aws-call|deploy-task|database|s3|router)(/|$)',
];
const IN_SRC = ['(^|/)\\.\\./(lambda|local|examples)(/|$)', '/advice/'];

/** Each may import those before it. The ready-made resources and `typed` may import them all. */
const LAYERS = ['private', 'packaging', 'provider', 'resource'];

/** The folders of local/check. Each may import those before it. */
const CHECK_LAYERS = ['model', 'subjects', 'values', 'failures', 'report', 'observe', 'play', 'rules', 'stack'];

/** Matches what is outside src/packaging, except for what a construct and an asset both need. */
const BESIDE_PACKAGING =
  '^(\\.\\./){2,}(?!(\\.\\./)*(wire(/|$)|contract/values$|(private|shared|node|python|advice)/|(entry|python)-handler-options$))';

export function addImportRules(eslint: javascript.Eslint): void {
  limitSrc(eslint);
  limitLambda(eslint);
  limitLocal(eslint);
}

function limitSrc(eslint: javascript.Eslint): void {
  forbidImports(
    eslint,
    'src',
    IN_SRC,
    'Constructs never import the code of functions, the simulator, or the advice of packaging.',
  );

  LAYERS.forEach((layer, index) => {
    const above = [...LAYERS.slice(index + 1), 'aws-call', 'deploy-task', 's3', 'typed'];
    forbidImports(
      eslint,
      `src/${layer}`,
      [...IN_SRC, climbTo(...above)],
      `Imports in src point down this list: ${[...LAYERS].reverse().join(', ')}. Move the helper down. Constructs never import the code of functions, the simulator, or the advice of packaging.`,
    );
  });

  limitPackaging(eslint, ['shared/**/*'], 'node/|python/|advice/');
  limitPackaging(eslint, ['node/**/*'], 'python/|advice/');
  limitPackaging(eslint, ['python/**/*'], 'node/|advice/');
  limitPackaging(eslint, ['advice/**/*'], 'shared/built-code$');
  limitPackaging(eslint, ['node/bundle-entry'], 'python/|advice/(?!node$)');
  limitPackaging(eslint, ['python/bundle-python'], 'node/|advice/(?!python$)');

  forbidImports(eslint, 'src/wire', ['^(?!\\./)'], 'A frozen format depends only on other frozen formats.');
}

function limitLambda(eslint: javascript.Eslint): void {
  forbidImports(eslint, 'lambda', IN_LAMBDA, 'Functions import only the parts of src/ that do not need aws-cdk-lib.');
  forbidImports(
    eslint,
    'lambda/shared',
    [...IN_LAMBDA, '\\.\\./(runtime|responder|aws-call|deploy-task|database|s3|router)(/|$)'],
    'Shared code does not depend on the functions that use it.',
  );

  for (const folder of ['responder', 'aws-call', 'deploy-task', 'database', 's3']) {
    forbidImports(
      eslint,
      `lambda/${folder}`,
      [...IN_LAMBDA, '/runtime/(?!ready-made$)', '^(\\.\\./)+(responder|aws-call|deploy-task|database|s3|router)(/|$)'],
      'Functions do not import each other. They import the runtime through its entry points, and only the parts of src/ that do not need aws-cdk-lib.',
    );
  }
}

function limitLocal(eslint: javascript.Eslint): void {
  const rule = 'The simulator reads cloud assemblies. It imports only src/wire, src/contract and lambda/shared.';
  const limit = (folder: string, pattern: string, message: string): void =>
    forbidImports(eslint, `local/${folder}`, [...IN_LOCAL, pattern], `${message} ${rule}`);

  forbidImports(eslint, 'local', IN_LOCAL, rule);
  limit('shared', '^\\.\\.(?!/\\.\\./)', 'Shared code does not depend on the parts that use it.');
  limit('cli/output', climbTo('diagnosis', 'commands'), 'output/ only prints. Choose a hint in diagnosis/.');
  limit('cli/diagnosis', climbTo('commands'), 'The commands call diagnosis/.');

  const order = `Imports in local/check point down this list: ${[...CHECK_LAYERS].reverse().join(', ')}.`;
  for (const [index, layer] of CHECK_LAYERS.entries()) {
    const above = [...CHECK_LAYERS.slice(index + 1), 'run-check', 'check-handler', 'cli'];
    limit(`check/${layer}`, climbTo(...above), `${order} Move the helper down.`);
  }
}

/** Matches an import that leaves its folder for one of these. */
function climbTo(...names: string[]): string {
  return `^(\\.\\./)+(${names.join('|')})(/|$)`;
}

/**
 * Forbids the imports whose specifier matches one of the patterns. test/scripts/layout.test.ts proves that each rule
 * fires.
 */
function forbidImports(eslint: javascript.Eslint, folder: string, patterns: string[], message: string): void {
  eslint.addOverride({
    files: [`${folder}/**/*.ts`],
    rules: { 'no-restricted-imports': ['error', { patterns: patterns.map((regex) => ({ regex, message })) }] },
  });
}

/** @param folders those of src/packaging that the files must not import */
function limitPackaging(eslint: javascript.Eslint, files: string[], folders: string): void {
  const patterns = [
    { regex: BESIDE_PACKAGING, message: 'Packaging imports no construct.' },
    { regex: '/provider-handler$', message: 'ProviderHandler calls the folders below it.' },
    { regex: '/(entry|python)-handler-options$', allowTypeImports: true, message: 'Import only types.' },
    {
      regex: `^(\\.\\./)+(${folders})`,
      message:
        'Languages share code through shared/. Only the two files that bundle call advice, which returns nothing, so that no template or hash depends on it.',
    },
  ];
  eslint.addOverride({
    files: files.map((file) => `src/packaging/${file}.ts`),
    rules: { 'no-restricted-imports': ['error', { patterns }] },
  });
}
