/** The output of `--help` and `--version`. */
import { createRequire } from 'node:module';
import { isRecord } from '../shared/json';
import { CommandName, COMMANDS, OptionDefinition, OptionName, OPTIONS } from './arguments/options';

export const PROGRAM = 'cdk-custom-resource-kit';

/** What differs between the commands' help. */
interface CommandHelp {
  readonly exitCodes: readonly string[];
  /** The options whose description is not that of `deploy`. */
  readonly options?: Readonly<Partial<Record<OptionName, readonly string[]>>>;
}

const SUCCEEDED = '0  The command succeeded.';
const INVALID = '2  An argument or a file is invalid.';
const INTERRUPTED = '130  Ctrl+C or another signal interrupted it.';

const OVERVIEW_EXIT_CODES = [
  SUCCEEDED,
  '1  The stack failed, even if it rolled back, the invoked function failed or responded with FAILED,',
  '   or check found a bug.',
  `${INVALID} No resource was changed.`,
  '   Or check could not check the handler. Its output names what is missing, and what it may have left.',
  INTERRUPTED,
];

const REQUIRED_STATE = ['The file that deploy --state wrote. Required.'];

/** The options of the commands for a stack that exists. */
const AFTER_DEPLOY: CommandHelp['options'] = {
  state: REQUIRED_STATE,
  endpoint: ['Use the AWS emulator at this URL. Default: the one in the state file.'],
  region: ['Has no effect, because a stack keeps the region that it was deployed to.'],
  account: ['Has no effect, because a stack keeps the account that it was deployed to.'],
  'install-sdk': OPTIONS['install-sdk'].help.slice(0, 2),
  strict: ['Fail if a resource cannot be deleted locally, instead of leaving it.'],
};

const ROLLBACK: CommandHelp = {
  exitCodes: [SUCCEEDED, '1  The rollback failed.', `${INVALID} No resource was changed.`, INTERRUPTED],
  options: {
    ...AFTER_DEPLOY,
    strict: [
      'Fail if a resource cannot be deleted locally, or if a custom resource or a',
      'value would be a stand-in.',
    ],
  },
};

const HELP: Readonly<Record<CommandName, CommandHelp>> = {
  deploy: {
    exitCodes: [
      SUCCEEDED,
      '1  A stack failed, even if it rolled back.',
      `${INVALID} No resource was changed.`,
      INTERRUPTED,
    ],
  },
  destroy: {
    exitCodes: [SUCCEEDED, '1  A stack could not be deleted.', `${INVALID} No resource was changed.`, INTERRUPTED],
    options: AFTER_DEPLOY,
  },
  rollback: ROLLBACK,
  'continue-update-rollback': ROLLBACK,
  list: { exitCodes: [SUCCEEDED, INVALID], options: { state: REQUIRED_STATE } },
  check: {
    exitCodes: [
      '0  The check found no bug.',
      '1  The check found a bug.',
      `${INVALID} Or the handler could not be checked: the output names what is`,
      '   missing, and what the check may have left.',
      INTERRUPTED,
    ],
    options: {
      endpoint: [
        'Use an AWS emulator, such as http://127.0.0.1:4566, for other resources and',
        "for the functions' calls. Without one, their calls to AWS fail immediately.",
      ],
      timeout: [
        'Wait at most this long for a response, from 1 to 3600. Default: 300, or a',
        "shorter ServiceTimeout. For a handler file, it is also the function's timeout,",
        'which is 60 by default.',
      ],
    },
  },
  invoke: {
    exitCodes: [SUCCEEDED, '1  The function failed, or responded with FAILED.', INVALID, '130  You pressed Ctrl+C.'],
    options: {
      state: [
        'Run the function as deploy --state left it in this file. Without it, the',
        "function's variables refer to stand-ins.",
      ],
      endpoint: [
        "Send the function's calls to an AWS emulator, such as http://127.0.0.1:4566.",
        "Default: the state file's. Without one, its calls to AWS fail immediately.",
      ],
      'install-sdk': OPTIONS['install-sdk'].help.slice(0, 2),
    },
  },
};

/** The width of the longest option with its value, plus a gap. */
const OPTION_WIDTH = 28;

export function readVersion(): string {
  const manifest: unknown = createRequire(__filename)(`${PROGRAM}/package.json`);
  return isRecord(manifest) ? String(manifest.version) : 'unknown';
}

function formatOverview(): string {
  const commands = Object.values(COMMANDS)
    .map(({ usage, summary }) => `  ${usage.padEnd(57)}${summary}\n`)
    .join('');
  return `Runs the stacks of a CDK app locally. Functions run as child processes, and custom resources follow
CloudFormation's rules.\n
Usage: npx ${PROGRAM} <command>\n
Commands (<cdk.out> is the folder that cdk synth writes):
${commands}
Run npx ${PROGRAM} <command> --help for a command's options, or --version for the version.\n
${formatExitCodes(OVERVIEW_EXIT_CODES)}`;
}

export function formatHelp(command?: CommandName): string {
  if (command === undefined) return formatOverview();
  const { usage, summary, options } = COMMANDS[command];
  return `Usage: npx ${PROGRAM} ${usage} [options]\n
${summary}\n
Options:
${options.map((name) => formatOption(name, command)).join('')}
${formatExitCodes(HELP[command].exitCodes)}`;
}

function formatExitCodes(lines: readonly string[]): string {
  return `Exit codes:\n${lines.map((line) => `  ${line}\n`).join('')}`;
}

function formatOption(name: OptionName, command: CommandName): string {
  const { value, help: usual }: OptionDefinition = OPTIONS[name];
  const help = HELP[command].options?.[name] ?? usual;
  const head = `--${name}${value === undefined ? '' : ` ${value}`}`;
  return help.map((line, index) => `  ${(index === 0 ? head : '').padEnd(OPTION_WIDTH)}${line}\n`).join('');
}
