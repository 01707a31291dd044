/**
 * Applies the rules of jsii-diff to each earlier version: `node diff-jsii.cjs TOOLS KIT BEFORE...`.
 *
 * TOOLS is the folder where jsii-diff is installed, KIT is the installed package, and each BEFORE is a version's `api`
 * folder. The jsii-diff command would parse the assembly of aws-cdk-lib twice for each version.
 */
const { readFileSync } = require('node:fs');
const { createRequire } = require('node:module');
const path = require('node:path');

const [tools, kit, ...folders] = process.argv.slice(2);
const requireTool = createRequire(path.resolve(tools, 'node_modules', 'jsii-diff', 'package.json'));
const { compareAssemblies } = requireTool('jsii-diff');
const { Assembly, JSII_REFLECT_SUPPORTED_ASSEMBLY_FEATURES, TypeSystem } = requireTool('jsii-reflect');

async function main() {
  if (folders.length === 0) throw new Error('Usage: node diff-jsii.cjs TOOLS KIT BEFORE...');
  const dependencies = await loadDependencies();
  const now = readAssembly(path.join(kit, '.jsii'), dependencies);

  for (const folder of folders) {
    const version = path.basename(path.dirname(path.resolve(folder)));
    const before = readAssembly(path.join(folder, 'jsii.json'), dependencies);
    for (const { message } of compareAssemblies(before, now).mismatches) {
      console.log(`✗ ${version}: ${message}`);
      process.exitCode = 1;
    }
  }
}

async function loadDependencies() {
  const system = new TypeSystem();
  const options = { validate: false, supportedFeatures: JSII_REFLECT_SUPPORTED_ASSEMBLY_FEATURES };
  const root = await system.loadModule(kit, options);
  return system.assemblies.filter((assembly) => assembly !== root);
}

/** Each version needs its own type system, because all versions have the same name. */
function readAssembly(file, dependencies) {
  const system = new TypeSystem();
  for (const { spec } of dependencies) system.addAssembly(new Assembly(system, spec), { isRoot: false });
  const spec = JSON.parse(readFileSync(file, 'utf8'), markStable);
  return system.addAssembly(new Assembly(system, spec));
}

/**
 * The package is marked experimental, but is held to the rules for a stable API. jsii-diff treats the stored assemblies
 * as stable, and would report the label itself as a breaking change.
 */
function markStable(name, value) {
  return name === 'stability' && value === 'experimental' ? 'stable' : value;
}

main().catch((error) => {
  console.error(error);
  process.exitCode = 1;
});
