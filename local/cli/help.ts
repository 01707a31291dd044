/** The output of `--help` and `--version`. */
import { createRequire } from 'node:module';
import { isRecord } from '../json';
import { CommandName, COMMANDS, OptionDefinition, OptionName, OPTIONS } from './arguments/options';

export const PROGRAM = 'cdk-custom-resource-kit';

const EXIT_CODES = `Exit codes:
  0  The command succeeded.
  1  The stack failed, even if it rolled back, the invoked function failed or responded with FAILED,
     or check has seen a bug.
  2  An argument or a file is invalid. No resource was changed.
     Or check could not check the handler. Its output names what is missing, and what it may have left.
  130  You pressed Ctrl+C.
`;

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
${EXIT_CODES}`;
}

export function formatHelp(command?: CommandName): string {
  if (command === undefined) return formatOverview();
  const { usage, summary, options } = COMMANDS[command];
  return `Usage: npx ${PROGRAM} ${usage} [options]\n
${summary}\n
Options:
${options.map(formatOption).join('')}
${EXIT_CODES}`;
}

function formatOption(name: OptionName): string {
  const { value, help }: OptionDefinition = OPTIONS[name];
  const head = `--${name}${value === undefined ? '' : ` ${value}`}`;
  return help.map((line, index) => `  ${(index === 0 ? head : '').padEnd(OPTION_WIDTH)}${line}\n`).join('');
}
