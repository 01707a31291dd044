/**
 * Adds, changes and removes each optional prop of a deployed construct, and compares the things in moto with those of a
 * fresh deployment. One stack has a construct for each prop.
 */
import { Aws, CfnCondition, Fn, Stack } from 'aws-cdk-lib';
import { LocalCloudFormation, succeeded } from '../../../local';
import { anApp, removeTemporaryFolders } from '../../src/support';
import { startMoto, type Moto } from '../../support/moto';

/** The prop is absent, has its first value, or has its second. */
export type Version = 0 | 1 | 2;

const EDITS = [
  ['add', 0, 1],
  ['change', 1, 2],
  ['remove', 2, 0],
] as const;

export interface PropCase<Props> {
  readonly build: (version: Version, stack: Stack) => Partial<Props>;
  /** The intended differences: what only the edited stack has (`+`), or only the fresh one (`-`). */
  readonly differs?: { readonly because: string } & Partial<Record<(typeof EDITS)[number][0], readonly string[]>>;
}

interface Subject<Props> {
  readonly cases: Readonly<Record<string, PropCase<Props>>>;
  /** Creates what exists outside the stack, and returns further variables for the functions. */
  prepare(): Promise<Record<string, string>>;
  define(stack: Stack, name: string, props: Partial<Props>): void;
  /** Describes the things of a case. It is called once after each deployment. */
  observe(name: string): Promise<string[]>;
}

export function aCondition(stack: Stack, isTrue: boolean): CfnCondition {
  return new CfnCondition(stack, 'IsWanted', {
    expression: Fn.conditionEquals(Aws.PARTITION, isTrue ? 'aws' : 'aws-cn'),
  });
}

export function testEditedProps<Props>(subject: Subject<Props>): void {
  let moto: Moto;
  beforeAll(async () => {
    moto = await startMoto();
    process.env.AWS_ENDPOINT_URL = moto.endpoint;
  });
  afterAll(() => {
    moto.stop();
    removeTemporaryFolders();
  });

  describe.each(EDITS)('%s', (edit, from, to) => {
    let edited: Observations;
    let fresh: Observations;
    beforeAll(async () => {
      edited = await play(subject, moto, [from, to]);
      fresh = await play(subject, moto, [to]);
    }, 600_000);

    test.each(Object.entries(subject.cases))(
      '%s: it ends as a fresh deployment does, or as stated',
      (name, { differs }) => {
        const [actual = [], wanted = []] = [edited.get(name), fresh.get(name)];
        const extra = actual.filter((one) => !wanted.includes(one)).map((one) => `+ ${one}`);
        const missing = wanted.filter((one) => !actual.includes(one)).map((one) => `- ${one}`);

        expect([...extra, ...missing]).toEqual(differs?.[edit] ?? []);
        // Only a false condition creates nothing.
        expect(wanted.length === 0).toBe(name === 'condition' && to === 2);
      },
    );
  });
}

type Observations = Map<string, string[]>;

/** Returns what exists after the last deployment, and what remains after the deletion of the stack. */
async function play<Props>(
  subject: Subject<Props>,
  { endpoint }: Moto,
  versions: readonly Version[],
): Promise<Observations> {
  await fetch(`${endpoint}/moto-api/reset`, { method: 'POST' });
  const environment = await subject.prepare();

  const assemblies = versions.map((version) => {
    const app = anApp();
    const stack = new Stack(app, 'Shop');
    for (const [name, { build }] of Object.entries(subject.cases)) subject.define(stack, name, build(version, stack));
    return app.synth();
  });

  const observations: Observations = new Map();
  const options = { emulator: endpoint, pauseScale: 0.02, lambda: { environment, maximumConcurrency: 3 } };
  const cloudFormation = new LocalCloudFormation(assemblies[0]!, options);
  try {
    for (const assembly of assemblies) {
      const { outputs } = succeeded(await cloudFormation.deploy('Shop', { assembly }));
      for (const name of Object.keys(subject.cases)) {
        const output = outputs[`${name}Output`];
        observations.set(name, [...(await subject.observe(name)), ...(output ? [`output ${output}`] : [])]);
      }
    }

    succeeded(await cloudFormation.destroy());
    for (const [name, things] of observations) {
      things.push(...(await subject.observe(name)).map((one) => `after destroy: ${one}`));
    }
    return observations;
  } finally {
    await cloudFormation.close();
  }
}
