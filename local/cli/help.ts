/** Texts of `--help` and `--version`. */
import { createRequire } from 'node:module';
import { isRecord } from '../json';
import { CommandName, COMMANDS, OptionDefinition, OptionName, OPTIONS } from './arguments/options';

export const PROGRAM = 'cdk-custom-resource-kit';

const EXIT_CODES = `Exit codes:
  0  complete
  1  the stack failed, rolled back or not; the invoked function failed or answered FAILED
  2  wrong usage, or a file that cannot be used: no resource was touched
`;

/** Widest option with its value, and a gap. */
const OPTION_WIDTH = 28;

export function version(): string {
  const manifest: unknown = createRequire(__filename)(`${PROGRAM}/package.json`);
  return isRecord(manifest) ? String(manifest.version) : 'unknown';
}

function overview(): string {
  const commands = Object.values(COMMANDS)
    .map(({ usage, summary }) => `  ${usage.padEnd(57)}${summary}\n`)
    .join('');
  return `Runs the stacks of a CDK app on this machine: functions as child processes, custom resources by CloudFormation's rules.\n
Usage: npx ${PROGRAM} <command>\n
Commands; <cdk.out> is the folder that cdk synth writes:
${commands}
npx ${PROGRAM} <command> --help shows the options of a command, --version the version of this package.\n
${EXIT_CODES}`;
}

export function helpText(command?: CommandName): string {
  if (command === undefined) return overview();
  const { usage, summary, options } = COMMANDS[command];
  return `Usage: npx ${PROGRAM} ${usage} [options]\n
${summary.charAt(0).toUpperCase()}${summary.slice(1)}.\n
Options:
${options.map(optionHelp).join('')}
${EXIT_CODES}`;
}

function optionHelp(name: OptionName): string {
  const { value, text }: OptionDefinition = OPTIONS[name];
  const head = `--${name}${value === undefined ? '' : ` ${value}`}`;
  return text.map((line, index) => `  ${(index === 0 ? head : '').padEnd(OPTION_WIDTH)}${line}\n`).join('');
}
