/** What the user asks for. */
import * as check from './check-values';
import { CommandName, COMMANDS, isCommandName } from './options';
import { ReadOptions, readOptions } from './read-options';
import { unreachable } from '../../json';
import { UsageError } from '../usage-error';

/** What every command takes that works on stacks. */
export type StackCommand = ReturnType<typeof stackCommand>;
export type Operation = ReturnType<typeof operation>;
export type OperationCommand = ReturnType<
  typeof deployment | typeof destruction | typeof rollingBack | typeof continuation
>;
export type ListCommand = ReturnType<typeof listing>;
export type InvokeCommand = ReturnType<typeof invocation>;

export type CommandLine =
  | OperationCommand
  | ListCommand
  | InvokeCommand
  | { readonly command: 'help'; readonly of?: CommandName }
  | { readonly command: 'version' };

/** @param words what follows the program's name @throws UsageError */
export function parseCommandLine([name, ...words]: readonly string[]): CommandLine {
  if (name === '--help' || name === '-h' || name === 'help') return { command: 'help' };
  if (name === '--version') return { command: 'version' };
  if (name === undefined || !isCommandName(name)) {
    throw new UsageError(
      `expected a command of ${Object.keys(COMMANDS).join(', ')}, got ${name === undefined ? 'nothing' : JSON.stringify(name)}`,
    );
  }
  const options = readOptions(name, words);
  if (options.has('help')) return { command: 'help', of: name };
  switch (name) {
    case 'deploy':
      return deployment(options);
    case 'destroy':
      return destruction(options);
    case 'rollback':
      return rollingBack(options);
    case 'continue-update-rollback':
      return continuation(options);
    case 'list':
      return listing(options);
    case 'invoke':
      return invocation(options);
    default:
      return unreachable(name);
  }
}

function operation(options: ReadOptions) {
  const { settings, ...command } = stackCommand(options);
  return {
    ...command,
    settings: {
      ...settings,
      emulator: options.text('endpoint'),
      strict: options.has('strict'),
      longestWaitSeconds: check.timeout(options.text('timeout')),
    },
    stack: options.positionals[1],
    verbose: options.has('verbose'),
    logs: options.has('logs'),
    report: check.report(options.text('report')),
  };
}

function deployment(options: ReadOptions) {
  const { settings, ...common } = operation(options);
  const watch = options.has('watch');
  const parameters = check.parameters(options.texts('parameters'));
  const command = 'deploy' as const;
  const rollback = !options.has('no-rollback');
  const all = { ...settings, updateUnchanged: watch };
  return { command, ...common, settings: all, parameters, watch, rollback };
}

function destruction(options: ReadOptions) {
  const command = 'destroy' as const;
  const retainResources = check.logicalIds('retain-resources', options.texts('retain-resources'));
  if (retainResources.length > 0 && !options.has('state')) {
    throw new UsageError('--retain-resources: needs --state, the file of a deletion that failed', command);
  }
  return { command, ...operation(options), retainResources };
}

function rollingBack(options: ReadOptions) {
  return { command: 'rollback' as const, ...operation(options) };
}

function continuation(options: ReadOptions) {
  const command = 'continue-update-rollback' as const;
  if (!options.has('state'))
    throw new UsageError('--state: missing; give the file of the update whose rollback failed', command);
  const resourcesToSkip = check.logicalIds('resources-to-skip', options.texts('resources-to-skip'));
  return { command, ...operation(options), resourcesToSkip };
}

function listing(options: ReadOptions) {
  const command = 'list' as const;
  const state = options.text('state');
  if (state === undefined) throw new UsageError('--state: missing; give the file that deploy wrote', command);
  return { command, state, json: options.has('json') };
}

function invocation(options: ReadOptions) {
  const command = 'invoke' as const;
  const event = options.text('event');
  if (event === undefined) {
    throw new UsageError(
      '--event: missing; give a file that holds the event as JSON, or - for the standard input',
      command,
    );
  }
  if (options.has('state') && options.has('parameters')) {
    throw new UsageError('--parameters: the stack in --state has its own, give one of the two options', command);
  }
  const [, stack = '', logicalId = ''] = options.positionals;
  const parameters = check.parameters(options.texts('parameters'));
  return { command, ...stackCommand(options), stack, logicalId, event, parameters };
}

function stackCommand(options: ReadOptions) {
  const [assembly = ''] = options.positionals;
  return {
    assembly,
    state: check.fileToWrite('state', options.text('state')),
    json: options.has('json'),
    settings: {
      region: check.region(options.text('region')),
      accountId: check.account(options.text('account')),
      lambda: {
        environment: check.environment(options.texts('env'), options.text('endpoint')),
        node: check.executable('node', options.text('node')),
        python: check.executable('python', options.text('python')),
      },
    },
  };
}
