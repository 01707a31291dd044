/**
 * Upgrades a stack whose lists got the wrong types after `Aws.NO_VALUE`, with and without the remedy of
 * docs/archive/earlier-versions.md. `play.ts store` deploys that stack, and needs 0.7.0, the last version with
 * the fault.
 */
import { deepStrictEqual } from 'node:assert';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { synth, type Variation } from './app';
import { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

type Options = ConstructorParameters<typeof LocalCloudFormation>[1];

interface Step {
  readonly rule: string;
  readonly keepsTypes?: boolean;
  readonly forceRollback?: boolean;
  readonly wanted: readonly string[];
}

const DEPLOYED = path.join(__dirname, 'deployed', '0.7.0');
const STATE = path.join(DEPLOYED, 'state.json');
const THINGS = path.join(DEPLOYED, 'things.json');
const TEMPLATE = path.join(DEPLOYED, 'assembly', 'Released.template.json');

/** A job and a payload count `"false"` and `false` as a change. To replace a thing, the spelling must differ, too. */
const CORRECTIONS = ['call [1,"007"]', 'call [false]', 'create [1,"007"]', 'job [false]', 'update [false]'];
const CORRECTED = [...CORRECTIONS, 'delete ["1",7]'];
/** The rollback runs the code of 0.7.0, which sends no call for a mere change of type. */
const UNDONE = [...CORRECTIONS, 'call ["1",7]', 'delete [1,"007"]', 'update ["false"]'];

const KEEP: Step = { rule: 'with the deployed types, the upgrade sends nothing', keepsTypes: true, wanted: [] };

const LIFECYCLES: readonly (readonly Step[])[] = [
  [
    { rule: 'a failed upgrade restores all but the type in a payload', forceRollback: true, wanted: UNDONE },
    { rule: 'the upgrade corrects only the wrong values', wanted: CORRECTED },
  ],
  [{ ...KEEP, rule: 'with the deployed types, a failed upgrade sends nothing', forceRollback: true }, KEEP],
  [KEEP, { rule: 'removing the override corrects the values', wanted: CORRECTED }],
];

const reports: string[] = [];
let things = new Map<string, unknown>();

const service = createServer(async (request, response) => {
  const { report, id, list } = JSON.parse(await text(request));
  if (report !== 'read') reports.push(`${report} ${JSON.stringify(list)}`);
  if (report === 'create' || report === 'update') things.set(id, list);
  if (report === 'delete') things.delete(id);

  response.end(JSON.stringify({ list: things.get(id) }));
});

async function store(options: Options): Promise<void> {
  const cloudFormation = new LocalCloudFormation(synth(path.dirname(TEMPLATE)), options);
  try {
    const { status, reason } = await cloudFormation.deploy();
    deepStrictEqual(status, 'CREATE_COMPLETE', reason);

    await cloudFormation.save(STATE);
    writeFileSync(THINGS, JSON.stringify([...things]));
  } finally {
    await cloudFormation.close();
  }
}

async function play(steps: readonly Step[], options: Options): Promise<void> {
  things = new Map(JSON.parse(readFileSync(THINGS, 'utf8')));
  const cloudFormation = await LocalCloudFormation.load(STATE, options);
  try {
    for (const step of steps) await deploy(cloudFormation, step);

    const { status } = await cloudFormation.destroy();
    deepStrictEqual([status, [...things]], ['DELETE_COMPLETE', []]);
  } finally {
    await cloudFormation.close();
  }
}

async function deploy(
  cloudFormation: LocalCloudFormation,
  { rule, keepsTypes, forceRollback, wanted }: Step,
): Promise<void> {
  const variation: Variation = keepsTypes ? { kept: JSON.parse(readFileSync(TEMPLATE, 'utf8')).Resources } : {};
  const assembly = synth(mkdtempSync(path.join(__dirname, 'assembly-')), { ...variation, last: rule });
  reports.length = 0;

  const { status, reason } = await cloudFormation.deploy(undefined, { assembly, forceRollback });

  console.log(['no-value', rule, status, reason].join(' | '));
  deepStrictEqual(status, forceRollback ? 'UPDATE_ROLLBACK_COMPLETE' : 'UPDATE_COMPLETE');
  deepStrictEqual(reports.sort(), [...wanted].sort());
}

async function main(): Promise<void> {
  await once(service.listen(0, '127.0.0.1').unref(), 'listening');
  const address = service.address();
  const url = `http://127.0.0.1:${typeof address === 'object' && address?.port}`;
  const environment = { AWS_ENDPOINT_URL: url, AWS_EC2_METADATA_DISABLED: 'true' };
  const options = { lambda: { environment }, pauseScale: 0.01 };

  if (process.argv[2] === 'store') return store(options);
  for (const steps of LIFECYCLES) await play(steps, options);
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
