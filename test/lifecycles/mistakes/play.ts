/** Plays the table with the constructs, their bundles and the responder, in a local deployment. */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { App, Stack } from 'aws-cdk-lib';
import type { Declare, Language, Mistake } from './mistake';
import { testNewThings } from './new-things';
import { startServices } from './services';
import { MISTAKES } from './table';
import { LocalCloudFormation, succeeded, type LambdaHostOptions, type StackResult } from '../../../local';
import { readPage } from '../../docs/readme/in-process-stack';
import { aFolder, removeTemporaryFolders } from '../../src/support';

/** Declares two tests for each row that applies to a language, and those of new-things.ts. */
export function testMistakes(language: Language, lambda: LambdaHostOptions = {}): void {
  afterAll(removeTemporaryFolders);

  for (const mistake of MISTAKES.filter((row) => (row.language ?? language) === language)) {
    const withThree = { ...mistake, ...mistake.withThree };

    describe(mistake.name, () => {
      test('with one resource', async () => play(mistake, ['Ann'], language, lambda));
      test('with three', async () => play(withThree, ['Ann', 'Bob', 'Cy'], language, lambda));
    });
  }

  testNewThings(language, lambda);
}

async function play(mistake: Mistake, names: string[], language: Language, lambda: LambdaHostOptions): Promise<void> {
  const things = aFolder({});
  const expectThings = (value?: string): void =>
    expect(listThings(things)).toEqual(value === undefined ? [] : names.map((name) => `${name}: ${value}`));
  const synth = (declare: Declare) => {
    const app = new App();
    declare({ stack: new Stack(app, 'Shop'), names, language });
    return app.synth();
  };

  const aws = await startServices(things);
  const endpoints = ['', '_ECS', '_CODEBUILD'].map((service) => [`AWS_ENDPOINT_URL${service}`, aws.endpoint]);
  const environment = { THINGS: things, ...Object.fromEntries(endpoints) };
  const log: string[] = [];
  const empty = synth(() => {});
  const cloud = new LocalCloudFormation(empty, {
    pauseScale: 0.02,
    lambda: { ...lambda, environment, log: ({ message }) => void log.push(message) },
  });
  const deploy = async (declare: Declare) => cloud.deploy('Shop', { assembly: synth(declare) });

  try {
    let result: StackResult | undefined;
    for (const step of mistake.steps) {
      if (result) succeeded(result);
      if (step === 'deleted manually') readdirSync(things).forEach((id) => rmSync(join(things, id)));
      else result = step === 'destroy' ? await cloud.destroy('Shop') : await deploy(step);
    }

    expect(result?.status).toBe(mistake.status);
    expect(cloud.events.map(({ reason }) => reason).join('\n')).toMatch(mistake.reason ?? '');
    expect(mistake.limit !== undefined).toBe(mistake.status.endsWith('_FAILED'));
    if (mistake.limit) expect(readPage(mistake.limit[0])).toContain(mistake.limit[1]);

    mistake.unblock?.(cloud);
    const status = mistake.unblock
      ? succeeded(await cloud.destroy('Shop')).status
      : await skipFailedResources(cloud, mistake.status);
    await cloud.lambda.idle();
    expectThings(mistake.value);
    if (names.length > 1) expect(log.join('\n')).toMatch(mistake.log ?? '');
    if (mistake.secret) expect(JSON.stringify([cloud.events, log])).not.toContain(mistake.secret);

    const unrelated = mistake.unrelated?.[language];
    if (unrelated) succeeded(await deploy(unrelated));

    if (mistake.beforeFix) succeeded(await deploy(mistake.beforeFix));
    if (mistake.fix) {
      succeeded(await deploy(mistake.fix));
      expectThings('fixed');
    }

    if (mistake.fix || status !== 'DELETE_COMPLETE') succeeded(await cloud.destroy('Shop'));
    expectThings(mistake.isKept && mistake.value);
  } finally {
    await cloud.close();
    await aws.close();
  }
}

/** Follows docs/operate/troubleshooting.md, and returns the stack's status afterwards. */
async function skipFailedResources(cloud: LocalCloudFormation, firstStatus: string): Promise<string> {
  let status = firstStatus;
  if (status === 'ROLLBACK_FAILED') ({ status } = await cloud.destroy('Shop'));

  // Each attempt may reveal only one of the three resources.
  for (let attempt = 0; attempt < 3 && status.endsWith('_FAILED'); attempt++) {
    const statuses = new Map(cloud.events.map((event) => [event.logicalId, event.status]));
    const failed = [...statuses.keys()].filter((id) => id !== 'Shop' && statuses.get(id)?.endsWith('_FAILED'));
    ({ status } =
      status === 'DELETE_FAILED'
        ? await cloud.destroy('Shop', { retainResources: failed })
        : await cloud.continueUpdateRollback('Shop', { resourcesToSkip: failed }));
  }
  return status;
}

function listThings(folder: string): string[] {
  return readdirSync(folder).map((id) => `${id.split('.')[0]}: ${readFileSync(join(folder, id), 'utf8')}`);
}
