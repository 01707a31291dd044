/** The tasks of the linter and the formatter, which cover every folder. eslint.config.mjs has the lint rules. */
import { type awscdk, JsonFile } from 'projen';
import { FOLDERS } from './build-tasks';

export function configureLint(project: awscdk.AwsCdkConstructLibrary): void {
  addLinter(project);
  addFormatter(project);
  project.addTask('lint', {
    description: 'Run every linter of TypeScript and JavaScript. They need the build',
    exec: 'node --import tsx scripts/build/beside.ts eslint check:format oxlint',
  });
}

function addLinter(project: awscdk.AwsCdkConstructLibrary): void {
  project.addDevDeps(
    '@typescript-eslint/eslint-plugin@^8',
    '@typescript-eslint/parser@^8',
    'eslint@^9',
    'eslint-import-resolver-typescript',
    'eslint-plugin-import',
  );

  // The cache skips an unchanged file, even if what it imports has moved. `check:types` finds such an import.
  const cache = '--cache --cache-strategy=content --cache-location=node_modules/.cache/eslint';
  project.addTask('eslint', {
    description: 'Lint every folder',
    steps: [{ exec: `eslint ${cache} .projenrc.ts projenrc ${FOLDERS.join(' ')}`, receiveArgs: true }],
  });

  new JsonFile(project, '.oxlintrc.json', {
    marker: false,
    obj: {
      plugins: ['import', 'typescript'],
      categories: { correctness: 'off' },
      rules: {
        // Two files that need each other's types cannot be read or moved apart, although they would load.
        'import/no-cycle': ['error', { ignoreTypes: false }],
        'typescript/no-floating-promises': 'error',
        'typescript/return-await': 'error',
      },
    },
  });
  project.addTask('oxlint', {
    description: 'Check that no promise is forgotten, and that no import forms a cycle',
    exec: `oxlint --type-aware --ignore-pattern deployed .projenrc.ts projenrc ${FOLDERS.join(' ')}`,
  });
}

function addFormatter(project: awscdk.AwsCdkConstructLibrary): void {
  new JsonFile(project, 'biome.json', {
    marker: false,
    obj: {
      vcs: { enabled: true, clientKind: 'git', useIgnoreFile: true },
      // What earlier versions have stored stays as it is.
      files: { includes: ['**/*.{ts,mts,cts,js,mjs,cjs}', '!test/released/*/deployed/**'] },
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
