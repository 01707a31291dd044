/** Defines every command and option. The parser and the help both read these definitions. */
export type CommandName = 'deploy' | 'destroy' | 'rollback' | 'continue-update-rollback' | 'list' | 'invoke' | 'check';

export interface OptionDefinition {
  /** The placeholder for the option's value in the help. It is absent if the option takes no value. */
  readonly value?: string;
  readonly repeatable?: true;
  /**
   * Whether the option takes every argument up to the next option, as lists do in the AWS CLI. It is then repeatable.
   */
  readonly list?: true;
  /** The lines of the option's description. help.ts has those of the commands for which it differs. */
  readonly help: readonly string[];
}

export interface CommandDefinition {
  /** The usage line. Its `<required>` and `[optional]` placeholders determine how many arguments are accepted. */
  readonly usage: string;
  readonly summary: string;
  readonly options: readonly OptionName[];
}

export const OPTIONS = {
  state: {
    value: 'FILE',
    help: ['Keep stacks in this file between commands. Without it, a stack is forgotten', 'when the command exits.'],
  },
  endpoint: {
    value: 'URL',
    help: [
      'Use an AWS emulator, such as http://127.0.0.1:4566, for other resources and',
      "for the functions' calls. A state file remembers it.",
      'Without one, their calls to AWS fail immediately.',
    ],
  },
  env: {
    value: 'NAME=VALUE',
    repeatable: true,
    help: ['Set or override an environment variable in every function. Repeatable.'],
  },
  parameters: {
    value: 'NAME=VALUE',
    repeatable: true,
    help: [
      'Set a template parameter in every stack that has it, or with STACK:NAME=VALUE',
      'in one stack. Repeatable.',
    ],
  },
  region: { value: 'NAME', help: ["Use this region. Default: the stack's region, or us-east-1."] },
  account: { value: 'ID', help: ["Use this 12-digit account. Default: the stack's account, or 123456789012."] },
  node: { value: 'PATH', help: ['Run functions with this Node.js. Default: the one that runs this command.'] },
  python: {
    value: 'PATH',
    help: [
      "Run functions with this Python. Default: the runtime's version (such as",
      'python3.13), or else the first one from 3.10 on.',
    ],
  },
  'install-sdk': {
    help: [
      'If a function needs an AWS SDK client or boto3, install it in a cache outside',
      'your project, without asking. Default: ask in a terminal, or else fail.',
      'Without it, an aws-cdk-lib helper whose client is missing is a stand-in.',
    ],
  },
  inspect: {
    value: 'PORT',
    help: [
      'Let Node.js functions with a source map wait for a debugger at this port of',
      '127.0.0.1, such as 9229. Requests are sent one at a time, and may take an hour.',
    ],
  },
  timeout: {
    value: 'SECONDS',
    help: [
      "Wait at most this long for a custom resource's response, from 1 to 3600.",
      'Default: its ServiceTimeout, or one hour if it has none.',
    ],
  },
  strict: { help: ['Fail if a resource cannot be created locally, instead of using a stand-in.'] },
  'stand-in': {
    value: 'ID',
    repeatable: true,
    help: [
      'Use a stand-in for the custom resource or DeployTask with this logical ID,',
      'instead of running it. Repeatable.',
    ],
  },
  'deliver-twice': {
    help: [
      'Deliver every request twice, as Lambda sometimes does, and warn if the',
      'second response fails or has another physical ID.',
    ],
  },
  'retain-resources': {
    value: 'ID ...',
    list: true,
    help: ['After a failed deletion, remove these logical IDs from the stack without', 'deleting the resources.'],
  },
  'resources-to-skip': {
    value: 'ID ...',
    list: true,
    help: [
      'Treat these logical IDs as rolled back, although their rollback failed.',
      'For a resource in a nested stack, write NestedStackName.ID.',
    ],
  },
  'no-rollback': {
    help: ['After a failure, keep what succeeded, as cdk deploy --no-rollback does.'],
  },
  'force-rollback': {
    help: [
      'Fail the first stack that changes, after its last resource has succeeded,',
      'to try its rollback. The exit code is then 1.',
    ],
  },
  watch: { help: ['After each change to the app, synthesize it, deploy it and run its handlers.'] },
  event: { value: 'FILE', help: ['Read the event from this JSON file. Use - for standard input.'] },
  example: {
    value: 'JSON',
    repeatable: true,
    help: [
      "Also check the stack's properties with these changes. null removes a property.",
      'A name such as "Rules.0.Days" changes a nested value. For a handler file, the',
      'first example has all the properties. Repeatable.',
    ],
  },
  observe: {
    value: 'COMMAND',
    help: [
      'Look up things with this shell command. It gets $PHYSICAL_ID and $PROPERTIES,',
      'and prints the thing as JSON. No output or "not found" means that it is gone.',
      'On Windows, the shell is cmd.exe, so write %PHYSICAL_ID%.',
    ],
  },
  skip: { value: 'RULE=REASON', repeatable: true, help: ['Do not check this rule. Repeatable.'] },
  require: {
    value: 'RULE',
    repeatable: true,
    help: [
      'Fail if this rule is broken, although it is only a warning. That applies to',
      'ownership, for a handler that does not use this library.',
    ],
  },
  ignore: {
    value: 'NAME',
    repeatable: true,
    help: ['Do not expect or compare this output or observed field. Repeatable.'],
  },
  'delete-dependencies': {
    help: [
      'Also send a Delete to the custom resources that the checked one depends on.',
      'Use it only if their things did not exist before.',
    ],
  },
  yes: {
    help: [
      'Do not ask before a check that cannot look for existing things, and do not',
      'stop if a local deployment in the working directory has the resource.',
    ],
  },
  handler: {
    value: 'NAME',
    help: ['For a handler file: its function. Default: handler, lambda_handler, onEvent', 'or a similar name.'],
  },
  style: {
    value: 'STYLE',
    help: [
      'For a handler file: direct if it responds itself, provider if it runs behind',
      "aws-cdk-lib's Provider, relay for a RelayProvider, or sns behind a topic.",
      'Default: detected from its source, except for sns.',
    ],
  },
  'is-complete': {
    value: 'FILE:NAME',
    help: [
      "For a handler file: Provider's isComplete handler. FILE or NAME alone also",
      'works. Default: isComplete or is_complete in the same file, if it exists.',
    ],
  },
  'resource-type': {
    value: 'TYPE',
    help: [
      "For a handler file: the requests' ResourceType. Default: its contract's type,",
      'or Custom::Resource. Required if the code compares it with a Custom:: type.',
    ],
  },
  verbose: { help: ['Print every event, not only failures, retained and custom resources.'] },
  logs: { help: ["Print the functions' logs."] },
  report: { value: 'FILE', help: ['Write failures, replacements, warnings and a timeline to this .html file.'] },
  json: { help: ['Print one JSON object per line.'] },
  help: { help: ['Show this help.'] },
  version: { help: ['Show the version of this package.'] },
} as const satisfies Readonly<Record<string, OptionDefinition>>;

