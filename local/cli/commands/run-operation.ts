/** Runs an operation on stacks: opens a local CloudFormation, prints its events, and always closes it again. */
import { existsSync, writeFileSync } from 'node:fs';
import { distributeParameters } from './stack-parameters';
import { AssemblyStack } from '../../cloudformation/assembly/cloud-assembly';
import { StackEvent } from '../../cloudformation/events/stack-event';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { lockStateFile } from '../../cloudformation/stack/state-file';
import { LocalCloudFormation } from '../../local-cloudformation';
import { DeployOptions } from '../../local-cloudformation-options';
import { getErrorMessage } from '../../shared/json';
import { checkStandIns } from '../arguments/check-stand-ins';
import { OperationCommand } from '../arguments/command-line';
import { findAccountsHint } from '../diagnosis/accounts-hint';
import { parseDeniedAction } from '../diagnosis/denial-hint';
import { FailurePlaces } from '../diagnosis/failure-places';
import { LastLines } from '../diagnosis/last-lines';
import { LayerHints } from '../diagnosis/layer-hint';
import { findOutputHint } from '../diagnosis/output-hint';
import { parseHandover } from '../diagnosis/renames';
import { findVpcNotice } from '../diagnosis/vpc-notice';
import { Warnings } from '../diagnosis/warnings';
import { SdkInstaller } from '../install-sdk/sdk-installer';
import { Interruptions } from '../interruptions';
import {
  checkStateExists,
  listDeployedStacks,
  openCloudFormation,
  loadStack,
  loadStacks,
  asUsageError,
} from '../open-cloudformation';
import { describeUnreachedStacks } from '../output/forced-rollback';
import { JsonReporter, Reporter, TextReporter } from '../output/reporter';
import { Io, Screen } from '../output/screen';
import { renderReport } from '../report/render-report';
import { ExitCode, LateError, UsageError } from '../usage-error';
import { WatchedApp } from '../watched-app';

/** How often the progress line is updated. */
const TICK_MS = 1000;

const ROLES_NOTICE = 'Functions run with their roles, so the emulator checks their permissions.';

/** A stack to work on. Only a deployment has parameters. */
type Selected = Pick<AssemblyStack, 'stackName'> & Pick<DeployOptions, 'parameters'>;

type Work = (
  cloudFormation: LocalCloudFormation,
  stackName: string,
  parameters: Selected['parameters'],
) => Promise<StackResult>;

export async function runOperation(operation: OperationCommand, io: Io, work: Work): Promise<ExitCode> {
  const interruptions = new Interruptions(io);
  const run = async (): Promise<ExitCode> => runExclusively(operation, io, work, interruptions);
  return interruptions.listenDuring(async () => withStateFile(operation, io, run));
}

/** Holds the lock of the state file, if there is one, during `run`. */
async function withStateFile(operation: OperationCommand, io: Io, run: () => Promise<ExitCode>): Promise<ExitCode> {
  const { command, state } = operation;
  // Only a deployment can start without an existing stack.
  if (command !== 'deploy') checkStateExists(operation);
  if (state === undefined) {
    if (command === 'deploy') return run();
    throw new UsageError('--state is required. Pass the file that deploy --state wrote.', command);
  }
  const warn = (message: string): void => void io.stderr.write(`warning: ${message}\n`);
  const unlock = await asUsageError('--state', () => lockStateFile(state, warn));
  try {
    const code = await run();
    const isForAll = command === 'destroy' && operation.stack === undefined;
    if (isForAll && code === ExitCode.COMPLETE) await warnOfRemainingStacks(state, io);
    return code;
  } finally {
    unlock();
  }
}

/** Warns of stacks that are in the state file, but were renamed or removed in the app. */
async function warnOfRemainingStacks(state: string, io: Io): Promise<void> {
  const roots = (await listDeployedStacks(state)).filter(({ parentId }) => parentId === undefined);
  for (const { stackName } of roots) {
    io.stderr.write(`${stackName} was not deleted, because the app no longer has it. Pass its name to destroy.\n`);
  }
}

