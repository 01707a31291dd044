/** The lint rules. Biome decides the layout, and oxlint has the rules that need types, in the task `oxlint`. */
import typescript from '@typescript-eslint/eslint-plugin';
import parser from '@typescript-eslint/parser';
import imports from 'eslint-plugin-import';
import { IMPORT_RULES } from './scripts/check/import-rules.mjs';

/** These files may import development dependencies, because they are bundled or not published. */
const USING_DEV_DEPENDENCIES = [
  '**/test/**',
  '**/bench/**',
  '**/scripts/**',
  'src/packaging/{node,python}/**',
  'lambda/**',
  'local/**',
  'examples/**',
  'demo/**',
  '.projenrc.ts',
  'projenrc/**/*.ts',
];

const MEMBER_ORDER = [
  'public-static-field',
  'public-static-method',
  'protected-static-field',
  'protected-static-method',
  'private-static-field',
  'private-static-method',
  'field',
  'constructor',
  'method',
];

const OBJECT_CAST = {
  selector: ':matches(CallExpression, NewExpression)[callee.name="Object"]',
  message:
    'Object(x) is a cast to any. Narrow the value, or read it through toRecord (lambda/shared/values.ts). In src/, and for a list or a function, use toMembers (src/contract/values.ts).',
};

const INLINE_IMPORT = {
  selector: 'TSImportType, ImportExpression',
  message: "Use an import statement, because the rules for the runtime's folders see only those.",
};

const INLINE_TYPE = {
  selector: 'TSImportType[source.value=/^\\./]',
  message: 'Use an import statement, because the rule against cycles does not see this form.',
};

const ANNOTATIONS = ['addWarning', 'addWarningV2', 'addInfo', 'addInfoV2'].map((property) => ({
  property,
  message: 'Add a row to src/private/warnings.ts, and call its function.',
}));

export default [
  // The rules are for TypeScript. By default, ESLint would also read JavaScript.
  { ignores: ['**/*.{js,cjs,mjs}'] },
  // Build output, caches, and the library that has a package of its own.
  { ignores: ['**/{cdk.out,lib,lib-node,assets}/', '**/*.d.ts', '**/.*/', 'examples/jsii-library/'] },
  {
    files: ['**/*.ts'],
    languageOptions: { parser },
    plugins: { '@typescript-eslint': typescript, import: imports },
    settings: {
      ...imports.configs.typescript.settings,
      'import/resolver': {
        ...imports.configs.typescript.settings['import/resolver'],
        typescript: { project: './tsconfig.dev.json', alwaysTryTypes: true },
      },
    },
    rules: {
      curly: ['error', 'multi-line'],
      'dot-notation': 'error',
      'no-bitwise': 'error',
      // An entry that sets this rule replaces the whole list, so it must repeat this item.
      'no-restricted-syntax': ['error', OBJECT_CAST],
      '@typescript-eslint/member-ordering': ['error', { default: MEMBER_ORDER }],
      '@typescript-eslint/no-require-imports': 'error',
      '@typescript-eslint/no-shadow': 'error',
      'import/no-duplicates': 'error',
      'import/no-extraneous-dependencies': [
        'error',
        { devDependencies: USING_DEV_DEPENDENCIES, optionalDependencies: false, peerDependencies: true },
      ],
      // The compiler does not check the path of a lazy `require`.
      'import/no-unresolved': ['error', { commonjs: true }],
      'import/order': [
        'warn',
        { groups: ['builtin', 'external'], alphabetize: { order: 'asc', caseInsensitive: true } },
      ],
    },
  },
  ...IMPORT_RULES,
  { files: ['{src,lambda,local}/**/*.ts'], rules: { 'no-restricted-syntax': ['error', OBJECT_CAST, INLINE_TYPE] } },
  { files: ['lambda/runtime/**/*.ts'], rules: { 'no-restricted-syntax': ['error', OBJECT_CAST, INLINE_IMPORT] } },
  {
    files: ['src/**/*.ts'],
    ignores: ['src/private/warnings.ts'],
    rules: { 'no-restricted-properties': ['error', ...ANNOTATIONS] },
  },
  {
    files: ['.projenrc.ts'],
    rules: { '@typescript-eslint/no-require-imports': 'off', 'import/no-extraneous-dependencies': 'off' },
  },
];
