/** Jest's transform for TypeScript. esbuild only strips the types, and `npm run check:types` checks them. */
const { transformSync } = require('esbuild');

module.exports = {
  process(source, file, { supportsStaticESM }) {
    return transformSync(source, {
      sourcefile: file,
      sourcemap: 'external',
      loader: 'ts',
      // On Node.js 24, with --experimental-vm-modules, Jest loads a package's ES modules as such.
      format: supportsStaticESM ? 'esm' : 'cjs',
      target: 'node20',
    });
  },
};
