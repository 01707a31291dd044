/** Bundles the functions behind the constructs for S3, with the part of the AWS SDK that they use inside: `tsx scripts/bundle-s3.ts`. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Metafile } from 'esbuild';

const FOLDER = 'assets/s3';

/**
 * A function's credentials are in its environment, so the bundle leaves out the code for profiles, processes, SSO and
 * instance metadata.
 */
const ALIASES = { '@aws-sdk/credential-provider-node': './lambda/s3/shared/environment-credentials.ts' };

/** The licenses of what is inside, which go where the code goes. */
function licensesOf({ inputs }: Metafile): string {
  const folders = new Set(
    Object.keys(inputs).flatMap(
      (file) => /^node_modules\/(?:.*\/node_modules\/)?(?:@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? [],
    ),
  );
  const byText = new Map<string, string[]>();
  for (const folder of [...folders].sort()) {
    const { name, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
    if (file === undefined) throw new Error(`${folder}: expected a license to ship with its code, got none`);
    const text = readFileSync(join(folder, file), 'utf8').trim();
    byText.set(text, [...(byText.get(text) ?? []), `${name} ${version}`]);
  }
  return [...byText].map(([text, names]) => `${names.join(', ')}:\n\n${text}\n`).join(`\n${'-'.repeat(80)}\n\n`);
}

async function main(): Promise<void> {
  const { metafile } = await build({
    entryPoints: ['lambda/s3/index.ts'],
    outfile: join(FOLDER, 'index.js'),
    tsconfig: 'tsconfig.node.json',
    ...{
      bundle: true,
      minify: true,
      platform: 'node',
      target: 'node20',
      format: 'cjs',
      legalComments: 'none',
      logLevel: 'info',
      metafile: true,
    },
    // Modules of Node.js are required, late ones too: no second loader at run time.
    supported: { 'dynamic-import': false },
    // ECMAScript modules: of CommonJS, everything would be kept.
    mainFields: ['module', 'main'],
    alias: ALIASES,
  });
  writeFileSync(join(FOLDER, 'LICENSES.txt'), licensesOf(metafile));
}

main().catch((error: unknown) => {
  process.exitCode = 1;
  console.error(error);
});
