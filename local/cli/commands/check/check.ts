/** Checks one custom resource of a synthesized stack against the rules of `checkHandler`, in any language. */
import { dirname, resolve } from 'node:path';
import { Consent } from './check-consent';
import { expectPackages } from './missing-package';
import { expectRunnableProvider } from './runnable-provider';
import { distributeParameters } from '../stack-parameters';
import { listStackSecrets } from './stack-secrets';
import { CheckResult, Verdict } from '../../../check/model/result';
import { ObserveCommand } from '../../../check/observe/observe-command';
import { inOtherStack } from '../../../check/play/stacks';
import { formatResult } from '../../../check/report/report';
import { runCheck } from '../../../check/run-check';
import { hasSameProperties } from '../../../check/stack/deployed-state';
import { EmulatedResources } from '../../../check/stack/emulated-resources';
import { NeededResources } from '../../../check/stack/needed-resources';
import { listExamples } from '../../../check/stack/stack-examples';
import { FoundResource, listWithExporters, StandInStack } from '../../../check/stack/stand-in-stack';
import { DeployedSubject, Deployment } from '../../../check/subjects/deployed-subject';
import { ReportSecrets } from '../../../check/values/report-secrets';
import { AssemblyStack, readTemplate } from '../../../cloudformation/assembly/cloud-assembly';
import { isCustomResource } from '../../../cloudformation/events/stack-event';
import { stripBoilerplate } from '../../../cloudformation/protocol/messages';
import { LocalCloudFormation } from '../../../local-cloudformation';
import { getErrorMessage, toRecord, tryParseJson } from '../../../shared/json';
import { CheckCommand } from '../../arguments/command-line';
import { FailurePlaces } from '../../diagnosis/failure-places';
import { SdkInstaller } from '../../install-sdk/sdk-installer';
import { loadStack, loadStacks } from '../../open-cloudformation';
import { mask, toMaskedJson } from '../../output/mask';
import { JsonReporter, TextReporter } from '../../output/reporter';
import { Io, Screen } from '../../output/screen';
import { ExitCode, UsageError } from '../../usage-error';

const DEFAULT_WAIT_SECONDS = 300;

/** The check sends about a hundred requests, so each cannot wait for seconds between its polls. */
const PAUSE_SCALE = 0.05;

const EXIT_CODES: Readonly<Record<Verdict, ExitCode>> = {
  'no-bug': ExitCode.COMPLETE,
  bug: ExitCode.FAILED,
  unchecked: ExitCode.USAGE,
};

