/** What each folder may import, for eslint.config.mjs. Of the entries that match a file, only the last one applies. */

const CDK = '^(aws-cdk-lib|constructs)(/|$)';
/** Matches the index.ts of a folder above, such as `../..`. */
const ONLY_DOTS = '^[./]+$';
/** Matches what is in src/, except for these folders. */
const srcExcept = (...folders) => `(^|/)src(?!/(${folders.join('|')})(/|$))(/|$)`;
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
const IN_SRC = ['(^|/)\\.\\./(lambda|local|examples)(/|$)', '/advice/', '/provider/private/'];

/** Each may import those before it. The ready-made resources and `typed` may import them all. */
const LAYERS = ['private', 'packaging', 'provider', 'resource'];

/** The folders of lambda/runtime. Each may import those before it, and none an entry point. */
const RUNTIME_LAYERS = ['types', 'things', 'process', 'methods', 'update', 'request', 'define'];

/** The folders of local/check. Each may import those before it. */
const CHECK_LAYERS = ['model', 'subjects', 'values', 'failures', 'report', 'observe', 'play', 'rules', 'stack'];

/** Matches what is outside src/packaging, except for what a construct and an asset both need. */
const BESIDE_PACKAGING =
  '^(\\.\\./){2,}(?!(\\.\\./)*(wire(/|$)|contract/values$|(private|shared|node|python|advice)/|(entry|python)-handler-options$))';

export const IMPORT_RULES = [...limitSrc(), ...limitLambda(), ...limitLocal()];

function limitSrc() {
  const rule =
    'Constructs never import the code of functions, the simulator, the advice of packaging, or provider/private from outside provider.';
  const order = `Imports in src point down this list: ${[...LAYERS].reverse().join(', ')}.`;
  const layers = LAYERS.map((layer, index) => {
    const above = [...LAYERS.slice(index + 1), 'aws-call', 'deploy-task', 's3', 'typed'];
    return forbidImports(`src/${layer}`, [...IN_SRC, climbTo(...above)], `${order} Move the helper down. ${rule}`);
  });

  return [
    forbidImports('src', IN_SRC, rule),
    ...layers,
    limitPackaging('shared/**/*', 'node/|python/|advice/'),
    limitPackaging('node/**/*', 'python/|advice/'),
    limitPackaging('python/**/*', 'node/|advice/'),
    limitPackaging('advice/**/*', 'shared/built-code$'),
    limitPackaging('hash/**/*', 'node/|python/|advice/'),
    limitPackaging('node/bundle-entry', 'python/|advice/(?!node$)'),
    limitPackaging('python/bundle-python', 'node/|advice/(?!python$)'),
    forbidImports('src/wire', ['^(?!\\./)'], 'A frozen format depends only on other frozen formats.'),
  ];
}

function limitLambda() {
  const functions = ['responder', 'aws-call', 'deploy-task', 'database', 's3'].map((folder) =>
    forbidImports(
      `lambda/${folder}`,
      [...IN_LAMBDA, '/runtime/(?!ready-made$)', '^(\\.\\./)+(responder|aws-call|deploy-task|database|s3|router)(/|$)'],
      'Functions do not import each other. They import the runtime through its entry points, and only the parts of src/ that do not need aws-cdk-lib.',
    ),
  );

  const rule = 'Functions import only the parts of src/ that do not need aws-cdk-lib.';
  const order = `Imports in lambda/runtime point down this list: ${[...RUNTIME_LAYERS].reverse().join(', ')}.`;
  const runtimeLayers = RUNTIME_LAYERS.map((layer, index) => {
    const above = [...RUNTIME_LAYERS.slice(index + 1), 'runtime', 'index', 'ready-made'];
    const patterns = [...IN_LAMBDA, climbTo(...above), ONLY_DOTS];
    return forbidImports(`lambda/runtime/${layer}`, patterns, `${order} Move the helper down. ${rule}`);
  });

  return [
    forbidImports('lambda', IN_LAMBDA, rule),
    ...runtimeLayers,
    forbidImports(
      'lambda/shared',
      [...IN_LAMBDA, '\\.\\./(runtime|responder|aws-call|deploy-task|database|s3|router)(/|$)'],
      'Shared code does not depend on the functions that use it.',
    ),
    ...functions,
  ];
}

function limitLocal() {
  const rule = 'The simulator reads cloud assemblies. It imports only src/wire, src/contract and lambda/shared.';
  const limit = (folder, pattern, message) =>
    forbidImports(`local/${folder}`, [...IN_LOCAL, pattern], `${message} ${rule}`);

  const order = `Imports in local/check point down this list: ${[...CHECK_LAYERS].reverse().join(', ')}.`;
  const checkLayers = CHECK_LAYERS.map((layer, index) => {
    const above = [...CHECK_LAYERS.slice(index + 1), 'run-check', 'check-handler', 'cli'];
    return limit(`check/${layer}`, climbTo(...above), `${order} Move the helper down.`);
  });

  return [
    forbidImports('local', IN_LOCAL, rule),
    limit('shared', '^\\.\\.(?!/\\.\\./)', 'Shared code does not depend on the parts that use it.'),
    limit('cli/output', climbTo('diagnosis', 'commands'), 'output/ only prints. Choose a hint in diagnosis/.'),
    limit('cli/diagnosis', climbTo('commands'), 'The commands call diagnosis/.'),
    ...checkLayers,
  ];
}

/** Matches an import that leaves its folder for one of these. */
function climbTo(...names) {
  return `^(\\.\\./)+(${names.join('|')})(/|$)`;
}

/**
 * Forbids the imports whose specifier matches one of the patterns. test/scripts/layout.slow.test.ts proves that each rule
 * fires.
 */
function forbidImports(folder, patterns, message) {
  return {
    files: [`${folder}/**/*.ts`],
    rules: { 'no-restricted-imports': ['error', { patterns: patterns.map((regex) => ({ regex, message })) }] },
  };
}

/** @param folders those of src/packaging that the files must not import */
function limitPackaging(files, folders) {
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
  return {
    files: [`src/packaging/${files}.ts`],
    rules: { 'no-restricted-imports': ['error', { patterns }] },
  };
}
