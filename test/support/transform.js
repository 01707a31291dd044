/** Jest's transform for TypeScript. esbuild only strips the types, and `npm run check:types` checks them. */
const { transformSync } = require('esbuild');

module.exports = {
  process(source, file) {
    return transformSync(source, {
      sourcefile: file,
      sourcemap: 'external',
      loader: 'ts',
      format: 'cjs',
      target: 'node20',
    });
  },
};
