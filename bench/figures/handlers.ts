/** Measures the time to synthesize different handlers that use the AWS SDK, so that no bundle can be reused. */
import { mkdtempSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { probe } from '../support/child';
import type { Figure, Measure } from '../support/figure';
import { medians } from '../support/median';

/** One run of all apps takes about two minutes of CPU time. */
const MAX_RUNS = 3;

const CLIENTS = {
  S3: 's3',
  DynamoDB: 'dynamodb',
  SecretsManager: 'secrets-manager',
  SNS: 'sns',
  STS: 'sts',
  Lambda: 'lambda',
};

type Client = keyof typeof CLIENTS;

interface App {
  readonly name: string;
  readonly count: number;
  /** The handlers take turns in using these sets of clients. */
  readonly sets: readonly (readonly Client[])[];
  /** Only this package's handlers get it. The peer's validate nothing. */
  readonly hasContract?: boolean;
  readonly awaits?: boolean;
}

const SAME: App['sets'] = [['DynamoDB', 'SecretsManager']];
const FIVE: App['sets'] = [['S3'], ['DynamoDB'], ['SecretsManager', 'STS'], ['SNS', 'S3'], ['Lambda']];

const APPS: readonly App[] = [
  { name: '20 different handlers that use the same two clients', count: 20, sets: SAME },
  { name: 'one such handler', count: 1, sets: SAME },
  { name: '20 such handlers with zod contracts', count: 20, sets: SAME, hasContract: true },
  { name: '20 handlers over five sets of clients', count: 20, sets: FIVE },
  { name: 'one handler with top-level await', count: 1, sets: SAME, awaits: true },
];

const SUBJECTS = [
  { kind: 'ours', sdk: 'bundled', subject: 'this package: ResourceProvider, fromEntry' },
  { kind: 'provider', sdk: 'bundled', subject: 'NodejsFunction with bundleAwsSDK and minify, CDK Provider' },
  { kind: 'provider', sdk: 'external', subject: "NodejsFunction with Lambda's SDK, CDK Provider" },
];

export const measureHandlers: Measure = async ({ runs, node, folder }): Promise<readonly Figure[]> => {
  const figures: Figure[] = [];
  for (const app of APPS) {
    const args = [String(app.count), app.awaits ? 'esm' : 'cjs', writeProject(folder, app)];
    const probes = SUBJECTS.map(
      ({ kind, sdk }) =>
        async () =>
          probe(node, 'handlers', kind, sdk, ...args),
    );
    const values = await medians(probes, Math.min(runs, MAX_RUNS));
    figures.push({
      name: `time to synthesize ${app.name}`,
      unit: 'ms',
      how: 'CPU time of a new process and its children, including imports, without the validation by aws-cdk-lib',
      rows: SUBJECTS.map(({ subject }, index) => ({ subject, value: values[index] })),
    });
  }
  return figures;
};

/** Writes an npm project with the handlers of both libraries, and returns its path. */
function writeProject(folder: string, { count, sets, hasContract = false, awaits = false }: App): string {
  const project = mkdtempSync(join(folder, 'handlers-'));
  symlinkSync(join(__dirname, '..', '..', 'node_modules'), join(project, 'node_modules'));
  for (const file of ['package.json', 'package-lock.json']) writeFileSync(join(project, file), '{}');

  for (let index = 0; index < count; index += 1) {
    const work = renderWork(sets[index % sets.length] ?? [], index) + (awaits ? '\nawait apply();' : '');
    writeFileSync(join(project, `ours-${index}.ts`), `${work}\n${renderHandler(hasContract, index)}`);
    writeFileSync(join(project, `provider-${index}.ts`), `${work}\nexport const handler = apply;`);
  }
  return project;
}

function renderWork(clients: readonly Client[], index: number): string {
  return `${clients.map((name) => `import { ${name} } from '@aws-sdk/client-${CLIENTS[name]}';`).join('\n')}
    const clients = [${clients.map((name) => `new ${name}()`).join(', ')}];
    async function apply() { console.log(clients, ${index}); }`;
}

function renderHandler(hasContract: boolean, index: number): string {
  const contract = `import { defineResource } from 'cdk-custom-resource-kit/contract';
    import * as z from 'zod';
    const properties = z.object({ name: z.string(), size: z.int().min(${index}) });
    const contract = defineResource({ resourceType: 'Custom::Thing', properties });`;
  return `import { defineHandler } from 'cdk-custom-resource-kit/runtime';
    ${hasContract ? contract : ''}
    export const handler = defineHandler(${hasContract ? 'contract, ' : ''}{ apply, delete: async () => {} });`;
}
