/** The rules of cmd.exe, which runs shell commands on Windows, even if the user works in PowerShell. */
import { statSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import { isRecord } from '../../json';

/** The commands that are part of cmd.exe, and have no file. */
const BUILT_IN =
  /^(?:call|cd|chdir|copy|del|dir|echo|exit|for|if|md|mkdir|move|pushd|rd|ren|rmdir|set|setlocal|start|type)(?![\w-])/i;

/** The commands that expand `$NAME`, and those that expand `$env:NAME`. */
const POSIX_SHELL = /(?:^|[\\/"\s])(?:ba)?sh(?:\.exe)?"?(?:\s+(?:-[\w-]+|pipefail))*\s+-\w*c\s/i;
const POWERSHELL = /(?:^|[\\/"\s])(?:pwsh|powershell)\b/i;

/** The exit code of the placeholders for programs that are not installed, such as python.exe of the Microsoft Store. */
const NOT_INSTALLED = 9009;

/**
 * For a missing program, cmd.exe exits with 1, as many programs do. So this looks for the command's first program.
 *
 * @see https://github.com/nodejs/node/issues/36855
 */
export function isNotStarted(command: string, exitCode: number): boolean {
  if (exitCode === NOT_INSTALLED) return true;
  const program = parseProgram(command);
  if (BUILT_IN.test(program) || program.includes('%')) return false;
  // cmd.exe takes a slash outside of quotation marks for an option, so it cannot start `./observe`.
  if (program.includes('/') && !command.includes(`"${program}"`)) return true;
  const { PATH = '', PATHEXT = '.COM;.EXE;.BAT;.CMD' } = process.env;
  const folders = ['.', ...PATH.replaceAll('"', '').split(delimiter)];
  const names = ['', ...PATHEXT.split(';')].map((extension) => program + extension);
  return !folders.some((folder) => names.some((name) => isFile(resolve(folder, name))));
}

export function correctVariable(command: string, name: string): string | undefined {
  const references = [...command.matchAll(/\$\{?(env:)?(\w+)/gi)].filter(([, , found]) => found === name);
  const isIgnored = references.some(([, prefix]) => !(prefix === undefined ? POSIX_SHELL : POWERSHELL).test(command));
  return isIgnored ? `%${name}%` : undefined;
}

/** Quotes a word or a path. A backslash at its end would escape the quotation mark. */
export function quoteArgument(argument: string): string {
  return `"${argument.replace(/\\+$/, '$&$&')}"`;
}

function parseProgram(command: string): string {
  const [, quoted, plain] = /^[\s@(]*(?:"([^"]*)"|([^\s&|<>]*))/.exec(command) ?? [];
  return quoted ?? plain ?? '';
}

function isFile(path: string): boolean {
  try {
    return !statSync(path).isDirectory();
  } catch (error) {
    // Node.js is denied access to the aliases of apps from the Microsoft Store, which do run.
    return isRecord(error) && error.code === 'EACCES';
  }
}