export async function check(command: CheckCommand, io: Io): Promise<ExitCode> {
  const stack = await loadStack(command.assembly, command.stack);
  const { emulator, lambda } = command.settings;
  const observer = command.observe === undefined ? undefined : new ObserveCommand(command.observe, lambda.environment);
  const emulated = emulator === undefined ? undefined : new EmulatedResources(emulator);
  const screen = new Screen(io.stdout);
  const interrupted = new AbortController();
  const { signal } = interrupted;
  const consent = new Consent(command, { io, screen }, signal);
  const expectNotDeployed = (id: string): void =>
    consent.expectNotDeployed(({ stackName, logicalId }) => stackName === stack.stackName && logicalId === id);
  const checkedId = chooseResource(stack, command.resource);
  expectNotDeployed(checkedId);
  const secrets = listStackSecrets(stack, command);
  const hidden = new ReportSecrets();
  hidden.addValues(secrets);
  const needed = new NeededResources({
    // The command finds a setting at any time.
    command: command.skip.delete === undefined ? observer : undefined,
    deletesAll: command.deletesDependencies,
    findObstacle: () => emulated?.obstacle,
    beforeCreate: async (logicalId, notice) => {
      expectNotDeployed(logicalId);
      if (notice !== undefined) await consent.announce(hidden.mask(notice), 'dependencies');
    },
  });
  await expectRunnableProvider(command, stack, checkedId);
  const standIns = new StandInStack(stack.stackName, checkedId, needed);
  const reporter = command.json ? new JsonReporter(screen) : new TextReporter(screen);
  const activity: Deployment['activity'] = { logs: [], wasPolled: false };
  const places = new FailurePlaces((name) => {
    const code = cloudFormation.lambda.findDefinition(name);
    // The function of a handler file only loads that file from its own folder.
    const { file } = command.handlerFile ?? {};
    return code && file !== undefined ? { ...code, codePath: dirname(resolve(file)) } : code;
  });
  const cloudFormation: LocalCloudFormation = new LocalCloudFormation(command.assembly, {
    ...command.settings,
    standInsOnly: true,
    intercept: (type) => standIns.intercept(type),
    onEvent: (event) => {
      emulated?.onEvent(event);
      if (observer) observer.region = event.stackId.split(':')[3];
    },
    failures: async (operation) => emulated?.findConflict(operation),
    pauseScale: PAUSE_SCALE,
    onPending: () => {
      activity.wasPolled = true;
    },
    lambda: {
      ...command.settings.lambda,
      sdkCache: new SdkInstaller(command, io, screen),
      retryDelaysMs: [0],
      log: (line) => {
        // A line without a function is the simulator's own notice.
        if ('functionName' in line) {
          activity.logs.push(tryParseJson(line.message));
          places.observe(line);
        }
        if (command.logs) reporter.log(line);
      },
    },
  });
  const interrupt = (): void => {
    if (interrupted.signal.aborted) process.exit(ExitCode.INTERRUPTED);
    io.stderr.write('Deleting what the check has created. Press Ctrl+C again to exit immediately.\n');
    interrupted.abort(new Error('The check was interrupted.'));
  };
  // A CI job that is cancelled or times out gets SIGTERM, possibly twice: on its own, and with its process group.
  const terminate = (): void => (interrupted.signal.aborted ? undefined : interrupt());
  process.on('SIGINT', interrupt).on('SIGTERM', terminate).on('SIGHUP', terminate);
  const deployed: string[] = [];
  try {
    const found = await deploy(cloudFormation, { command, stack, standIns, emulated, deployed, hidden });
    // With --json, stdout holds only records.
    const onWait = (notice: string): void => void (command.json ? io.stderr : screen).write(`${notice}\n`);
    const onRule = (rule: string): void => {
      if (!screen.isTTY) io.stderr.write(`checking: ${rule}\n`);
      else if (!command.json) screen.showStatus(`checking: ${rule}`);
    };
    const surroundings = {
      cloudFormation,
      activity,
      screen,
      signal,
      onWait,
      onRule,
      takePlace: (reason: string | undefined) => places.take(reason),
      observer,
      consent,
      secrets,
      hidden,
      emulated,
      ownIds: needed.ownIds,
    };
    return await checkResource(found, command, surroundings).catch((error: unknown) => {
      screen.showStatus('');
      if (error instanceof UsageError) throw error;
      io.stderr.write(mask(`${getErrorMessage(error)}\n`));
      return signal.aborted ? ExitCode.INTERRUPTED : ExitCode.USAGE;
    });
  } catch (error) {
    // Ctrl+C at the question about a dependency fails the deployment.
    if (signal.aborted) return ExitCode.INTERRUPTED;
    throw error;
  } finally {
    screen.showStatus('');
    for (const stackName of deployed.reverse()) {
      const { failed, reason = '' } = await cloudFormation.destroy(stackName);
      if (failed) io.stderr.write(hidden.mask(`${stackName} could not be deleted: ${stripBoilerplate(reason)}\n`));
    }
    const left = [...needed.listLeft(), ...((await emulated?.deleteRetained()) ?? [])];
    for (const line of left) io.stderr.write(hidden.mask(`warning: ${line}\n`));
    process.off('SIGINT', interrupt).off('SIGTERM', terminate).off('SIGHUP', terminate);
    await cloudFormation.close();
  }
}

/** Finds the logical ID for a logical ID or a construct's ID. Any other name may be a logical ID in a nested stack. */
function chooseResource(stack: AssemblyStack, name: string | undefined): string {
  const resources = Object.entries(toRecord(toRecord(readTemplate(stack)).Resources));
  const ids = resources.filter(([, resource]) => isCustomResource(String(toRecord(resource).Type))).map(([id]) => id);
  if (name !== undefined && ids.includes(name)) return name;
  // The CDK joins the IDs of a construct's path, and appends a hash.
  const wanted = name?.replace(/[^A-Za-z0-9]/g, '');
  const matches = ids.filter((id) => wanted === undefined || id.replace(/[0-9A-F]{8}$/, '') === wanted);
  const [match = name, other] = matches;
  if (match !== undefined && other === undefined) return match;
  const problem =
    other === undefined
      ? 'has no custom resource. For one in a nested stack, pass the names of the stack and the resource'
      : `has several custom resources. Pass the stack's name and one of [${matches.join(', ')}]`;
  throw new UsageError(`${stack.stackName} ${problem}.`, 'check');
}

interface Plan {
  readonly command: CheckCommand;
  readonly stack: AssemblyStack;
  readonly standIns: StandInStack;
  readonly emulated?: EmulatedResources;
  /** Receives the name of each stack that must be deleted afterwards. */
  readonly deployed: string[];
  readonly hidden: ReportSecrets;
}

