/**
 * Lets each cause of a failed Update last through its rollback. Either the rollback completes, or the resource's guide
 * names that kind of cause, and its recovery works.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Stack } from 'aws-cdk-lib';
import { CALL_CAUSES } from './lasting-causes/calls';
import type { Cause, Version } from './lasting-causes/cause';
import { S3_CAUSES } from './lasting-causes/s3';
import { EMULATOR, Scene } from './lasting-causes/scene';
import { TASK_CAUSES } from './lasting-causes/tasks';
import { LocalCloudFormation, succeeded, type StackEvent, type StackResult } from '../../../local';
import { synthesize } from '../../examples/support';

const CAUSES = [...S3_CAUSES, ...TASK_CAUSES, ...CALL_CAUSES];
const COMPLETING = CAUSES.filter(({ sticks }) => sticks === undefined);
const STICKING = CAUSES.flatMap(({ sticks, ...cause }) => (sticks === undefined ? [] : [{ ...cause, sticks }]));

/** `fix` ends the cause and continues the rollback. `skip` continues it without the failed resources. */
const RECOVERIES = STICKING.flatMap((cause) => ['fix', 'skip'].map((recovery) => ({ ...cause, recovery })));

const HEADING = '## If the rollback fails, too\n';

test.concurrent.each(COMPLETING)('the rollback completes: $name', async (cause) => {
  await play(cause, async ({ rollback, endCause }) => {
    expect(rollback).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });

    await endCause();
  });
});

test.concurrent.each(RECOVERIES)('the rollback fails, and completes after a $recovery: $name', async (cause) => {
  await play(cause, async ({ local, rollback, endCause }) => {
    expect(rollback).toMatchObject({ status: 'UPDATE_ROLLBACK_FAILED' });

    if (cause.recovery === 'fix') await endCause();
    const resourcesToSkip = cause.recovery === 'skip' ? listRollbackFailures(rollback) : [];
    const continued = await local.continueUpdateRollback(rollback.stackName, { resourcesToSkip });
    expect(continued).toMatchObject({ status: 'UPDATE_ROLLBACK_COMPLETE' });

    if (cause.recovery === 'skip') await endCause();
  });
});

test.each(STICKING)('the guide names the cause and both recoveries: $name', ({ sticks: { page, words } }) => {
  const guide = readFileSync(join(__dirname, '../../../docs/ready-made', page), 'utf8');
  const passage = guide.split(HEADING)[1]?.split('\n## ')[0];

  expect(passage).toContain(words);
  expect(passage).toContain('continue the rollback');
  expect(passage).toMatch(/skips? the/);
});

interface Aftermath {
  readonly local: LocalCloudFormation;
  /** The result of the failed deployment. */
  readonly rollback: StackResult;
  endCause(): Promise<void>;
}

let stacks = 0;

/** Deploys a stack, fails its update, lets `recover` end the cause, and deploys again. */
async function play(cause: Cause, recover: (aftermath: Aftermath) => Promise<void>): Promise<void> {
  const scene = await Scene.start(`lasting-cause-${(stacks += 1)}`);
  const { name } = scene;
  const build = (version: Version): string => synthesize((app) => cause.define(new Stack(app, name), version, scene));
  const local = new LocalCloudFormation(build('first'), {
    // A stack without objects needs no emulator, and is quicker without it.
    emulator: cause.objects === undefined ? undefined : EMULATOR,
    pauseScale: 0.02,
    lambda: {
      environment: { AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test', ...cause.listVariables?.(scene) },
    },
    onEvent: ({ logicalId, status }) => {
      if (logicalId === name) scene.status = status;
    },
  });
  const endCause = async (): Promise<void> => {
    scene.setFaults({});
    await cause.end?.(scene);
  };

  try {
    succeeded(await local.deploy());

    await cause.begin(scene);
    const second = build('second');
    const rollback = await local.deploy(name, { assembly: second });
    expect(rollback.events.find(isFailure)?.reason).toContain(cause.reason);

    await recover({ local, rollback, endCause });

    const next = await local.deploy(name, { assembly: cause.next === undefined ? second : build(cause.next) });
    expect(next).toMatchObject({ status: 'UPDATE_COMPLETE' });
    if (cause.objects !== undefined) expect(await scene.readObjects()).toEqual(cause.objects);
  } finally {
    await local.close();
    await scene.close();
  }
}

const isFailure = ({ status }: StackEvent): boolean => status === 'UPDATE_FAILED';

function listRollbackFailures({ events }: StackResult): string[] {
  const start = events.findIndex(({ status }) => status === 'UPDATE_ROLLBACK_IN_PROGRESS');
  return events
    .slice(start)
    .filter(isFailure)
    .map(({ logicalId }) => logicalId);
}
