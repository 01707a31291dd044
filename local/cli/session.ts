/** Connects a command's local CloudFormation to the monitor and the screen. */
import { existsSync, writeFileSync } from 'node:fs';
import { OperationCommand } from './arguments/command-line';
import { Monitor } from './diagnosis/monitor';
import { SdkInstaller } from './install-sdk/sdk-installer';
import { openCloudFormation } from './open-cloudformation';
import { JsonReporter, Reporter, TextReporter } from './output/reporter';
import { Io, Screen } from './output/screen';
import { renderReport } from './report/render-report';
import { LateError } from './usage-error';
import { LocalCloudFormation } from '../local-cloudformation';
import { getErrorMessage } from '../shared/json';

/** How often the progress line is updated. */
const TICK_MS = 1000;

export interface Session {
  readonly operation: OperationCommand;
  readonly io: Io;
  readonly cloudFormation: LocalCloudFormation;
  readonly monitor: Monitor;
  /** Ends the functions' processes, and writes the page of `--report`. */
  close(): Promise<void>;
}

export async function openSession(operation: OperationCommand, io: Io): Promise<Session> {
  const { state, report } = operation;
  const screen = new Screen(io.stdout);
  const reporter: Reporter = operation.json ? new JsonReporter(screen) : new TextReporter(screen, operation);
  const monitor = new Monitor(operation, reporter, () => cloudFormation);
  const installer = new SdkInstaller(operation, io, screen);

  const cloudFormation: LocalCloudFormation = await openCloudFormation(operation, io, {
    ...operation.settings,
    lambda: { ...operation.settings.lambda, sdkCache: installer, log: (line) => monitor.observeLog(line) },
    onEvent: (event) => {
      monitor.observeEvent(event);
      // A new file must have its owner before a thing has that mark, in case of SIGKILL. The last save reports errors.
      if (state !== undefined && !existsSync(state)) cloudFormation.saveNow(state).catch(() => undefined);
    },
    onSettled: ({ request }) => monitor.observeRequest(request),
    onFirstRole: () => monitor.observeFirstRole(),
    onPending: (pending) => reporter.progress.observePending(pending),
  });

  const tick = (): void => {
    if (installer.isBusy) reporter.progress.postponeAdvice(Date.now());
    reporter.tick(Date.now());
  };
  // A request that is paused at a breakpoint is not stuck.
  const timer = cloudFormation.lambda.inspector === undefined ? setInterval(tick, TICK_MS) : undefined;

  const close = async (): Promise<void> => {
    clearInterval(timer);
    screen.showStatus('');
    await cloudFormation.close();

    if (report !== undefined) writeReport(report, renderReport(monitor.events, monitor.warnings.all));
  };
  return { operation, io, cloudFormation, monitor, close };
}

function writeReport(file: string, page: string): void {
  try {
    writeFileSync(file, page);
  } catch (cause) {
    throw new LateError(`--report: Cannot write "${file}" (${getErrorMessage(cause)}). Pass another file.`, { cause });
  }
}