/** Deploys the stack, after the stacks that it imports from. */
async function deploy(cloudFormation: LocalCloudFormation, plan: Plan): Promise<FoundResource> {
  const { command, stack, standIns, emulated, deployed, hidden } = plan;
  const stacks = listWithExporters(stack, await loadStacks(command.assembly));
  for (const { stackName, parameters } of distributeParameters(command.parameters, stacks)) {
    const { failed, reason = '' } = await cloudFormation.deploy(stackName, { parameters });
    deployed.push(stackName);
    const problem = emulated?.obstacle ?? (failed ? stripBoilerplate(reason) : undefined);
    if (problem !== undefined) throw new UsageError(`Cannot set up ${stackName}: ${hidden.mask(problem)}`, 'check');
  }
  if (standIns.found !== undefined) return standIns.found;
  const choices = `Its custom resources are [${standIns.seen.join(', ')}].`;
  throw new UsageError(
    `${stack.stackName} deploys no custom resource "${command.resource ?? ''}". ${choices}`,
    'check',
  );
}

interface Surroundings
  extends Pick<Deployment, 'cloudFormation' | 'activity' | 'onWait' | 'takePlace'>,
    Pick<Plan, 'emulated' | 'hidden'> {
  readonly screen: Screen;
  readonly signal: AbortSignal;
  readonly observer?: ObserveCommand;
  readonly consent: Consent;
  readonly ownIds: readonly string[];
  readonly secrets: readonly string[];
  readonly onRule: (rule: string) => void;
}

async function checkResource(
  { request: { stack, logicalId, type, properties, attributesRead }, send }: FoundResource,
  command: CheckCommand,
  {
    cloudFormation,
    activity,
    screen,
    signal,
    onWait,
    onRule,
    takePlace,
    observer,
    consent,
    ownIds,
    secrets,
    hidden,
    emulated,
  }: Surroundings,
): Promise<ExitCode> {
  const { longestWaitSeconds } = command.settings;
  const hasStateMachine = cloudFormation.events.some((event) => event.type === 'AWS::StepFunctions::StateMachine');
  const ServiceToken = String(properties.ServiceToken);
  const resource = { ServiceToken, ResourceType: type, StackId: stack.stackId, LogicalResourceId: logicalId };
  const subject = new DeployedSubject(
    // Under the stack's own name, an ownership mark would let the handler adopt a deployed thing, and then delete it.
    inOtherStack(resource, 'Check'),
    attributesRead,
    {
      ...{ cloudFormation, send, activity, onWait, takePlace },
      handlerFile: command.handlerFile?.file,
      longestWaitSeconds: longestWaitSeconds ?? DEFAULT_WAIT_SECONDS,
      endsWithFunctions: longestWaitSeconds === undefined && !hasStateMachine,
    },
  );
  const examples = listExamples(properties, command.variations);
  // The type of a handler file's resource is made up.
  const isComparable = (other: string): boolean => other === type || command.handlerTitle !== undefined;
  consent.expectNotDeployed((one) => isComparable(one.type) && examples.some((other) => hasSameProperties(one, other)));
  if (!command.json)
    screen.write(formatHead(`${logicalId} (${type}) in ${command.templateFile ?? stack.stackName}`, command));
  const result = await runCheck({
    subject,
    examples,
    announce: async (notice) => consent.announce(notice, 'examples'),
    observe: observer && (async (id, example) => observer.observe(id, example)),
    command: observer,
    ownIds,
    secrets,
    skip: command.skip,
    required: command.required,
    ignore: command.ignore,
    signal,
    onRule,
  });
  screen.showStatus('');
  expectPackages(result, ServiceToken, cloudFormation.lambda, command.handlerFile !== undefined);
  const ownHints = command.listOwnHints?.(result) ?? [];
  const hints = [...ownHints, ...listHints(result, command, emulated)].map((hint) => hidden.mask(hint));
  if (command.json) {
    screen.write(
      `${toMaskedJson({ record: 'result', logicalId, failed: result.verdict !== 'no-bug', ...result, hints })}\n`,
    );
  } else {
    screen.write(`\n${formatResult(result, (rule) => subject.formatSkip(rule), hints)}\n`);
  }
  return EXIT_CODES[result.verdict];
}

/** Names the properties of each example, without their values. */
function formatHead(resource: string, { variations, handlerTitle }: CheckCommand): string {
  const others = variations.map((one, index) => `  example ${index + 2}: changes ${Object.keys(one).join(', ')}\n`);
  const first = handlerTitle === undefined ? 'the properties in the stack' : 'the properties of the first --example';
  return `Checking ${handlerTitle ?? resource}\n  example 1: ${first}\n${others.join('')}`;
}

/** Shows where to look for what the handler lacks. */
function listHints(
  { obstacles, broken }: CheckResult,
  command: CheckCommand,
  emulated?: EmulatedResources,
): readonly string[] {
  if (obstacles.length === 0 && !broken.some(({ rule }) => rule === 'create')) return [];
  const isTrimmed = command.templateFile !== undefined && emulated !== undefined;
  return [
    ...(emulated?.describeRejections() ?? []),
    ...(isTrimmed
      ? ["If the code uses a resource of the template by its name, add that to the custom resource's DependsOn."]
      : []),
    ...(command.logs ? [] : ["Use --logs to see the functions' logs, and --env or --endpoint to name a test service."]),
  ];
}
