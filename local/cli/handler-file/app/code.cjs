/**
 * Writes the code of a function that loads a handler from where it is. The handler then finds its own files and
 * packages, and its folder, which may be a whole project, is not copied.
 */
const { copyFileSync, existsSync, mkdtempSync, readFileSync, writeFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const { delimiter, dirname, join } = require('node:path');
const { pathToFileURL } = require('node:url');

/** Has the modules that CloudFormation provides for inline code. */
const INLINE = join(__dirname, '..', '..', '..', 'cloudformation', 'assembly', 'inline');

/** The last runtime that supports callbacks and `context.done`, which cfn-response needs. */
const NODE_RUNTIME = 'nodejs22.x';

exports.writeCode = ({ file, name }, parent) => {
  const folder = mkdtempSync(join(parent, 'code-'));
  const settings = { file, name, folder: dirname(file) };
  if (file.endsWith('.py')) {
    const pythonModules = join(dirname(require.resolve('cdk-custom-resource-kit/package.json')), 'assets', 'python');
    writeLoader(folder, 'py', { ...settings, provided: [INLINE, pythonModules] });
    return { folder, runtime: 'python3.13' };
  }
  const provided = mkdtempSync(join(parent, 'provided-'));
  copyFileSync(join(INLINE, 'cfn-response.cjs'), join(provided, 'cfn-response.js'));
  const loaded = file.endsWith('ts') ? bundle(file, join(provided, 'bundle.cjs')) : file;
  writeLoader(folder, isModule(loaded) ? 'mjs' : 'cjs', { ...settings, loaded });
  // Node.js looks there last, so an installed cfn-response takes precedence. Lambda has /var/task there.
  const searchPath = [dirname(file), provided].join(delimiter);
  return { folder, runtime: NODE_RUNTIME, environment: { NODE_PATH: searchPath } };
};

function writeLoader(folder, extension, settings) {
  copyFileSync(join(__dirname, `load_handler.${extension}`), join(folder, `load_handler.${extension}`));
  writeFileSync(join(folder, 'settings.json'), JSON.stringify(settings));
}

/** https://nodejs.org/api/packages.html#determining-module-system */
function isModule(file) {
  if (!file.endsWith('.js')) return file.endsWith('.mjs');
  for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder)) {
    const manifest = join(folder, 'package.json');
    if (existsSync(manifest)) return /"type"\s*:\s*"module"/.test(readFileSync(manifest, 'utf8'));
  }
  return false;
}

function bundle(file, outfile) {
  const origin = [file, join(process.cwd(), 'index.js')].find(hasEsbuild);
  if (origin === undefined) throw new Error('TypeScript requires esbuild. Run: npm install --save-dev esbuild');
  const locations = { __dirname: dirname(file), __filename: file, 'import.meta.url': pathToFileURL(file) };
  createRequire(origin)('esbuild').buildSync({
    ...{ entryPoints: [file], outfile, bundle: true, platform: 'node', format: 'cjs', logLevel: 'silent' },
    external: ['@aws-sdk/*', 'cfn-response'],
    define: Object.fromEntries(Object.entries(locations).map(([name, value]) => [name, JSON.stringify(value)])),
  });
  return outfile;
}

function hasEsbuild(origin) {
  try {
    return Boolean(createRequire(origin).resolve('esbuild'));
  } catch {
    return false;
  }
}
