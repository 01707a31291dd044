/**
 * Bundles the functions of the S3 constructs with the parts of the AWS SDK that they use: `tsx scripts/bundle-s3.ts`.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Metafile } from 'esbuild';

const FOLDER = 'assets/s3';

/**
 * A function's credentials are in its environment, so the bundle leaves out the code for profiles, processes, SSO and
 * instance metadata.
 */
const ALIASES = { '@aws-sdk/credential-provider-node': './lambda/s3/shared/environment-credentials.ts' };

/** Collects the licenses of the bundled packages, which must ship with their code. */
function collectLicenses({ inputs }: Metafile): string {
  const folders = new Set(
    Object.keys(inputs).flatMap(
      (file) => /^node_modules\/(?:.*\/node_modules\/)?(?:@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? [],
    ),
  );
  const byLicense = new Map<string, string[]>();
  for (const folder of [...folders].sort()) {
    const { name, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
    if (file === undefined) throw new Error(`${folder} has no license file to ship with its code.`);
    const text = readFileSync(join(folder, file), 'utf8').trim();
    byLicense.set(text, [...(byLicense.get(text) ?? []), `${name} ${version}`]);
  }
  return [...byLicense].map(([text, names]) => `${names.join(', ')}:\n\n${text}\n`).join(`\n${'-'.repeat(80)}\n\n`);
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
    // Turn dynamic imports into `require`, so that the ECMAScript module loader never starts at run time.
    supported: { 'dynamic-import': false },
    // Prefer ECMAScript modules, because esbuild cannot remove unused code from CommonJS.
    mainFields: ['module', 'main'],
    alias: ALIASES,
  });
  writeFileSync(join(FOLDER, 'LICENSES.txt'), collectLicenses(metafile));
}

main().catch((error: unknown) => {
  process.exitCode = 1;
  console.error(error);
});
