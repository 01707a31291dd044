/** From the command line to an exit code. */
import { CommandLine, parseCommandLine } from './arguments/command-line';
import { invoke } from './commands/invoke';
import { list } from './commands/list';
import { runOperation } from './commands/run-operation';
import { helpText, PROGRAM, version } from './help';
import { mask } from './output/mask';
import { Io } from './output/screen';
import { ExitCode, UsageError } from './usage-error';
import { refuseOldNode } from '../../lambda/shared/refuse-old-node';
import { messageOf, unreachable } from '../json';

/** @param words what follows the program's name */
export async function run(words: readonly string[], io: Io): Promise<ExitCode> {
  try {
    refuseOldNode();
    return await execute(parseCommandLine(words), io);
  } catch (error) {
    const hint =
      error instanceof UsageError
        ? `see npx ${PROGRAM} ${error.command === undefined ? '' : `${error.command} `}--help\n`
        : '';
    io.stderr.write(mask(`${PROGRAM}: ${messageOf(error)}\n${hint}`));
    return ExitCode.USAGE;
  }
}

async function execute(line: CommandLine, io: Io): Promise<ExitCode> {
  switch (line.command) {
    case 'deploy':
      return runOperation(line, io, async (local, stackName) => local.deploy(stackName, line));
    case 'destroy':
      return runOperation(line, io, async (local, stackName) => local.destroy(stackName, line));
    case 'rollback':
      return runOperation(line, io, async (local, stackName) => local.rollback(stackName));
    case 'continue-update-rollback':
      return runOperation(line, io, async (local, stackName) => local.continueUpdateRollback(stackName, line));
    case 'list':
      return list(line, io);
    case 'invoke':
      return invoke(line, io);
    case 'help':
      return print(helpText(line.of), io);
    case 'version':
      return print(`${version()}\n`, io);
    default:
      return unreachable(line);
  }
}

function print(text: string, io: Io): ExitCode {
  io.stdout.write(text);
  return ExitCode.COMPLETE;
}
