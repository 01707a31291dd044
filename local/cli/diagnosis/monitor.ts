/**
 * Collects a command's events and logs, and passes them to the reporter with their hints.
 *
 * | a hint or notice about  | is chosen in                                  |
 * |-------------------------|-----------------------------------------------|
 * | a log line or an event  | `observeLog`, `observeEvent`                  |
 * | the result of one stack | stack-hints.ts, from what `endStack` gives it |
 * | all stacks of a run     | `listRunHints`                                |
 */
import { findAccountsHint } from './accounts-hint';
import { findDenialHint, parseDeniedAction } from './denial-hint';
import { FailurePlaces } from './failure-places';
import { findInstallHint } from './install-hint';
import { LastLines } from './last-lines';
import { LayerHints } from './layer-hint';
import { findOutputHint } from './output-hint';
import { parseHandover } from './renames';
import { listStackHints } from './stack-hints';
import { findVpcNotice } from './vpc-notice';
import { Warnings } from './warnings';
import { StackEvent } from '../../cloudformation/events/stack-event';
import { CustomResourceRequest } from '../../cloudformation/protocol/request';
import { StackResult } from '../../cloudformation/stack/descriptions';
import { LogLine } from '../../lambda/invocation';
import { HostMessage } from '../../lambda/lambda-host-options';
import { listHandlers } from '../../lambda/provider-handlers';
import { LocalCloudFormation } from '../../local-cloudformation';
import { OperationCommand } from '../arguments/command-line';
import { loadStacks } from '../open-cloudformation';
import { Reporter } from '../output/reporter';
import { ExitCode } from '../usage-error';

const ROLES_NOTICE = 'Functions run with their roles, so the emulator checks their permissions.';

/** What is collected during the operation of one stack. */
interface StackCollectors {
  readonly places: FailurePlaces;
  readonly layerHints: LayerHints;
  readonly lastLines: LastLines;
  readonly settled: Set<string>;
  /** The logical IDs whose requests have gone to aws-cdk-lib's `Provider`. */
  readonly behindProvider: Set<string>;
}

export class Monitor {
  public readonly events: StackEvent[] = [];
  public readonly warnings = new Warnings();
  private readonly deniedActions = new Set<string>();
  private stack = this.createCollectors();
  private hasVpcNotice = false;

  /** @param getCloudFormation is a function, because CloudFormation is opened with this monitor's callbacks */
  constructor(
    private readonly operation: OperationCommand,
    private readonly reporter: Reporter,
    private readonly getCloudFormation: () => LocalCloudFormation,
  ) {}

  observeLog(line: LogLine | HostMessage): void {
    const { operation, reporter, stack } = this;
    if (!('functionName' in line)) return reporter.log(line);

    stack.places.observe(line);
    stack.layerHints.observe(line);
    if (!operation.logs) stack.lastLines.observeLine(line);

    const deniedAction = parseDeniedAction(line.message);
    if (deniedAction !== undefined) this.deniedActions.add(deniedAction);

    const handover = parseHandover(line);
    for (const logicalId of handover?.logicalIds ?? []) stack.settled.add(logicalId);

    const warning = this.warnings.observe(line);
    if (operation.logs) reporter.log(line);
    else if (handover !== undefined) reporter.log({ ...line, message: `note: ${handover.message}` });
    else if (warning !== undefined) reporter.warning(warning);
  }

  observeEvent(event: StackEvent): void {
    this.events.push(event);
    this.reporter.event(event, this.stack.places.find(event));
    for (const line of this.stack.lastLines.observeEvent(event)) this.reporter.log(line);
  }

  observeRequest({ ServiceToken, LogicalResourceId }: CustomResourceRequest): void {
    const { lambda } = this.getCloudFormation();
    if (listHandlers(ServiceToken, lambda).length > 0) this.stack.behindProvider.add(LogicalResourceId);

    const message = findVpcNotice(ServiceToken, lambda);
    if (message === undefined || this.hasVpcNotice) return;

    this.hasVpcNotice = true;
    this.reporter.log({ time: new Date(), message });
  }

  observeFirstRole(): void {
    this.reporter.log({ time: new Date(), message: ROLES_NOTICE });
  }

  /** Reports a stack's result, and forgets what was collected for it. */
  async endStack(result: StackResult): Promise<void> {
    const { settled, layerHints, behindProvider } = this.stack;
    const outputHint = await findOutputHint(result, this.getCloudFormation(), behindProvider);
    const layerHint = layerHints.find(result.reason);
    const newRetained = await this.getCloudFormation().listNewRetained(result.stackName);
    const hints = listStackHints(result, this.operation, { settled, layerHint, outputHint, newRetained });

    this.reporter.result(result, hints);
    this.stack = this.createCollectors();
  }

  /** Awaits one run over all stacks, and then reports the hints that apply to the whole run. */
  async observeRun(run: () => Promise<ExitCode>): Promise<ExitCode> {
    const start = this.events.length;
    const code = await run();

    const hints = await this.listRunHints(code, this.events.slice(start));
    this.reporter.end(hints);
    this.deniedActions.clear();
    this.getCloudFormation().lambda.inspector?.reportIfUnused();
    return code;
  }

  private async listRunHints(code: ExitCode, events: readonly StackEvent[]): Promise<readonly string[]> {
    const { operation } = this;
    const { lambda, hasEmulator } = this.getCloudFormation();
    const usesRoles = lambda.assumeRole !== undefined;
    const mayCollide = code === ExitCode.FAILED && operation.command === 'deploy' && hasEmulator;
    const stacks = mayCollide ? await loadStacks(operation.assembly, operation.stack) : [];

    const hints = [
      findAccountsHint(operation, stacks, events),
      usesRoles ? findDenialHint(events, this.deniedActions) : undefined,
      findInstallHint(events, operation.state !== undefined),
    ];
    return hints.filter((hint) => hint !== undefined);
  }

  private createCollectors(): StackCollectors {
    return {
      places: new FailurePlaces((name) => this.getCloudFormation().lambda.findDefinition(name)),
      layerHints: new LayerHints((name) => this.getCloudFormation().lambda.findDefinition(name)),
      lastLines: new LastLines(),
      settled: new Set(),
      behindProvider: new Set(),
    };
  }
}
