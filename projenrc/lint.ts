/** The linter and the formatter, which cover every folder. */
import { type awscdk, type javascript, JsonFile } from 'projen';
import { addImportRules } from './import-rules';

export const ESLINT_OPTIONS: javascript.EslintOptions = {
  tsconfigPath: './tsconfig.dev.json',
  projectService: false,
  dirs: ['src', 'lambda', 'local', 'examples', 'demo'],
  devdirs: ['test', 'bench', 'scripts', '.projenrc.ts'],
  // The cache skips an unchanged file, even if what it imports has moved. `check:types` finds such an import.
  commandOptions: {
    fix: false,
    extraArgs: ['--cache', '--cache-strategy=content', '--cache-location=node_modules/.cache/eslint'],
  },
  ignorePatterns: ['cdk.out/', 'examples/jsii-library/', '**/*.d.ts', 'lib/', 'lib-node/', 'assets/', 'node_modules/'],
};

export function configureLint(project: awscdk.AwsCdkConstructLibrary): void {
  const eslint = project.eslint!;
  addImportRules(eslint);
  addCodeRules(eslint);
  addFormatter(project);

  // The two rules that need types are oxlint's, in `check:types`: eslint would check all types once more for them.
  for (const rule of ['no-floating-promises', 'return-await']) delete eslint.rules[`@typescript-eslint/${rule}`];
  delete eslint.config.parserOptions.project;

  // The task reads eslint.config.mjs, so that it finds what an editor shows.
  eslint.eslintTask.env('ESLINT_USE_FLAT_CONFIG', 'true');

  eslint.allowDevDeps('src/packaging/python/**');
  eslint.allowDevDeps('lambda/**');
  eslint.allowDevDeps('local/**');
  eslint.allowDevDeps('examples/**');
  eslint.allowDevDeps('demo/**');
}

function addCodeRules(eslint: javascript.Eslint): void {
  eslint.addOverride({
    files: ['src/**/*.ts'],
    excludedFiles: ['src/private/warnings.ts'],
    rules: {
      'no-restricted-properties': [
        'error',
        ...['addWarning', 'addWarningV2', 'addInfo', 'addInfoV2'].map((property) => ({
          property,
          message: 'Add a row to src/private/warnings.ts, and call its function.',
        })),
      ],
    },
  });

  eslint.addRules({ curly: ['error', 'multi-line'] });

  // The compiler does not check the path of a lazy `require`.
  eslint.addRules({ 'import/no-unresolved': ['error', { commonjs: true }] });

  // An override that sets this rule replaces the whole list, so it must repeat this entry.
  eslint.addRules({
    'no-restricted-syntax': [
      'error',
      {
        selector: ':matches(CallExpression, NewExpression)[callee.name="Object"]',
        message:
          'Object(x) is a cast to any. Narrow the value, or read it through toRecord (lambda/shared/values.ts). In src/, and for a list or a function, use toMembers (src/contract/values.ts).',
      },
    ],
  });
}

function addFormatter(project: awscdk.AwsCdkConstructLibrary): void {
  // The formatter decides the layout.
  for (const rule of Object.keys(project.eslint!.config.rules())) {
    if (rule.startsWith('@stylistic/')) project.eslint!.file.addDeletionOverride(`rules.${rule}`);
  }

  new JsonFile(project, 'biome.json', {
    marker: false,
    obj: {
      vcs: { enabled: true, clientKind: 'git', useIgnoreFile: true },
      // The programs and stacks of released versions stay as they were stored.
      files: { includes: ['**/*.{ts,mts,cts,js,mjs,cjs}', '!test/released/*/**'] },
      formatter: { indentStyle: 'space', lineWidth: 120 },
      javascript: { formatter: { quoteStyle: 'single' } },
      // projen writes the JSON files, including this one.
      json: { formatter: { enabled: false } },
      linter: { enabled: false },
      assist: { enabled: false },
    },
  });

  project.addTask('format', { description: 'Format all code', exec: 'biome format --write' });
  project.addTask('check:format', { description: 'Check that all code is formatted', exec: 'biome format' });
}
