/** How jest reads TypeScript: esbuild removes the types. `npm run check:types` is what looks at them. */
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
