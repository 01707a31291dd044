/** The tasks that compile, bundle, document and package. */
import { type awscdk, JsonFile, type Task } from 'projen';

export const FOLDERS = ['src', 'lambda', 'local', 'examples', 'demo', 'test', 'bench', 'scripts'];
const LANGUAGES = ['python', 'java', 'go', 'dotnet'];

/** The native compiler, which takes a fifth of the time. jsii and the linter still need TypeScript 6. */
const TSC = 'node node_modules/typescript-7/bin/tsc';

/** How everything outside src/ is compiled and checked; src/ is jsii's. */
const STRICT = {
  target: 'ES2022',
  lib: ['es2022'],
  module: 'node20',
  moduleResolution: 'node16',
  strict: true,
  noUncheckedIndexedAccess: true,
  noImplicitOverride: true,
  noFallthroughCasesInSwitch: true,
  noUnusedLocals: true,
  noUnusedParameters: true,
  esModuleInterop: true,
  skipLibCheck: true,
};

export function addBuildTasks(project: awscdk.AwsCdkConstructLibrary): void {
  // Against the minimum of the peers, in a folder of its own.
  project.compileTask.reset('node --import tsx scripts/build/compile.ts');
  addBundling(project);
  addNodeCompilation(project);
  const buildAll = project.addTask('build:all', {
    description: 'Compile and bundle everything, without tests',
    exec: 'node --import tsx scripts/build/beside.ts compile bundle compile:node',
  });

  addTypeCheck(project);
  addDocgen(project);
  addPackaging(project, buildAll);
}

/** What runs in Lambda is bundled here, once, so that users of every language need no bundler. */
function addBundling(project: awscdk.AwsCdkConstructLibrary): void {
  // The build must not use the `tsx` command, which opens a socket in TMPDIR. pnpm builds a git dependency with
  // a TMPDIR that is too long for a socket's path.
  project.bundler.bundleTask.exec('node --import tsx scripts/build/bundle.ts');
  // `ProviderHandler.fromPython` ships this module with each handler.
  project.bundler.bundleTask.exec('node --import tsx scripts/build/bundle-python.ts');
}

/** What runs in plain Node.js (lambda/ and local/) is compiled next to the jsii output, with its types. */
function addNodeCompilation(project: awscdk.AwsCdkConstructLibrary): void {
  new JsonFile(project, 'tsconfig.node.json', {
    obj: {
      compilerOptions: {
        ...STRICT,
        rootDir: '.',
        outDir: 'lib-node',
        declaration: true,
        stripInternal: true,
        types: ['node'],
      },
      include: ['lambda/**/*.ts', 'local/**/*.ts'],
      exclude: ['node_modules'],
    },
  });

  const compileNode = project.addTask('compile:node', {
    description: 'Compile lambda/ and local/ with their types',
    // A file of an earlier build could shadow a folder of the same name, and would be packed.
    exec: `node -e "fs.rmSync('lib-node', { recursive: true, force: true })"`,
  });
  compileNode.exec(`${TSC} -p tsconfig.node.json`);
  compileNode.exec('node --import tsx scripts/build/link-libraries.ts lib-node');
  compileNode.exec('node --import tsx scripts/build/declarations.ts lib-node');
  // What runs in functions' processes lies beside what starts them.
  compileNode.exec(
    "node -e \"fs.cpSync('local', 'lib-node/local', { recursive: true, filter: (path) => !path.endsWith('.ts') && !path.endsWith('.md') })\"",
  );
  // npm makes the command executable when it installs it. pip's launcher runs the file as it was packed.
  compileNode.exec('node -e "fs.chmodSync(\'lib-node/local/cli/main.js\', 0o755)"');
}

function addTypeCheck(project: awscdk.AwsCdkConstructLibrary): void {
  // One program over every folder: jest and esbuild strip types without looking at them.
  new JsonFile(project, 'tsconfig.dev.json', {
    obj: {
      compilerOptions: {
        ...STRICT,
        noEmit: true,
        types: ['node', 'jest'],
        incremental: true,
        tsBuildInfoFile: 'node_modules/.cache/tsconfig.dev.tsbuildinfo',
      },
      include: ['.projenrc.ts', 'projenrc/*.ts', ...FOLDERS.map((folder) => `${folder}/**/*.ts`)],
      // The library of another author has a package of its own, which jsii compiles: scripts/check/jsii-library.sh.
      exclude: ['node_modules', 'bench/node_modules', '**/cdk.out', 'examples/jsii-library'],
    },
  });

  project.addTask('check:types', { description: 'Type-check every folder', exec: `${TSC} -p tsconfig.dev.json` });
}

function addDocgen(project: awscdk.AwsCdkConstructLibrary): void {
  // What only packaging and API.md need is installed by their scripts.
  for (const tool of ['jsii-diff', 'jsii-docgen', 'jsii-pacmak', 'jsii-rosetta']) project.deps.removeDependency(tool);
  project.tasks.removeTask('compat');

  const docgen = project.tasks.tryFind('docgen')!;
  docgen.reset('node scripts/install.mjs scripts/tools');
  docgen.exec('scripts/tools/node_modules/.bin/jsii-docgen -o API.md');
  docgen.exec('tsx scripts/generate/api-page.ts');
  docgen.exec('tsx scripts/generate/warnings-page.ts');
}

function addPackaging(project: awscdk.AwsCdkConstructLibrary, buildAll: Task): void {
  function setPackageSteps(task: Task, languages: readonly string[]): void {
    task.reset(`scripts/build/require-tools.sh ${languages.join(' ')}`);
    task.spawn(buildAll);
    task.exec(`scripts/build/package.sh ${languages.join(' ')}`);
  }

  setPackageSteps(project.packageTask, LANGUAGES);
  for (const language of LANGUAGES) setPackageSteps(project.tasks.tryFind(`package:${language}`)!, [language]);
  for (const name of ['package-all', 'package:js']) project.tasks.removeTask(name);
}
