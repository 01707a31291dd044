/** The `list` command, which prints the stacks in a state file. */
import { describe, StackDescription } from '../../cloudformation/stack/descriptions';
import { ListCommand } from '../arguments/command-line';
import { checkStateExists, listDeployedStacks } from '../open-cloudformation';
import { Io } from '../output/screen';
import { ExitCode } from '../usage-error';

export async function list(command: ListCommand, io: Io): Promise<ExitCode> {
  checkStateExists(command);
  const held = (await listDeployedStacks(command.state)).map(describe);
  for (const stack of held) {
    io.stdout.write(command.json ? `${JSON.stringify({ record: 'stack', ...stack })}\n` : formatStack(stack));
  }
  if (held.length === 0 && !command.json) io.stdout.write('The state file has no stacks.\n');
  return ExitCode.COMPLETE;
}

function formatStack({ stackName, status, resources }: StackDescription): string {
  const held = Object.values(resources);
  const rows = held.map(({ logicalId, type, physicalId }) => [logicalId, type, physicalId]);
  const widths = [0, 1].map((column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const lines = rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  '));
  return [`${stackName}: ${status}`, ...lines.map((line) => `  ${line}`), ''].join('\n');
}
