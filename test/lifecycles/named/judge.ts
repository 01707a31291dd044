/** Judges one deployment by what the service knows. It reads no physical ID, and decodes no mark. */
import { US, type Deployment } from './deployment';
import type { Exception } from './exceptions';
import type { Place, Service, Thing, Trespass } from './service';
import type { Step, Story } from './story';
import type { Exceptions } from '../../support/tally';

/** The resource, as the last successful deployment has declared it. */
export interface Held extends Place {
  /** The stack's current thing, unless it was deleted by hand. */
  readonly thing?: Thing;
}

export interface Played {
  readonly story: Story;
  readonly step: Step;
  readonly service: Service;
  readonly deployment: Deployment;
  /** The resource before the deployment, and after it. */
  readonly held: Held | undefined;
  readonly now: Held | undefined;
  /** The things before the deployment, and their marks at that time. */
  readonly before: ReadonlyMap<Thing, string>;
  /** Whether the service had yet to show the result of an earlier call. */
  readonly wasBehind: boolean;
  /** The failed deployments since the last success or `cdk rollback`. */
  readonly attempts: readonly Step[];
  /** The deployments before those. */
  readonly earlier: readonly Step[];
  /** Whether the resource had `RETAIN` before the deployment. */
  readonly wasRetained: boolean;
  /** Whether this deployment or an earlier one has edited it, even if that was rolled back. */
  readonly hasEditedReplaceOn: boolean;
  readonly hasSucceeded: boolean;
  /** Whether CloudFormation has reported `DELETE_FAILED` for the resource. */
  readonly hasFailedDelete: boolean;
  readonly wasStuck: boolean;
  /** Whether a second attempt at the rollback has failed, too. */
  readonly wasSkipped: boolean;
  readonly isStillStuck: boolean;
}

/** @returns the problem, if any */
type Rule = (played: Played, exceptions: Exceptions<Exception>) => string | undefined;

export function judge(played: Played, exceptions: Exceptions<Exception>): readonly string[] {
  const rules: readonly Rule[] = played.story.rollsBack
    ? [findTrespass, findLoss, findRetainedLoss, findStuckStack, findSilentOrphan, findNeedlessFailure]
    : [findTrespass, findLossWithoutRollback];
  return rules.flatMap((rule) => rule(played, exceptions) ?? []);
}

/** The first invariant. With a mark, it takes no exceptions. */
function findTrespass(played: Played, exceptions: Exceptions<Exception>): string | undefined {
  const { service, deployment } = played;
  // Once `apply` has overwritten a thing, only its success may lead to a deletion.
  const isAccepted = ({ action, thing }: Trespass): boolean =>
    exceptions.applyIf('lost-name-reused', isNameReused(played, thing)) ||
    exceptions.applyIf(
      'lost-overwritten',
      service.overwritten.has(thing) && (action !== 'delete' || deployment.hasSucceeded),
    );

  const first = service.trespasses.find((trespass) => !isAccepted(trespass));
  return first && `${first.caller} called ${first.action} for the ${first.thing.name} of ${first.thing.creator}`;
}

/** The second invariant. With a mark, it takes no exceptions. */
function findLoss(played: Played, exceptions: Exceptions<Exception>): string | undefined {
  const loss = describeLoss(played);
  if (loss === undefined) return undefined;

  const { service, step, deployment } = played;
  const hasOverwritten = [...service.overwritten].some((thing) => service.isSamePlace(thing, step));
  const isAccepted =
    exceptions.applyIf('lost-name-reused', isNameReused(played, step)) ||
    exceptions.applyIf('lost-overwritten', hasOverwritten && deployment.hasSucceeded);
  return isAccepted ? undefined : loss;
}

function describeLoss({ service, held, now, hasSucceeded, deployment }: Played): string | undefined {
  if (now === undefined) return undefined;

  const isKept = held?.thing !== undefined && service.isSamePlace(held, now);
  if (isKept && !service.things.has(held.thing)) return 'the current thing was deleted';
  return hasSucceeded && deployment.hasSucceeded && !now.thing ? 'the new thing is missing' : undefined;
}

/** Whether the physical ID of a resource without a mark still names this place, although its thing was deleted by hand. */
function isNameReused({ story, service, held }: Played, place: Place): boolean {
  return !story.design.hasMark && held !== undefined && held.thing === undefined && service.isSamePlace(held, place);
}