export type OptionName = keyof typeof OPTIONS;

const STACK_OPTIONS = ['state', 'endpoint', 'env', 'region', 'account', 'node', 'python', 'install-sdk'] as const;

/** The options of the commands that operate on a whole stack. */
const OPERATION_OPTIONS = [
  ...STACK_OPTIONS,
  'inspect',
  'timeout',
  'strict',
  'deliver-twice',
  'verbose',
  'logs',
  'report',
  'json',
  'help',
] as const;

export const COMMANDS: Readonly<Record<CommandName, CommandDefinition>> = {
  deploy: {
    usage: 'deploy <cdk.out> [stack]',
    summary: 'Create or update a stack. Default: all stacks.',
    options: ['parameters', 'no-rollback', 'force-rollback', 'watch', 'stand-in', ...OPERATION_OPTIONS],
  },
  destroy: {
    usage: 'destroy <cdk.out> [stack] --state FILE',
    summary: 'Delete a stack. Default: all stacks.',
    options: ['retain-resources', ...OPERATION_OPTIONS],
  },
  rollback: {
    usage: 'rollback <cdk.out> [stack] --state FILE',
    summary: 'Roll back a deployment that failed with --no-rollback.',
    options: OPERATION_OPTIONS,
  },
  'continue-update-rollback': {
    usage: 'continue-update-rollback <cdk.out> [stack] --state FILE',
    summary: 'Resume a failed rollback.',
    options: ['resources-to-skip', ...OPERATION_OPTIONS],
  },
  list: {
    usage: 'list --state FILE',
    summary: 'List the stacks and resources in a state file.',
    options: ['state', 'json', 'help'],
  },
  check: {
    usage: 'check <cdk.out|template|handler file> [stack] [resource]',
    summary: "Find bugs in a resource's handler. It really runs, so use a test service.",
    options: [
      ...(['example', 'observe', 'skip', 'require', 'ignore', 'delete-dependencies', 'yes', 'parameters'] as const),
      ...(['handler', 'style', 'is-complete', 'resource-type'] as const),
      ...STACK_OPTIONS.filter((name) => name !== 'state'),
      ...(['timeout', 'logs', 'json', 'help'] as const),
    ],
  },
  invoke: {
    usage: 'invoke <cdk.out> <stack> <logical id> --event FILE',
    summary: 'Invoke one function with your own event.',
    options: ['event', 'parameters', ...STACK_OPTIONS, 'inspect', 'json', 'help'],
  },
};

export function isCommandName(name: string): name is CommandName {
  return Object.hasOwn(COMMANDS, name);
}