async function runExclusively(
  operation: OperationCommand,
  io: Io,
  work: Work,
  interruptions: Interruptions,
): Promise<ExitCode> {
  const app = operation.command === 'deploy' && operation.watch ? new WatchedApp(operation, io) : undefined;
  if (app !== undefined && !(await app.synthesize())) await app.nextSynthesis();
  // Validate the stack's name before anything is started.
  await (app === undefined ? selectStacks(operation) : loadStacks(operation.assembly, operation.stack));
  const screen = new Screen(io.stdout);
  const reporter: Reporter = operation.json ? new JsonReporter(screen) : new TextReporter(screen, operation);
  const events: StackEvent[] = [];
  const warnings = new Warnings();
  const settled = new Set<string>();
  const deniedActions = new Set<string>();
  let hasVpcNotice = false;
  const places = new FailurePlaces((name) => cloudFormation.lambda.findDefinition(name));
  const layerHints = new LayerHints((name) => cloudFormation.lambda.findDefinition(name));
  const installer = new SdkInstaller(operation, io, screen);
  const lastLines = new LastLines();
  const cloudFormation: LocalCloudFormation = await openCloudFormation(operation, io, {
    ...operation.settings,
    lambda: {
      ...operation.settings.lambda,
      sdkCache: installer,
      log: (line) => {
        if (!('functionName' in line)) return reporter.log(line);
        places.observe(line);
        if (!operation.logs) lastLines.observeLine(line);
        layerHints.observe(line);
        const deniedAction = parseDeniedAction(line.message);
        if (deniedAction !== undefined) deniedActions.add(deniedAction);
        const handover = parseHandover(line);
        for (const logicalId of handover?.logicalIds ?? []) settled.add(logicalId);
        const warning = warnings.observe(line);
        if (operation.logs) reporter.log(line);
        else if (handover !== undefined) reporter.log({ ...line, message: `note: ${handover.message}` });
        else if (warning !== undefined) reporter.warning(warning);
      },
    },
    onEvent: (event) => {
      events.push(event);
      reporter.event(event, places.find(event));
      for (const line of lastLines.observeEvent(event)) reporter.log(line);
    },
    onSettled: ({ request }) => {
      const message = findVpcNotice(request.ServiceToken, cloudFormation.lambda);
      if (message === undefined || hasVpcNotice) return;
      hasVpcNotice = true;
      reporter.log({ time: new Date(), message });
    },
    onFirstRole: () => reporter.log({ time: new Date(), message: ROLES_NOTICE }),
    onPending: (pending) => reporter.progress.observePending(pending),
  });
  const { inspector } = cloudFormation.lambda;
  const tick = (): void => {
    if (installer.isBusy) reporter.progress.postponeAdvice(Date.now());
    reporter.tick(Date.now());
  };
  // A request that is paused at a breakpoint is not stuck.
  const timer = inspector === undefined ? setInterval(tick, TICK_MS) : undefined;
  const { state } = operation;
  const cancel = (): void => {
    const rollsBack = operation.command === 'deploy' && operation.rollback;
    const next = rollsBack ? 'Rolling back' : 'Stopping after this stack';
    io.stderr.write(`${next}. Press Ctrl+C again to exit immediately, which may orphan resources.\n`);
    inspector?.release();
    cloudFormation.cancel();
  };
  interruptions.save = async (): Promise<void> => {
    // Before the first event, nothing has changed, and saving would wait for an emulator that may never respond.
    if (state !== undefined && events.length > 0) await cloudFormation.saveNow(state);
  };
  try {
    const once = async (): Promise<ExitCode> => {
      // Select the stacks on every run, because a change to the app may add some.
      const stacks = await selectStacks(operation);
      for (const [index, { stackName, parameters }] of stacks.entries()) {
        // Otherwise, memory would grow with the number of stacks.
        if (index > 0) cloudFormation.lambda.endIdleEnvironments();
        const result = await interruptions.runCancellable(
          async () => work(cloudFormation, stackName, parameters),
          cancel,
        );
        // Save after a failure, too, so that the next command can continue from it.
        if (state !== undefined) await cloudFormation.save(state);
        const outputHint = await findOutputHint(result, cloudFormation);
        reporter.result(result, { settled, layerHint: layerHints.find(result.reason), outputHint });
        layerHints.clear();
        places.clear();
        lastLines.clear();
        settled.clear();
        if (interruptions.hasCancelled) return ExitCode.INTERRUPTED;
        if (!result.failed) continue;
        const unreached = stacks.slice(index + 1).map((stack) => stack.stackName);
        if (operation.command === 'deploy' && operation.forceRollback && unreached.length > 0)
          io.stderr.write(`${describeUnreachedStacks(unreached)}\n`);
        return ExitCode.FAILED;
      }
      return ExitCode.COMPLETE;
    };
    const run = async (): Promise<ExitCode> => {
      const earlierEvents = events.length;
      const code = await once();
      const usesRoles = cloudFormation.lambda.assumeRole !== undefined;
      const ownEvents = events.slice(earlierEvents);
      const mayCollide = code === ExitCode.FAILED && operation.command === 'deploy' && cloudFormation.hasEmulator;
      const stacks = mayCollide ? await loadStacks(operation.assembly, operation.stack) : [];
      const accountsHint = findAccountsHint(operation, stacks, ownEvents);
      reporter.end(ownEvents, usesRoles ? deniedActions : undefined, accountsHint);
      deniedActions.clear();
      inspector?.reportIfUnused();
      return code;
    };
    if (app === undefined) return await run();
    for (;;) {
      // Keep watching if CloudFormation rejects the deployment. The next change to the app may fix it.
      await run().catch((error: unknown) => io.stderr.write(`${getErrorMessage(error)}\n`));
      if (interruptions.hasCancelled) return ExitCode.INTERRUPTED;
      await app.nextSynthesis();
    }
  } catch (cause) {
    throw events.length === 0 ? cause : new LateError(getErrorMessage(cause), { cause });
  } finally {
    clearInterval(timer);
    interruptions.save = undefined;
    screen.showStatus('');
    await cloudFormation.close();
    if (operation.report !== undefined) writeReport(operation.report, renderReport(events, warnings.all));
  }
}

function writeReport(file: string, page: string): void {
  try {
    writeFileSync(file, page);
  } catch (cause) {
    throw new LateError(`--report: Cannot write "${file}" (${getErrorMessage(cause)}). Pass another file.`, { cause });
  }
}

/** Selects the named stack, or else all stacks of the app in the order that the command needs. */
async function selectStacks(operation: OperationCommand): Promise<readonly Selected[]> {
  const { command, assembly, stack, state } = operation;
  if (command === 'deploy') {
    const stacks = await loadStacks(assembly, stack);
    const earlier = state !== undefined && existsSync(state) ? await listDeployedStacks(state) : [];
    checkStandIns(operation.settings.standIns, stacks, earlier);
    return distributeParameters(operation.parameters, stacks, earlier);
  }
  const deployed = stack === undefined || state === undefined ? [] : await listDeployedStacks(state);
  const named = deployed.filter(({ stackName }) => stackName === stack);
  if (named.length > 0) return named;
  // --retain-resources applies to a single stack.
  const isForAll = command === 'destroy' && operation.retainResources.length === 0;
  return isForAll ? [...(await loadStacks(assembly, stack))].reverse() : [await loadStack(assembly, stack)];
}
