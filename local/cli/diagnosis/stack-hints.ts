/** Chooses the hints that precede a stack's result. Of those in `findHint`, only the first that applies is shown. */
import { MISSING_FILE } from './layer-hint';
import { findRenameHint, mayBeFailedRename } from './renames';
import { findStandInHint, StandInHintOptions } from './stand-in-hint';
import { HOLDS_OBJECT } from '../../../lambda/shared/phrases';
import { THINGS_DIFFER_KEY } from '../../../src/wire/rename-guard';
import { hasHandler, LOCAL_PREFIX } from '../../cloudformation/events/stack-event';
import { SERVICE_TOKEN_CHANGED } from '../../cloudformation/protocol/messages';
import { FRONT_ADDED, FRONT_REMOVED, TRANSPORT_CHANGED } from '../../cloudformation/resources/custom-resource';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { findMissingPackage } from '../../lambda/runtimes/missing-packages';
import { isCleanForcedRollback } from '../output/forced-rollback';

/** The command's options that a hint depends on. */
interface HintOptions extends StandInHintOptions {
  readonly logs?: boolean;
  readonly watch?: boolean;
}

/** What a stack's hint depends on, besides its result. */
interface Observed {
  /** The `AwsCall`s that have handed over a thing or received one, by logical ID. */
  readonly settled?: ReadonlySet<string>;
  /** Applies if the stack has failed for a missing module or file. */
  readonly layerHint?: string;
  /** Is set if the stack has failed for a missing output. */
  readonly outputHint?: string;
  /** The new resources of a paused stack that have `RETAIN`. */
  readonly newRetained?: readonly string[];
}

const CONFIRMATION_HINT =
  'After a rename, keep the logical ID. Only if the things differ, pass that -c option to cdk synth.';

const ASSET_HINT = 'As in Lambda, a function has only the files and packages in its asset, and none of your project.';

const SERVICE_TOKEN_HINT =
  "Set the provider's serviceTokenLogicalId to the logical ID that ServiceToken referred to before. " +
  "Its functionName must be the name of that function, not of a Provider's onEventHandler, " +
  'and unset if that function had none. ' +
  'For a RelayProvider or your own topic, restore that ID with overrideLogicalId. ' +
  'A RelayProvider with withoutFront also needs its old aliasName if its path has changed.';

/** The hint for each cause of a changed `ServiceToken` that the simulator reports. */
const TOKEN_CHANGE_HINTS = new Map<string | undefined, string>([
  [
    LOCAL_PREFIX + TRANSPORT_CHANGED,
    "A deployed resource's transport cannot change. Restore the provider's earlier transport.",
  ],
  [
    LOCAL_PREFIX + FRONT_ADDED,
    'The resource was deployed without a front, as before 0.12.0. Set withoutFront: true on its RelayProvider.',
  ],
  [LOCAL_PREFIX + FRONT_REMOVED, 'The resource was deployed with a front. Remove withoutFront from its RelayProvider.'],
]);

export function listStackHints(result: StackResult, options: HintOptions, observed: Observed): readonly string[] {
  const hints = [findHint(result, options, observed), findRetainHint(observed), findStandInHint(result, options)];
  return hints.filter((hint) => hint !== undefined);
}

function findHint(result: StackResult, options: HintOptions, observed: Observed): string | undefined {
  if (isCleanForcedRollback(result)) return undefined;

  return (
    findMissingPartHint(result, observed) ??
    findStuckStackHint(result, options) ??
    findEarlierObjectsHint(result) ??
    findChangedIdHint(result) ??
    (result.failed ? findLogsHint(result, options) : findSuccessHint(result, options, observed))
  );
}

function findRetainHint({ newRetained = [] }: Observed): string | undefined {
  if (newRetained.length === 0) return undefined;
  return (
    `Despite RETAIN, rollback and cdk rollback delete the new resources [${newRetained.join(', ')}]. ` +
    'To keep them, retry with --no-rollback instead.'
  );
}

/** For a missing package, file or output. */
function findMissingPartHint({ reason = '' }: StackResult, { layerHint, outputHint }: Observed): string | undefined {
  // Without the flag, `pip` in other hints would be that of another Python: https://docs.python.org/3/library/ensurepip.html
  if (reason.includes("No module named 'pip'")) {
    return 'Lambda provides pip. To use it locally, run python -m ensurepip --default-pip.';
  }
  if (MISSING_FILE.test(reason) && !getsInstallHint(reason)) return layerHint ?? ASSET_HINT;
  return outputHint;
}

function findStuckStackHint({ status }: StackResult, { state }: HintOptions): string | undefined {
  if (status === 'DELETE_FAILED') {
    return 'As on AWS, destroy runs the deployed code. To skip a resource, pass --retain-resources ID.';
  }

  // Without a state file, no later command can continue.
  if (state === undefined) return undefined;
  if (status === 'UPDATE_ROLLBACK_FAILED') {
    return 'Fix the cause, and run continue-update-rollback. To skip a resource, add --resources-to-skip ID.';
  }
  if (status === 'CREATE_FAILED' || status === 'UPDATE_FAILED') {
    return 'Run deploy --no-rollback to retry from here, or rollback to return to the last stable state.';
  }
  return undefined;
}

/** An object belongs to a stack's ID, which is new in each creation. */
function findEarlierObjectsHint({ status, reason = '' }: StackResult): string | undefined {
  if (status !== 'ROLLBACK_COMPLETE' || !reason.includes(`${HOLDS_OBJECT} the resource`)) return undefined;
  return 'If an earlier deployment of this stack wrote that object, restart the emulator, and always pass --state FILE.';
}

/** For a changed transport or front, or a provider or a resource whose logical ID has changed. */
function findChangedIdHint(result: StackResult): string | undefined {
  const [hint] = result.events.flatMap(({ reason }) => TOKEN_CHANGE_HINTS.get(reason) ?? []);
  if (hint !== undefined) return hint;
  if (result.reason === SERVICE_TOKEN_CHANGED) return SERVICE_TOKEN_HINT;
  if (result.events.some(({ reason }) => reason?.includes(THINGS_DIFFER_KEY))) return CONFIRMATION_HINT;
  if (mayBeFailedRename(result)) {
    return 'If you renamed the construct, call Things.of(construct).keepLogicalIds with its old path.';
  }
  return undefined;
}

function findLogsHint(result: StackResult, { logs }: HintOptions): string | undefined {
  if (logs || !wasHandlerCalled(result) || getsInstallHint(result.reason)) return undefined;
  return "Use --logs to see the functions' logs.";
}

/** For an operation that succeeded, but may not have done what the user expects. */
function findSuccessHint(
  result: StackResult,
  { watch, state }: HintOptions,
  { settled = new Set() }: Observed,
): string | undefined {
  const { status, events } = result;
  if (status === 'CREATE_COMPLETE' && events.length > 0) {
    const why = state === undefined ? 'you did not pass --state FILE' : `${state} had no stack to update`;
    return `This is a new stack, because ${why}.`;
  }

  if (wasHandlerCalled(result) || watch || status === 'DELETE_COMPLETE') return findRenameHint(events, settled);
  if (events.length === 0) return 'If you changed the app, run cdk synth first.';
  if (status !== 'UPDATE_COMPLETE') return undefined;
  return 'Handlers run only if a property changes. Use deploy --watch to run them after every change.';
}

/** The command ends with a hint for a missing package that Lambda provides. */
function getsInstallHint(reason = ''): boolean {
  return findMissingPackage(reason) !== undefined;
}

function wasHandlerCalled({ events }: StackResult): boolean {
  return events.some(({ type }) => hasHandler(type));
}
