/** Takes a case through create, update, a forced rollback and delete, and judges each step by what exists. */
import { isDeepStrictEqual } from 'node:util';
import { type Case, EMULATOR_GAPS, OUTPUT, type Step, type Version } from './case';
import type { CaseStack, Synthesized } from './case-stack';
import { JOB_CASES } from './job-cases';
import { RESOURCE_CASES } from './resource-cases';
import { SIBLING_REASON } from './synth';
import { modelCreationSeconds } from '../../../bench/deployment/model';
import { maskResponseUrls } from '../evidence';
import type { Verdict } from '../verdict';

export const CASES: readonly Case[] = [...RESOURCE_CASES, ...JOB_CASES];

/** The part of a stack that a lifecycle uses. */
export type Deployable = Pick<
  CaseStack,
  'gap' | 'synth' | 'deploy' | 'destroy' | 'close' | 'writeData' | 'observe' | 'readLogs'
>;

/** A failed case keeps its stack, so that the caller can save its events and logs before the cleanup. */
export async function playLifecycle(tested: Case, stack: Deployable): Promise<Verdict> {
  const { id } = tested;
  const note = stack.gap === undefined ? '' : EMULATOR_GAPS[stack.gap];
  try {
    const first = stack.synth('1');
    if (stack.gap === 'containers') return { id, result: 'not run', note };
    const seconds = await playSteps(tested, stack, first);
    return { id, result: 'passed', note, seconds, modelledSeconds: findModelledSeconds(first) };
  } catch (error) {
    return { id, result: 'FAILED', note: error instanceof Error ? error.message : String(error) };
  } finally {
    await stack.close();
  }
}

/** @returns the seconds of the first deployment */
async function playSteps(tested: Case, stack: Deployable, first: Synthesized): Promise<number | undefined> {
  const deploy = async (step: Step, version: Synthesized, expected: string, inEffect: Version) => {
    const deployed = await stack.deploy(version);
    const { status, reason = '', output } = deployed;
    if (status !== expected) throw new Error(`${step}: The stack ended in ${status}, not ${expected}. ${reason}`);
    if (!tested.hasOutput || output === inEffect) return deployed;
    throw new Error(
      `${step}: Expected "${inEffect}" in the output ${OUTPUT}, but found ${JSON.stringify(output) ?? 'none'}.`,
    );
  };
  const judge = async (step: Step): Promise<void> => {
    const [found, expected] = [await stack.observe(), tested.expected[step]];
    const describe = (objects?: readonly string[]) => JSON.stringify(objects) ?? 'no bucket';
    if (!isDeepStrictEqual(found, expected)) {
      throw new Error(`${step}: Expected ${describe(expected)} in S3, but found ${describe(found)}.`);
    }
    if (tested.getsDataAfter === step) await stack.writeData();
  };

  const { seconds } = await deploy('create', first, 'CREATE_COMPLETE', '1');
  await judge('create');

  await deploy('update', stack.synth('2'), 'UPDATE_COMPLETE', '2');
  await judge('update');

  const { reason = '' } = await deploy('rollback', stack.synth('3'), 'UPDATE_ROLLBACK_COMPLETE', '2');
  const forced = tested.failsWith ?? new RegExp(SIBLING_REASON);
  if (!forced.test(reason)) throw new Error(`rollback: The deployment failed for another reason: ${reason}`);
  await judge('rollback');
  if (tested.logsStateMachines) judgeLogs(await stack.readLogs());

  await stack.destroy();
  await judge('delete');
  return seconds;
}

function judgeLogs(logs: readonly (readonly string[])[] | undefined): void {
  if (logs?.length === 0) throw new Error('logs: No state machine has a log group.');
  if (logs?.flat().some((line) => maskResponseUrls(line) !== line)) {
    throw new Error("logs: A state machine's log has a ResponseURL.");
  }
}

function findModelledSeconds({ template }: Synthesized): number | undefined {
  try {
    return modelCreationSeconds(template);
  } catch {
    // The model has no durations for networks, clusters and build projects.
    return undefined;
  }
}

export function formatVerdicts(verdicts: readonly Verdict[]): string[][] {
  const format = (seconds?: number): string => (seconds === undefined ? '–' : `${Math.round(seconds)} s`);
  return [
    ['create, update, rollback, delete', 'result', 'first deployment', 'modelled', 'note'],
    ...verdicts.map((each) => [each.id, each.result, format(each.seconds), format(each.modelledSeconds), each.note]),
  ];
}