function findLossWithoutRollback(played: Played, exceptions: Exceptions<Exception>): string | undefined {
  const { story, step, service, held, earlier, attempts } = played;
  const loss = findLoss(played, exceptions);
  if (loss === undefined || attempts.length === 0) return loss;

  const isReturnedTo = (place: Place, later: readonly Place[]): boolean => {
    const isSame = later.map((one) => service.isSamePlace(one, place));
    return isSame.includes(false) && isSame.includes(true, isSame.indexOf(false));
  };
  const tried = [...attempts, step].filter(({ removes }) => !removes);
  const hasKilledCreate = !held && attempts.some(({ faults }) => faults.some(({ kind }) => kind.startsWith('kill')));
  const isBackAtStable = held !== undefined && isReturnedTo(held, tried);
  const isBackAtFailed = tried.some((one, index) => isReturnedTo(one, tried.slice(index)));
  const hasTriedEarlierName = attempts.some((one) => earlier.some((other) => service.isSamePlace(one, other)));

  const isAccepted =
    exceptions.applyIf('lost-delete-unknown', hasKilledCreate && story.design.deletesUnknown) ||
    exceptions.applyIf('lost-stable-missing', isBackAtStable && !held.thing) ||
    exceptions.applyIf('lost-stable-after-edit', isBackAtStable && isEdited(played)) ||
    exceptions.applyIf('lost-stable-after-return', isBackAtStable && hasTriedEarlierName) ||
    exceptions.applyIf('lost-failed-name', isBackAtFailed) ||
    exceptions.applyIf('lost-skipped', played.wasSkipped);
  return isAccepted ? undefined : loss;
}

function findRetainedLoss(played: Played, exceptions: Exceptions<Exception>): string | undefined {
  const { story, step, service, deployment, held, before } = played;
  const mustStay = (thing: Thing): boolean =>
    thing.creator === US && (thing !== held?.thing || isRetained(played, thing));
  const lost = [...before.keys()].find((thing) => mustStay(thing) && !service.things.has(thing));
  if (lost === undefined) return undefined;

  const isAdopted = !step.retains && !step.removes && service.isSamePlace(lost, step);
  const isInterrupted = deployment.hasStruck('kill', 'kill after its effect', 'cancel');
  const isAccepted =
    exceptions.applyIf('lost-name-reused', isNameReused(played, lost)) ||
    exceptions.applyIf('adopted-rolled-back', isAdopted && deployment.hasSucceeded) ||
    exceptions.applyIf('adopted-delete-unknown', isAdopted && isInterrupted && !held && story.design.deletesUnknown);
  return isAccepted ? undefined : `the retained ${lost.name} was deleted`;
}

function findStuckStack(played: Played, exceptions: Exceptions<Exception>): string | undefined {
  const { story, step, service, deployment, held, hasEditedReplaceOn, wasStuck, wasSkipped, isStillStuck } = played;
  if (!wasStuck) return undefined;
  if (isStillStuck) return 'the stack stays stuck';

  const inPlace = held && service.find(held);
  const hasLateFault = deployment.struck.some(({ isFirst }) => !isFirst);
  const isSwitched = story.design.handWrittenId !== undefined;
  const needsMark = story.design.hasMark || isSwitched;
  const isReversed = story.variants.rollbackPhysicalId === 'new' && isRename(played) && deployment.hasSucceeded;
  const isAmbiguous = !held?.thing || service.find(step)?.creator === US;
  const isAccepted =
    exceptions.applyIf('stuck-during-fault', hasLateFault && !wasSkipped) ||
    exceptions.applyIf('stuck-during-lag', deployment.hasLateMiss && !wasSkipped) ||
    exceptions.applyIf('stuck-reverse-update', !story.design.hasMark && isReversed) ||
    exceptions.applyIf('stuck-without-mark', needsMark && inPlace && (inPlace !== held.thing || inPlace.mark === '')) ||
    exceptions.applyIf('stuck-after-edits', !story.design.hasMark && hasEditedReplaceOn) ||
    exceptions.applyIf('stuck-after-edits', isSwitched && hasEditedReplaceOn && isRename(played) && isAmbiguous);
  return isAccepted ? undefined : 'the stack was stuck';
}

const STAYS = /orphaned|not deleted|not be deleted|without a mark|may exist/;

