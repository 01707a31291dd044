/** Deploys and updates a folder of files, and compares that with aws-cdk-lib's `BucketDeployment`. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { FakeS3 } from '../../test/support/fakes/s3';
import { computeEtag } from '../../test/support/fakes/s3/objects';
import { aZip } from '../../test/support/fakes/zip';
import type { Figure, Measure } from '../support/figure';
import { median } from '../support/median';

const run = promisify(execFile);

const ROOT = join(__dirname, '..', '..');
const BUNDLE = join(ROOT, 'assets', 's3', 'index.js');
const CDK = join(ROOT, 'node_modules', 'aws-cdk-lib', 'custom-resource-handlers', 'dist');
const DEPLOYMENT = join(CDK, 'aws-s3-deployment', 'bucket-deployment-handler', 'index.py');
const CLI_LAYER = join(ROOT, 'node_modules', '@aws-cdk', 'asset-awscli-v1', 'lib', 'layer.zip');

const SUBJECTS = ['this package, BucketFolder', 'CDK BucketDeployment'] as const;

const FILES = 1_000;
const CHANGED = 5;
const OTHERS = 100_000;
const LARGE_BYTES = 600_000_000;

/** A deployment takes seconds. */
const MOST_RUNS = 5;

/** The measurements of one deployment. */
interface Deployed {
  readonly milliseconds: number;
  readonly megabytes: number;
}

/** Deploys the second asset over the first one, which is undefined for a first deployment. */
type Deploy = (server: FakeS3, assets: readonly [string | undefined, string]) => Promise<Deployed>;

export const measureBucketFolder: Measure = async ({ runs, node, folder }): Promise<readonly Figure[]> => {
  const deploys = [ours(node), await theirs(folder)] as const;
  const server = await FakeS3.start({ keepsContent: (name) => name === RESPONSE });
  try {
    for (const version of [1, 2]) put(server, `assets/v${version}.zip`, aZip(site(version)));
    const times = Math.min(runs, MOST_RUNS);
    const how = `from the start of the process, in the place of S3 an HTTP server on loopback; each of ${FILES.toLocaleString('en-US')} files has 10 kB`;
    const first = await compared(server, deploys, times, [undefined, 'v1.zip']);
    const changed = await compared(server, deploys, times, ['v1.zip', 'v2.zip']);
    for (let index = 0; index < OTHERS; index += 1) put(server, `site/web/uploads/${index}`, Buffer.alloc(0));
    const beside = await compared(server, deploys, 1, ['v1.zip', 'v2.zip']);
    put(server, 'assets/large.zip', aZip({ 'film.mp4': randomBytes(LARGE_BYTES) }, { stored: true }));
    const large = await compared(server, deploys, 1, [undefined, 'large.zip']);
    const rows = (deployed: readonly (Deployed | undefined)[], member: keyof Deployed) =>
      SUBJECTS.map((subject, index) => ({ subject, value: deployed[index]?.[member] }));
    return [
      {
        name: `first deployment of ${FILES.toLocaleString('en-US')} files`,
        unit: 'ms',
        how,
        rows: rows(first, 'milliseconds'),
      },
      { name: `${CHANGED} of them changed`, unit: 'ms', how, rows: rows(changed, 'milliseconds') },
      {
        name: `the same beside ${OTHERS.toLocaleString('en-US')} other objects`,
        unit: 'ms',
        how: `${how}. The other objects have the same prefix, and are kept (prune: false)`,
        rows: rows(beside, 'milliseconds'),
      },
      {
        name: 'memory for a file of 600 MB',
        unit: 'MB',
        how: 'the most that the function, or the command line that it starts, had in memory. BucketDeployment also needs twice the size on its disk',
        rows: rows(large, 'megabytes'),
      },
    ];
  } finally {
    await server.close();
  }
};

/** The files of a version: it changes the first ones. */
function site(version: number): Readonly<Record<string, string>> {
  const text = (index: number): string => `${index} ${index < CHANGED ? version : 1} `.repeat(2_000).slice(0, 10_000);
  return Object.fromEntries(Array.from({ length: FILES }, (_, index) => [`pages/${index}.html`, text(index)]));
}

