/** Plays the parts of a run. Each part has one stack and ends in one verdict, and so does the cleanup. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import type { Target } from './acceptance/synth';
import type { Account } from './account';
import { cleanUp, isCustomResource } from './cleanup';
import { maskResponseUrls, saveEvidence } from './evidence';
import type { Verdict } from './verdict';

export interface Part {
  /** Names the stack. `--skip` and `--only` take it, or the group. */
  readonly id: string;
  readonly group: 'cases' | 'examples' | 'questions';
  /** Estimates for AWS. */
  readonly minutes: number;
  readonly cents: number;
  /** Its Deletes must succeed. A probe's need not, for example that of a request which is too large to arrive. */
  readonly usesLibrary: boolean;
  play(account: Account, target: Target): Promise<Verdict>;
}

export interface Session {
  readonly account: Account;
  /** The name of the run, and of its bucket. */
  readonly run: string;
  /** Gets a folder for each failed part. */
  readonly folder: string;
  /** Whether the stacks of failed parts stay. */
  readonly keep: boolean;
}

/** @returns the verdicts of the parts that ended before the run was stopped, and that of the cleanup */
export async function playSession(parts: readonly Part[], session: Session): Promise<readonly Verdict[]> {
  const { account, run, keep } = session;
  const workspace = mkdtempSync(path.join(tmpdir(), 'test-aws-'));
  const slowestFirst = [...parts].sort((one, other) => other.minutes - one.minutes);
  let verdicts: readonly Verdict[];
  let kept: readonly string[] = [];
  try {
    await account.createBucket(run);
    const playing = slowestFirst.map(async (part) => account.inTurn(async () => playPart(part, session, workspace)));
    verdicts = (await Promise.all(playing)).filter((verdict) => verdict !== undefined);
    if (keep) kept = verdicts.filter(({ result }) => result === 'FAILED').map(({ id }) => `${run}-${id}`);
  } catch (error) {
    verdicts = [{ id: 'setup', result: 'FAILED', note: String(error) }];
  }
  rmSync(workspace, { recursive: true, force: true });
  return [...verdicts, await cleanUp(account, run, kept)];
}

/** Never rejects, or the cleanup would begin while other parts are running. */
async function playPart(part: Part, session: Session, workspace: string): Promise<Verdict | undefined> {
  const { account, run } = session;
  const stackName = `${run}-${part.id}`;
  let verdict: Verdict | undefined;
  try {
    verdict = await part.play(account, { run, stackName, workspace });
    if (verdict.result !== 'FAILED') await deletePart(part, account, stackName);
  } catch (error) {
    verdict = { ...verdict, id: part.id, result: 'FAILED', note: String(error) };
  }
  if (account.stopped.aborted) return undefined;

  const note = maskResponseUrls(verdict.note);
  if (verdict.result === 'FAILED') {
    const folder = path.join(session.folder, part.id);
    const saved = await saveEvidence(account, stackName, folder).catch(
      (error: unknown) => `Its events and logs could not be saved: ${error}`,
    );
    console.error(`${part.id}: FAILED. ${note}\n${saved}`);
  } else {
    console.error(`${part.id}: ${verdict.result}`);
  }
  return { ...verdict, note };
}

async function deletePart({ usesLibrary }: Part, account: Account, stackName: string): Promise<void> {
  // The cleanup tries again, and reports what remains.
  if (!usesLibrary) return account.deleteStack(stackName).catch(() => undefined);
  await account.deleteStack(stackName);
  // If a Delete fails after a replacement or a rollback, CloudFormation drops the resource, and the stack succeeds.
  const events = await account.allEvents(stackName);
  const failed = events.find((event) => event.ResourceStatus === 'DELETE_FAILED' && isCustomResource(event));
  if (failed !== undefined) {
    throw new Error(`The Delete of ${failed.LogicalResourceId} failed: ${failed.ResourceStatusReason}`);
  }
}
