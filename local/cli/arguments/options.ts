/** Every command and option, once: what is parsed is what the help shows. */
export type CommandName = 'deploy' | 'destroy' | 'rollback' | 'continue-update-rollback' | 'list' | 'invoke';

export interface OptionDefinition {
  /** What stands for the value in the help; absent = the option takes none. */
  readonly value?: string;
  readonly repeatable?: true;
  /** Takes every word up to the next option, as lists do in the AWS CLI; repeatable, too. */
  readonly list?: true;
  /** Lines of the help. */
  readonly text: readonly string[];
}

export interface CommandDefinition {
  /** With its positionals, `<required>` and `[optional]`: so many are taken. */
  readonly usage: string;
  readonly summary: string;
  readonly options: readonly OptionName[];
}

export const OPTIONS = {
  state: {
    value: 'FILE',
    text: ['where stacks are kept from one command to the next; without it a stack lives', 'as long as the command'],
  },
  endpoint: {
    value: 'URL',
    text: [
      'emulator of AWS, such as http://localhost:4566: makes other resources, and is',
      'called by functions; without it their calls of AWS fail at once',
    ],
  },
  env: {
    value: 'NAME=VALUE',
    repeatable: true,
    text: ['one more environment variable of every function, over its own; repeatable'],
  },
  parameters: { value: 'NAME=VALUE', repeatable: true, text: ['value of a parameter of the template; repeatable'] },
  region: { value: 'NAME', text: ["region of the stack; default: the stack's own, else us-east-1"] },
  account: { value: 'ID', text: ["account of the stack, 12 digits; default: the stack's own, else 123456789012"] },
  node: { value: 'PATH', text: ['Node.js that runs functions; default: the one that runs this command'] },
  python: {
    value: 'PATH',
    text: [
      'Python that runs functions; default: the first of python3.13, as the runtime is',
      'named, python3 and python',
    ],
  },
  timeout: {
    value: 'SECONDS',
    text: [
      'longest that a custom resource may take to answer, 1 to 3600; default: its',
      'ServiceTimeout, which is an hour unless it is declared',
    ],
  },
  strict: { text: ['fail where something cannot be made here and a stand-in would take its place'] },
  'retain-resources': {
    value: 'ID ...',
    list: true,
    text: ['logical ids of resources that leave the stack without a Delete; after a deletion', 'that failed'],
  },
  'resources-to-skip': {
    value: 'ID ...',
    list: true,
    text: [
      'logical ids of resources whose rollback failed, to be taken for rolled back;',
      'NestedStackName.ID for one of a nested stack',
    ],
  },
  'no-rollback': {
    text: ['after a failure, keep what succeeded, as cdk deploy --no-rollback does'],
  },
  watch: { text: ['after each change of the app: synthesize it, deploy it, and call its handlers'] },
  event: { value: 'FILE', text: ['the event, as JSON; - reads the standard input'] },
  verbose: { text: ['print every event, not only what became of custom resources and what failed'] },
  logs: { text: ['print what functions write'] },
  report: { value: 'FILE', text: ['write what failed, and a timeline, as a page: a file that ends in .html'] },
  json: { text: ['print one JSON object a line, for programs'] },
  help: { text: ['show this help'] },
  version: { text: ['show the version of this package'] },
} as const satisfies Readonly<Record<string, OptionDefinition>>;

export type OptionName = keyof typeof OPTIONS;

const EVERYWHERE = ['state', 'endpoint', 'env', 'region', 'account', 'node', 'python'] as const;

/** Options of the commands that work on a whole stack. */
const OF_OPERATIONS = [...EVERYWHERE, 'timeout', 'strict', 'verbose', 'logs', 'report', 'json', 'help'] as const;

export const COMMANDS: Readonly<Record<CommandName, CommandDefinition>> = {
  deploy: {
    usage: 'deploy <cdk.out> [stack]',
    summary: 'create the stack, or update it; without a name, all stacks',
    options: ['parameters', 'no-rollback', 'watch', ...OF_OPERATIONS],
  },
  destroy: {
    usage: 'destroy <cdk.out> [stack] --state FILE',
    summary: 'delete the stack; without a name, all stacks',
    options: ['retain-resources', ...OF_OPERATIONS],
  },
  rollback: {
    usage: 'rollback <cdk.out> [stack] --state FILE',
    summary: 'roll back a deployment that failed with --no-rollback',
    options: OF_OPERATIONS,
  },
  'continue-update-rollback': {
    usage: 'continue-update-rollback <cdk.out> [stack] --state FILE',
    summary: 'go on with a rollback that failed',
    options: ['resources-to-skip', ...OF_OPERATIONS],
  },
  list: {
    usage: 'list --state FILE',
    summary: 'show the stacks in a state file, and what they hold',
    options: ['state', 'json', 'help'],
  },
  invoke: {
    usage: 'invoke <cdk.out> <stack> <logical id> --event FILE',
    summary: 'run one function with an event of yours',
    options: ['event', 'parameters', ...EVERYWHERE, 'json', 'help'],
  },
};

export function isCommandName(name: string): name is CommandName {
  return Object.hasOwn(COMMANDS, name);
}
