/** What the guard against renames assumes. Each question renames a real resource, whose Delete removes its object. */
import { isDeepStrictEqual } from 'node:util';
import { type Case, DATA, EMULATOR_GAPS, THING } from './acceptance/case';
import { CaseStack, type Synthesized } from './acceptance/case-stack';
import { declareObject } from './acceptance/resource-cases';
import { SIBLING_REASON } from './acceptance/synth';
import type { DeployOptions } from './account';
import type { ProbeStack } from './probe';
import { type Answer, GAPS, type Question } from './question';
import { THINGS_DIFFER_KEY } from '../../src/wire/rename-guard';
import { Things } from 'cdk-custom-resource-kit';

/** The guard mentions `--orphan` only if it cannot read the stack's status, which its role must allow. */
const REJECTION = new RegExp(`${THINGS_DIFFER_KEY}=(\\w+)(?!.*--orphan)`, 's');

/** The guard's physical IDs begin with one of these. */
const GUARD_ID = /^(?:rename-guard|rejected-)/;

const READINGS = {
  readings: {
    works: 'yes',
    deleted: 'yes, although the guard gets a Delete for an ID that it retains',
    fails: 'no',
  },
  refutedBy: ['fails'],
  local: 'works',
  usesLibrary: true,
  minutes: 10,
} as const;

export const RENAME_QUESTIONS: readonly Question[] = [
  {
    id: 'rename',
    question: 'Does the guard reject a rename, and accept a kept logical ID and the rollback of a confirmed swap?',
    ...READINGS,
    ask: async (stack, workspace) => playRenames(stack, workspace, { rollback: true }),
  },
  {
    id: 'rename-no-rollback',
    question: 'Without rollback: Does the guard reject a rename, and then accept a kept logical ID?',
    ...READINGS,
    ask: async (stack, workspace) => playRenames(stack, workspace, { rollback: false }),
  },
  {
    id: 'rename-express',
    question: 'In express mode: Does the guard reject a rename, and then accept a kept logical ID?',
    ...READINGS,
    emulatorLacks: GAPS.express,
    ask: async (stack, workspace) =>
      playRenames(await stack.inExpressMode(), workspace, { rollback: false, express: true }),
  },
];

function buildCase(id: string, key: string, oldPath?: string): Case {
  const define: Case['define'] = (stack, place) => {
    const resource = declareObject(stack, place, id, key);
    if (oldPath !== undefined) Things.of(resource).keepLogicalIds(oldPath);
    return resource;
  };
  return { id: 'rename', minutes: READINGS.minutes, cents: 0.1, expected: THING, define };
}

const ORIGINAL = buildCase('Thing', 'thing');
const RENAMED = buildCase('Renamed', 'thing');
const KEPT = buildCase('Renamed', 'thing', 'Thing');
const SWAPPED = buildCase('Other', 'other');

/** A step has ended otherwise than the manual describes. */
class Refutation extends Error {}

interface Expected {
  readonly status: string;
  readonly reason?: RegExp;
  readonly objects: readonly string[];
}

async function playRenames(probe: ProbeStack, workspace: string, options: DeployOptions): Promise<Answer> {
  const { account, run, name: stackName } = probe;
  const tested: Case = options.rollback ? ORIGINAL : { ...ORIGINAL, emulatorLacks: 'retries' };
  const stack = new CaseStack(account, tested, { run, stackName, workspace });
  const gap = stack.gap === undefined ? '' : `. ${EMULATOR_GAPS[stack.gap]}`;
  try {
    const { status, reason = '' } = await stack.deploy(stack.synth('1'), options);
    if (status !== 'CREATE_COMPLETE') return { did: `The first deployment ended in ${status}. ${reason}` };

    const deleted = (await playSteps(stack, options)).filter((id) => GUARD_ID.test(id));
    const did = `kept the object in each step, and sent the guard a Delete for ${deleted.join(', ') || 'no ID'}${gap}`;
    return { did, reading: deleted.length > 0 ? 'deleted' : 'works' };
  } catch (error) {
    if (!(error instanceof Refutation)) throw error;
    return { did: error.message + gap, reading: 'fails' };
  } finally {
    await stack.close();
  }
}

/** @returns the physical IDs that got a Delete before the stack was deleted */
async function playSteps(stack: CaseStack, options: DeployOptions): Promise<string[]> {
  const deleted: string[] = [];
  const judge = async (step: string, objects: readonly string[]): Promise<void> => {
    const found = await stack.observe();
    if (isDeepStrictEqual(found, objects)) return;
    throw new Refutation(`${step}: Expected ${JSON.stringify(objects)} in S3, but found ${JSON.stringify(found)}`);
  };
  const deploy = async (step: string, version: Synthesized, expected: Expected): Promise<string> => {
    const { status, reason = '', deletedIds = [] } = await stack.deploy(version, options);
    deleted.push(...deletedIds);
    await judge(step, expected.objects);
    if (status === expected.status && expected.reason?.test(reason) !== false) return reason;
    throw new Refutation(
      `${step}: The stack ended in ${status}, and ${expected.status} is expected. Reason: ${reason}`,
    );
  };
  const rejected = { status: options.rollback ? 'UPDATE_ROLLBACK_COMPLETE' : 'UPDATE_FAILED', reason: REJECTION };

  // Any request to the handler would overwrite or delete the data.
  await stack.writeData();
  const renamed = stack.synth('1', RENAMED);
  await deploy('rename', renamed, { ...rejected, objects: [DATA] });
  // The ID that the first rejection has returned must not let this one pass.
  await deploy('second rename', renamed, { ...rejected, objects: [DATA] });
  await deploy('kept logical ID', stack.synth('2', KEPT), { status: 'UPDATE_COMPLETE', objects: ['2'] });

  if (options.rollback) {
    // The guard's Update succeeds, so only the stack's status shows it that the reverse Update is a rollback.
    // A confirmation holds only for the same properties, so both attempts have the version that fails.
    const reason = await deploy('swap', stack.synth('3', SWAPPED), { ...rejected, objects: ['2'] });
    const confirmed = stack.synth('3', SWAPPED, { [THINGS_DIFFER_KEY]: REJECTION.exec(reason)?.[1] });
    await deploy('confirmed swap', confirmed, { ...rejected, reason: new RegExp(SIBLING_REASON), objects: ['2'] });
  }

  await stack.destroy();
  await judge('delete', []);
  return deleted;
}