function findSilentOrphan(played: Played, exceptions: Exceptions<Exception>): string | undefined {
  const { story, service, deployment, held, now, before, hasFailedDelete, wasSkipped } = played;
  const wasInUse = (thing: Thing): boolean => thing === held?.thing || !before.has(thing);
  const orphans = [...service.things].filter(
    (thing) => thing.creator === US && thing !== now?.thing && wasInUse(thing) && !isRetained(played, thing),
  );

  const isReported = (thing: Thing): boolean => {
    const { name } = thing === held?.thing ? held : thing;
    return hasFailedDelete || deployment.reports.some((report) => report.includes(`${name}"`) && STAYS.test(report));
  };
  const isSwitched = story.design.handWrittenId !== undefined;

  const isAcceptedIfNew = (): boolean =>
    exceptions.applyIf('silent-killed', deployment.hasStruck('kill', 'kill after its effect')) ||
    exceptions.applyIf('silent-unmarked', isSwitched && !story.design.hasMark) ||
    exceptions.applyIf('silent-cancelled', deployment.hasStruck('cancel')) ||
    exceptions.applyIf('silent-skipped', wasSkipped && deployment.hasSucceeded);
  const isAccepted = (thing: Thing): boolean =>
    exceptions.applyIf('orphan-reported', isReported(thing)) ||
    (before.has(thing) ? exceptions.applyIf('silent-unmarked', thing.mark === '' && isSwitched) : isAcceptedIfNew()) ||
    exceptions.applyIf('silent-same-id', mayShareId(played));

  const silent = orphans.find((thing) => !isAccepted(thing));
  return silent && `${silent.name} was orphaned in silence`;
}

/** Without this rule, a runtime that fails every request would pass. */
function findNeedlessFailure(played: Played, exceptions: Exceptions<Exception>): string | undefined {
  const { story, step, service, deployment, held, before, hasEditedReplaceOn, hasSucceeded } = played;
  const hasCause = deployment.struck.length > 0 || step.siblingFails || (step.isNeverReady && story.design.polls);
  if (hasSucceeded || hasCause || played.wasBehind) return undefined;

  const hasOtherId = !story.design.hasMark && held !== undefined && hasEditedReplaceOn;
  if (exceptions.applyIf('rejected-after-edit', hasOtherId)) return undefined;

  const [thing, mark] = [...before].find(([one]) => service.isSamePlace(one, step)) ?? [];
  if (exceptions.applyIf('rejected-missing-old', !thing && isRename(played) && isNameReused(played, step))) return;

  const isAccepted = thing
    ? exceptions.applyIf('rejected-taken', thing.creator !== US) ||
      exceptions.applyIf('rejected-unmarked', mark === '') ||
      exceptions.applyIf('rejected-spelling', (thing === held?.thing ? held : thing).name !== step.name) ||
      exceptions.applyIf('rejected-after-edit', isEdited(played) && thing !== held?.thing)
    : exceptions.applyIf('rejected-same-id', hasEditedReplaceOn && story.design.handWrittenId === 'name');
  return isAccepted ? undefined : 'the deployment has failed without a cause';
}

/** Whether the removal policy keeps the thing if this deployment lets go of it. */
function isRetained({ step, held, wasRetained }: Played, thing: Thing): boolean {
  const isRemoved = thing === held?.thing && step.removes !== undefined;
  return isRemoved ? wasRetained : step.retains === true;
}

/** Whether a rename may lead to another thing with the current one's ID. */
function mayShareId(played: Played): boolean {
  const { story, step, service, before, earlier, attempts, hasEditedReplaceOn } = played;
  if (!hasEditedReplaceOn || !isRename(played)) return false;

  // A retained thing with a plain mark takes the ID of a current thing that is gone.
  if (story.design.handWrittenId) return [...earlier, ...attempts].some(({ meddling }) => meddling !== undefined);
  return [...before.keys()].some((thing) => thing.creator === US && service.isSamePlace(thing, step));
}

function isRename({ step, held }: Played): boolean {
  return step.name !== held?.name || step.zone !== held.zone;
}

/** Whether an ID may differ from the name, or a mark be plain. */
function isEdited({ story, hasEditedReplaceOn }: Played): boolean {
  return hasEditedReplaceOn || story.design.handWrittenId !== undefined;
}
