/** One operation on a stack: a local CloudFormation, told live, reported, and always closed. */
import { writeFileSync } from 'node:fs';
import { AssemblyStack } from '../../cloudformation/assembly/cloud-assembly';
import { StackEvent } from '../../cloudformation/events/stack-event';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { lockStateFile } from '../../cloudformation/stack/state-file';
import { isRecord, jsonOrText, messageOf } from '../../json';
import { LogLine } from '../../lambda/invocation';
import { LocalCloudFormation } from '../../local-cloudformation';
import { OperationCommand } from '../arguments/command-line';
import { checkStateExists, heldStacks, openCloudFormation, stackOf, stacksOf, usable } from '../open-cloudformation';
import { JsonReporter, Reporter, TextReporter } from '../output/reporter';
import { Io, Screen } from '../output/screen';
import { renderReport } from '../report/render-report';
import { ExitCode, UsageError } from '../usage-error';
import { WatchedApp } from '../watched-app';

/** How often the progress line counts on. */
const TICK_MS = 1000;

type Work = (cloudFormation: LocalCloudFormation, stackName: string) => Promise<StackResult>;

export async function runOperation(operation: OperationCommand, io: Io, work: Work): Promise<ExitCode> {
  const { command, state } = operation;
  // Only a deployment can begin without a stack.
  if (command !== 'deploy') checkStateExists(operation);
  if (state === undefined) {
    if (command === 'deploy') return runAlone(operation, io, work);
    throw new UsageError('--state is missing: give the file that deploy --state wrote', command);
  }
  const unlock = await usable('--state', () => lockStateFile(state));
  try {
    const code = await runAlone(operation, io, work);
    const isForAll = command === 'destroy' && operation.stack === undefined;
    if (isForAll && code === ExitCode.COMPLETE) await tellWhatStays(state, io);
    return code;
  } finally {
    unlock();
  }
}

/** Stacks that the app has renamed, or has no more. */
async function tellWhatStays(state: string, io: Io): Promise<void> {
  const roots = (await heldStacks(state)).filter(({ parentId }) => parentId === undefined);
  for (const { stackName } of roots) {
    io.stderr.write(`${stackName} stays, as the app has no such stack: destroy it by its name\n`);
  }
}

async function runAlone(operation: OperationCommand, io: Io, work: Work): Promise<ExitCode> {
  const app = operation.command === 'deploy' && operation.watch ? new WatchedApp(operation, io) : undefined;
  if (app !== undefined && !(await app.synthesize())) await app.nextSynthesis();
  // Before anything is started.
  await chosenStacks(operation);
  const screen = new Screen(io.stdout);
  const reporter: Reporter = operation.json ? new JsonReporter(screen) : new TextReporter(screen, operation);
  const events: StackEvent[] = [];
  const cloudFormation = await openCloudFormation(operation, {
    ...operation.settings,
    lambda: {
      ...operation.settings.lambda,
      log: (line) => {
        const shown = operation.logs || !('functionName' in line) ? line : warningIn(line);
        if (shown !== undefined) reporter.log(shown);
      },
    },
    onEvent: (event) => {
      events.push(event);
      reporter.event(event);
    },
    onPending: (pending) => reporter.progress.observePending(pending),
  });
  const timer = setInterval(() => reporter.tick(Date.now()), TICK_MS);
  const { state } = operation;
  let isWorking = false;
  let isInterrupted = false;
  const interrupt = async (): Promise<void> => {
    if (isWorking && !isInterrupted) {
      isInterrupted = true;
      const rollsBack = operation.command === 'deploy' && operation.rollback;
      const next = rollsBack ? 'rolling back' : 'stopping after this stack';
      io.stderr.write(`${next}; press Ctrl+C again to stop at once, whatever is left behind\n`);
      return cloudFormation.cancel();
    }
    if (state !== undefined) await cloudFormation.saveNow(state);
    process.exit(ExitCode.INTERRUPTED);
  };
  process.on('SIGINT', interrupt);
  try {
    const once = async (): Promise<ExitCode> => {
      // Each time, since a change of the app may add stacks.
      for (const { stackName } of await chosenStacks(operation)) {
        isWorking = true;
        const result = await work(cloudFormation, stackName).finally(() => {
          isWorking = false;
        });
        // Failed or not: a rollback that failed is a state, too.
        if (state !== undefined) await cloudFormation.save(state);
        reporter.result(result);
        if (isInterrupted) return ExitCode.INTERRUPTED;
        if (result.failed) return ExitCode.FAILED;
      }
      return ExitCode.COMPLETE;
    };
    if (app === undefined) return await once();
    for (;;) {
      // What CloudFormation would refuse is mended in the app, like everything else.
      await once().catch((error: unknown) => io.stderr.write(`${messageOf(error)}\n`));
      if (isInterrupted) return ExitCode.INTERRUPTED;
      await app.nextSynthesis();
    }
  } finally {
    clearInterval(timer);
    process.off('SIGINT', interrupt);
    screen.showStatus('');
    await cloudFormation.close();
    if (operation.report !== undefined) writeFileSync(operation.report, renderReport(events));
  }
}

type Named = Pick<AssemblyStack, 'stackName'>;

/** The stack that is named; without a name all of the app, in the order of the command. */
async function chosenStacks(operation: OperationCommand): Promise<readonly Named[]> {
  const { command, assembly, stack, state } = operation;
  if (command === 'deploy') return stacksOf(assembly, stack);
  const deployed = stack === undefined || state === undefined ? [] : await heldStacks(state);
  const named = deployed.filter(({ stackName }) => stackName === stack);
  if (named.length > 0) return named;
  // Resources can be left behind in one stack only.
  const isForAll = command === 'destroy' && operation.retainResources.length === 0;
  return isForAll ? [...(await stacksOf(assembly, stack))].reverse() : [await stackOf(assembly, stack)];
}

/** What a handler warns of, or the runtime around it, as of a thing left behind: shown in any case. */
function warningIn(line: LogLine): LogLine | undefined {
  const entry = jsonOrText(line.message);
  return isRecord(entry) && entry.level === 'warn' ? { ...line, message: String(entry.message) } : undefined;
}
