/** Bundles and minifies the framework code of this package and its peers, all with the same settings. */
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';

const ROOT = join(__dirname, '..', '..');
const CDK = dirname(require.resolve('aws-cdk-lib/package.json'));
const PEER_MODULES = join(__dirname, '..', 'node_modules');

export interface Subject {
  readonly name: string;
  /** The source of the entry file. */
  readonly entry: string;
  readonly resolveDir: string;
}

const from = (file: string) => JSON.stringify(file);

/** The shortest handler that uses this package without a contract. It shows what the runtime adds to a bundle. */
const OURS: Subject = {
  name: 'this package, runtime alone',
  entry: `
    import { defineHandler } from ${from(join(ROOT, 'lambda', 'runtime'))};
    export const handler = defineHandler({ create() {}, update() {}, delete() {} });`,
  resolveDir: ROOT,
};

export const SUBJECTS: readonly Subject[] = [
  OURS,
  {
    name: 'CDK CustomResourceProvider, entry point',
    entry: `export { handler } from ${from(join(CDK, 'custom-resource-handlers', 'dist', 'core', 'nodejs-entrypoint-handler', 'index.js'))};`,
    resolveDir: ROOT,
  },
  {
    name: 'CDK Provider, framework (without the AWS SDK)',
    entry: `export { onEvent } from ${from(join(CDK, 'custom-resources', 'lib', 'provider-framework', 'runtime', 'framework.js'))};`,
    resolveDir: ROOT,
  },
  {
    name: 'custom-resource-helper',
    entry:
      "import { customResourceHelper } from 'custom-resource-helper'; export const handler = customResourceHelper(() => ({}));",
    resolveDir: PEER_MODULES,
  },
];

/** The baseline: the time that Node.js itself takes to load a file. */
export const EMPTY: Subject = { name: 'an empty module', entry: 'export {};', resolveDir: ROOT };

export interface Bundle {
  readonly file: string;
  readonly bytes: number;
}

/** Writes `lambda.js` next to the peers' modules. They include the AWS SDK, which Lambda's runtime would provide. */
export async function bundle(subject: Subject, folder: string): Promise<Bundle> {
  const {
    outputFiles: [output],
  } = await build({
    stdin: { contents: subject.entry, resolveDir: subject.resolveDir, loader: 'ts' },
    ...{ bundle: true, minify: true, platform: 'node', target: 'node20', format: 'cjs', legalComments: 'none' },
    external: ['@aws-sdk/*'],
    write: false,
    logLevel: 'error',
  });
  if (output === undefined) throw new Error(`esbuild produced no output for ${subject.name}.`);
  await mkdir(folder, { recursive: true });
  await symlink(PEER_MODULES, join(folder, 'node_modules'));
  const file = join(folder, 'lambda.js');
  await writeFile(file, output.contents);
  return { file, bytes: output.contents.byteLength };
}
