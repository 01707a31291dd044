// projen writes only .eslintrc.json, which ESLint 9 and editors no longer look for. projenrc/lint.ts has the rules.
import { FlatCompat } from '@eslint/eslintrc';

const compat = new FlatCompat({ baseDirectory: import.meta.dirname });

// The rules are for TypeScript. By default, ESLint would apply them to JavaScript instead.
export default [{ files: ['**/*.ts'] }, { ignores: ['**/*.{js,cjs,mjs}'] }, ...compat.extends('./.eslintrc.json')];
