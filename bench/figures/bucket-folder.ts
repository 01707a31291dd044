/** Synthesizes, deploys and updates a folder of files, and compares that with aws-cdk-lib's `BucketDeployment`. */
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { FakeS3 } from '../../test/support/fakes/s3';
import { aZip } from '../../test/support/fakes/zip';
import { probe } from '../support/child';
import type { BenchOptions, Figure, Measure, Row } from '../support/figure';
import { median, medians } from '../support/median';
import {
  DEPLOYMENT_FUNCTION,
  invoke,
  OUR_BUNDLE,
  RESPONSE,
  storeObject,
  toDeploymentProperties,
  type Invocation,
  type S3Function,
} from '../support/s3-functions';

interface Subject extends S3Function {
  readonly title: string;
  /** Its name in probes/synth-folder.js. */
  readonly kind: string;
  toProperties(asset: string): object;
}

const SUBJECTS: readonly Subject[] = [
  {
    title: 'this package, BucketFolder',
    kind: 'ours',
    file: OUR_BUNDLE,
    exportName: 'bucketFolder',
    resourceType: 'Custom::BucketFolder',
    toProperties: (asset) => ({ bucketName: 'site', prefix: 'web/', asset: `assets/${asset}` }),
  },
  {
    title: 'CDK BucketDeployment',
    kind: 'deployment',
    ...DEPLOYMENT_FUNCTION,
    // With pruning, it would delete the other objects.
    toProperties: (asset) => ({ ...toDeploymentProperties(asset), DestinationBucketKeyPrefix: 'web', Prune: 'false' }),
  },
];

const FILES = 1_000;
const CHANGED = 5;
const OTHERS = 100_000;
const LARGE_BYTES = 600_000_000;
const SYNTHESIZED_FILES = 20_000;

/** A deployment or a synthesis takes seconds. */
const MAX_RUNS = 5;

const formatCount = (count: number): string => count.toLocaleString('en-US');

export const measureBucketFolder: Measure = async (options): Promise<readonly Figure[]> => {
  const limited = { ...options, runs: Math.min(options.runs, MAX_RUNS) };
  return [await measureSynthesis(limited), ...(await measureDeployments(limited))];
};

async function measureSynthesis({ runs, node, folder }: BenchOptions): Promise<Figure> {
  const project = mkdtempSync(join(folder, 'folder-'));
  for (let index = 0; index < SYNTHESIZED_FILES; index += 1) {
    const file = join(project, 'site', `section-${index % 10}`, `topic-${index % 200}`, `${index}.html`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${index} `.repeat(400));
  }

  const probes = SUBJECTS.map(
    ({ kind }) =>
      async () =>
        probe(node, 'synth-folder', kind, project),
  );
  // The first synthesis copies the files, and fills aws-cdk-lib's cache of their hashes.
  await medians(probes, 1);
  const values = await medians(probes, runs);

  return {
    name: `time to synthesize a folder of ${formatCount(SYNTHESIZED_FILES)} files again`,
    unit: 'ms',
    how: 'CPU time of a new process and its children, including imports, without the validation by aws-cdk-lib. No file has changed',
    rows: SUBJECTS.map(({ title }, index) => ({ subject: title, value: values[index] })),
  };
}

async function measureDeployments({ runs, node }: BenchOptions): Promise<readonly Figure[]> {
  const server = await FakeS3.start({ keepsContent: (name) => name === RESPONSE });
  try {
    for (const version of [1, 2]) storeObject(server, `assets/v${version}.zip`, aZip(createSite(version)));
    const first = await compare(node, server, runs, { asset: 'v1.zip', files: FILES });

    const update = { oldAsset: 'v1.zip', asset: 'v2.zip', files: FILES };
    const changed = await compare(node, server, runs, update);

    for (let index = 0; index < OTHERS; index += 1) storeObject(server, `site/web/uploads/${index}`, Buffer.alloc(0));
    const beside = await compare(node, server, 1, update);

    server.objects.clear();
    storeObject(server, 'assets/large.zip', aZip({ 'film.mp4': randomBytes(LARGE_BYTES) }, { stored: true }));
    const large = await compare(node, server, 1, { asset: 'large.zip', files: 1 });

    const how = `from the start of the process, with an HTTP server on loopback instead of S3. Each of ${formatCount(FILES)} files has 10 kB`;
    return [
      { name: `first deployment of ${formatCount(FILES)} files`, unit: 'ms', how, rows: first('milliseconds') },
      { name: `${CHANGED} of them changed`, unit: 'ms', how, rows: changed('milliseconds') },
      {
        name: `the same beside ${formatCount(OTHERS)} other objects`,
        unit: 'ms',
        how: `${how}. The other objects have the same prefix, and are kept (prune: false)`,
        rows: beside('milliseconds'),
      },
      {
        name: 'memory for a file of 600 MB',
        unit: 'MB',
        how: "the function's peak. BucketDeployment also needs the archive's size on its disk",
        rows: large('megabytes'),
      },
    ];
  } finally {
    await server.close();
  }
}

/** The files of a version: it changes the first ones. */
function createSite(version: number): Readonly<Record<string, string>> {
  const text = (index: number): string => `${index} ${index < CHANGED ? version : 1} `.repeat(2_000).slice(0, 10_000);
  return Object.fromEntries(Array.from({ length: FILES }, (_, index) => [`pages/${index}.html`, text(index)]));
}

interface Deployment {
  /** Undefined for a first deployment. */
  readonly oldAsset?: string;
  readonly asset: string;
  /** How many objects it must result in. */
  readonly files: number;
}

/** Alternates between the subjects. @returns a function that returns the medians of a quantity */
async function compare(
  node: string,
  server: FakeS3,
  runs: number,
  deployment: Deployment,
): Promise<(quantity: keyof Invocation) => Row[]> {
  const results = SUBJECTS.map((subject) => ({ subject, invocations: new Array<Invocation>() }));
  for (let run = 0; run < runs; run += 1) {
    for (const { subject, invocations } of results) invocations.push(await deploy(node, server, subject, deployment));
  }

  return (quantity) =>
    results.map(({ subject, invocations }) => ({
      subject: subject.title,
      value: median(invocations.map((invocation) => invocation[quantity])),
    }));
}

/** Starts from the objects of the old asset. */
async function deploy(node: string, server: FakeS3, subject: Subject, deployment: Deployment): Promise<Invocation> {
  const { oldAsset, asset, files } = deployment;
  const listFiles = (): string[] => [...server.objects.keys()].filter((name) => /^site\/web\/(?!uploads)/.test(name));
  for (const name of listFiles()) server.objects.delete(name);

  const oldProperties = oldAsset === undefined ? undefined : subject.toProperties(oldAsset);
  if (oldProperties !== undefined) await invoke(node, server, subject, { properties: oldProperties });
  const invocation = await invoke(node, server, subject, { properties: subject.toProperties(asset), oldProperties });

  const found = listFiles().length;
  if (found !== files) throw new Error(`${subject.title} has uploaded ${found} of the ${files} files of ${asset}.`);
  return invocation;
}
