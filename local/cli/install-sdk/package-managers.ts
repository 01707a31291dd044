/** Downloads a package into an empty folder, with the user's own npm or pip and their settings. No package runs code. */
import { exec, execFile } from 'node:child_process';
import { existsSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { getErrorMessage, toRecord } from '../../shared/json';

/** On Windows, npm is a batch file, which only a shell can start. */
const runInShell = promisify(exec);
const run = promisify(execFile);

const NPM_OPTIONS = [
  '--ignore-scripts',
  '--global=false',
  '--location=project',
  '--loglevel=error',
  '--no-audit',
  '--no-fund',
  // Without a network, npm's own retries would take over a minute.
  '--fetch-retries=1',
  '--fetch-retry-mintimeout=1000',
];

const ERROR_LINE = /^(?:npm (?:error|ERR!) |ERROR: ).+/gm;
const MAX_ERROR_LINES = 3;

/**
 * For a name without a version, npm takes the newest release whose `engines` accept its Node.js.
 *
 * @param name must be safe in a shell
 * @see https://github.com/npm/npm-pick-manifest#algorithm
 */
export async function installWithNpm(name: string, folder: string): Promise<void> {
  writeFileSync(join(folder, 'package.json'), '{}\n');
  const project = await findProject();
  const link = join(folder, '.npmrc');
  const env = { ...listUsersVariables(), ...shareSettings(join(project, '.npmrc'), link) };

  await runInShell(`npm install ${NPM_OPTIONS.join(' ')} ${name}`, { cwd: folder, env });
  rmSync(link, { force: true });

  // A setting such as `dry-run` would otherwise leave an empty folder in the cache for good.
  if (!existsSync(join(folder, 'node_modules', name))) {
    throw new Error('npm installed nothing. Check its settings.');
  }
}

/** Returns the folder whose `.npmrc` npm would read: the working directory, or one above it. */
async function findProject(): Promise<string> {
  const { stdout } = await runInShell('npm prefix', { cwd: process.cwd(), env: process.env });
  // npm masks a UUID in the path as if it were a token, so only the path's depth is reliable.
  const depth = measureDepth(stdout.trim());
  let folder = process.cwd();
  while (measureDepth(folder) > depth) folder = dirname(folder);
  return folder;
}

function measureDepth(path: string): number {
  return dirname(path) === path ? 0 : measureDepth(dirname(path)) + 1;
}

/** Omits the variables that the package manager which has started the CLI sets by itself, and that would do harm. */
function listUsersVariables(): NodeJS.ProcessEnv {
  const env = { ...process.env };
  // npx copies this from an `.npmrc`, and `npm install` rejects it as a variable (EALLOWSCRIPTS).
  delete env.npm_config_allow_scripts;
  // Yarn 1 sets its default registry here, which would override that of an `.npmrc`.
  if (env.npm_config_registry?.includes('.yarnpkg.')) delete env.npm_config_registry;
  return env;
}

/**
 * npm reads a project's settings only from the folder that it installs in. The file may hold tokens, so that folder gets
 * a link, and never a copy.
 *
 * @returns the environment variables that npm needs for them
 * @see https://docs.npmjs.com/cli/configuring-npm/npmrc
 */
function shareSettings(file: string, link: string): Readonly<Record<string, string>> {
  const usersFile = resolve(process.env.npm_config_userconfig ?? join(homedir(), '.npmrc'));
  if (!existsSync(file) || file === usersFile) return {};

  try {
    symlinkSync(file, link);
    return {};
  } catch {
    // On Windows, a link needs a privilege. Both files then move down one level, and the global one is not read.
    return { npm_config_userconfig: file, npm_config_globalconfig: usersFile };
  }
}

/** Unlike a source distribution, a wheel runs no code when it is installed. */
export async function installWithPip(python: string, name: string, folder: string): Promise<void> {
  // Both settings keep packages out of the system's Python, which `--target` does as well. With them, pip would fail.
  const env = { ...process.env, PIP_REQUIRE_VIRTUALENV: 'false', PIP_USER: 'false' };
  const options = ['--only-binary=:all:', '--no-input', '--disable-pip-version-check', '--target', folder];

  try {
    await run(python, ['-m', 'pip', 'install', ...options, name], { cwd: folder, env });
  } catch (cause) {
    // uv creates its virtual environments without pip.
    if (!getErrorMessage(cause).includes('No module named pip')) throw cause;
    const fix = "Run it with -m ensurepip. For the system's Python on Debian or Ubuntu, install python3-pip.";
    throw new Error(`${python} has no pip. ${fix}`, { cause });
  }
}

/** npm and pip mask the credentials in their own messages. */
export function describeFailure(error: unknown): string {
  const { stderr } = toRecord(error);
  const lines = typeof stderr === 'string' ? stderr.match(ERROR_LINE) : null;
  return lines?.slice(0, MAX_ERROR_LINES).join('\n') ?? getErrorMessage(error).trim();
}
