/** Measures the time to synthesize different handlers that use the AWS SDK, so that no bundle can be reused. */
import { mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { probe } from '../support/child';
import type { Figure, Measure } from '../support/figure';
import { medians } from '../support/median';

const COUNTS = [3, 30];

/** One run of all subjects takes about two minutes of CPU time. */
const MAX_RUNS = 3;

const SUBJECTS = [
  { kind: 'ours', sdk: 'bundled', subject: 'this package: ResourceProvider, fromEntry' },
  { kind: 'ours', sdk: 'external', subject: "this package, with externalModules: ['@aws-sdk/*']" },
  { kind: 'provider', sdk: 'external', subject: 'NodejsFunction, CDK Provider' },
  { kind: 'provider', sdk: 'bundled', subject: 'NodejsFunction with bundleAwsSDK and minify, CDK Provider' },
];

export const measureHandlers: Measure = async ({ runs, node, folder }): Promise<readonly Figure[]> => {
  const project = writeProject(folder);

  const figures: Figure[] = [];
  for (const count of COUNTS) {
    const probes = SUBJECTS.map(
      ({ kind, sdk }) =>
        async () =>
          probe(node, 'handlers', kind, sdk, String(count), project),
    );
    const values = await medians(probes, Math.min(runs, MAX_RUNS));
    figures.push({
      name: `time to synthesize ${count} different handlers with an SDK client`,
      unit: 'ms',
      how: 'CPU time of a new process and its children, including imports, without the validation by aws-cdk-lib',
      rows: SUBJECTS.map(({ subject }, index) => ({ subject, value: values[index] })),
    });
  }
  return figures;
};

/** Writes an npm project with the handlers of both libraries, and returns its path. */
function writeProject(folder: string): string {
  const project = mkdtempSync(join(folder, 'handlers-'));
  symlinkSync(join(__dirname, '..', '..', 'node_modules'), join(project, 'node_modules'));
  for (const file of ['package.json', 'package-lock.json']) writeFileSync(join(project, file), '{}');

  for (let index = 0; index < Math.max(...COUNTS); index += 1) {
    const work = `import { PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
      const s3 = new S3Client();
      async function apply() { await s3.send(new PutObjectCommand({ Bucket: 'files', Key: '${index}' })); }`;
    const ours = `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
      export const handler = defineHandler({ apply, delete: async () => {} });`;
    writeFileSync(join(project, `ours-${index}.ts`), `${work}\n${ours}`);
    writeFileSync(join(project, `provider-${index}.ts`), `${work}\nexport const handler = apply;`);
  }
  return project;
}