/** Alternates between the two constructs. Each run starts from the objects of the first asset. */
async function compared(
  server: FakeS3,
  deploys: readonly (Deploy | undefined)[],
  runs: number,
  assets: readonly [string | undefined, string],
): Promise<readonly (Deployed | undefined)[]> {
  const found = deploys.map(() => new Array<Deployed>());
  for (let index = 0; index < runs; index += 1) {
    for (const [subject, deploy] of deploys.entries()) {
      if (deploy === undefined) continue;
      for (const name of server.objects.keys()) {
        if (/^site\/web\/(?:pages|film)/.test(name)) server.objects.delete(name);
      }
      const [old, asset] = assets;
      if (old !== undefined) await deploy(server, [undefined, old]);
      found[subject]?.push(await deploy(server, [old, asset]));
      const files = [...server.objects.keys()].filter((name) => /^site\/web\/(?:pages|film)/.test(name)).length;
      if (!readResponse(server).includes('SUCCESS') || files !== (asset === 'large.zip' ? 1 : FILES)) {
        throw new Error(`${SUBJECTS[subject]}: expected all files of ${asset}, got ${files}: ${readResponse(server)}`);
      }
    }
  }
  return found.map((all) =>
    all.length === 0
      ? undefined
      : {
          milliseconds: median(all.map(({ milliseconds }) => milliseconds)),
          megabytes: median(all.map(({ megabytes }) => megabytes)),
        },
  );
}

/** Where both functions put their response to CloudFormation. */
const RESPONSE = 'responses/request';

const readResponse = (server: FakeS3): string => server.objects.get(RESPONSE)?.text ?? '';

/** The ETag is stored, so that no request pays for hashing. */
function put(server: FakeS3, name: string, bytes: Buffer): void {
  server.objects.set(name, { text: '', bytes, headers: {}, etag: computeEtag(bytes) });
}

const REQUEST = {
  RequestId: 'request',
  StackId: 'arn:aws:cloudformation:eu-west-1:123456789012:stack/bench/0f1e2d3c',
  LogicalResourceId: 'Site',
};

function ours(node: string): Deploy {
  const properties = (asset: string) => ({
    ServiceToken: 'token',
    bucketName: 'site',
    prefix: 'web/',
    asset: `assets/${asset}`,
  });
  return async (server, [old, asset]) =>
    timed(async () =>
      run(node, [
        join(__dirname, '..', 'probes', 'deploy-folder.js'),
        BUNDLE,
        server.endpoint,
        JSON.stringify({
          ...REQUEST,
          ResponseURL: `${server.endpoint}/${RESPONSE}?X-Amz-Signature=none`,
          ResourceType: 'Custom::BucketFolder',
          ResourceProperties: properties(asset),
          ...(old === undefined
            ? { RequestType: 'Create' }
            : {
                RequestType: 'Update',
                PhysicalResourceId: JSON.parse(readResponse(server)).PhysicalResourceId,
                OldResourceProperties: properties(old),
              }),
        }),
      ]),
    );
}

/** Undefined where there is no Python for it. */
async function theirs(folder: string): Promise<Deploy | undefined> {
  const layer = join(folder, 'deployment-layer');
  try {
    await symlink(CLI_LAYER, `${layer}.zip`);
    await run('python3', ['-m', 'zipfile', '-e', `${layer}.zip`, layer]);
  } catch {
    return undefined;
  }
  return async (server, [old, asset]) =>
    timed(async () =>
      run(
        'python3',
        [
          join(__dirname, '..', 'peers', 'bucket-deployment.py'),
          DEPLOYMENT,
          layer,
          JSON.stringify({
            ...REQUEST,
            ResponseURL: `${server.endpoint}/${RESPONSE}?X-Amz-Signature=none`,
            ResourceType: 'Custom::CDKBucketDeployment',
            ResourceProperties: {
              SourceBucketNames: ['assets'],
              SourceObjectKeys: [asset],
              DestinationBucketName: 'site',
              DestinationBucketKeyPrefix: 'web',
              Prune: 'false',
            },
            ...(old === undefined
              ? { RequestType: 'Create' }
              : { RequestType: 'Update', PhysicalResourceId: 'deployment' }),
          }),
        ],
        {
          env: {
            PATH: process.env.PATH,
            TMPDIR: folder,
            AWS_ENDPOINT_URL: server.endpoint,
            AWS_ACCESS_KEY_ID: 'test',
            AWS_SECRET_ACCESS_KEY: 'test',
            AWS_DEFAULT_REGION: 'eu-west-1',
            AWS_EC2_METADATA_DISABLED: 'true',
          },
        },
      ),
    );
}

async function timed(deploy: () => Promise<{ readonly stdout: string }>): Promise<Deployed> {
  const start = performance.now();
  const { stdout } = await deploy();
  const milliseconds = performance.now() - start;
  return { milliseconds, megabytes: Number(stdout.trim().split('\n').at(-1)) / 1000 };
}
