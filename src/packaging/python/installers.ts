/** Runs uv or pip. Both install only wheels, because a package that is compiled here may not load in Lambda. */
import * as fs from 'fs';
import * as path from 'path';
import { pathToFileURL } from 'url';
import { IConstruct } from 'constructs';
import { parse, stringify } from 'smol-toml';
import { chooseInstaller } from './choose-installer';
import { describeFailure, formatPythonCommand, runCommand } from './commands';
import { Installers, OLDEST_PIP } from './find-installers';
import { listPrivateIndexes } from './package-index';
import { describePlatform, Platform } from './platform';
import { checkNoSourceFolder, Requirements } from './requirements';
import { listNestedTables } from './toml';
import { readUvIndexes } from './uv-project';
import { misuse } from '../../private/checks';

/** Where to install what. */
export interface Installation {
  readonly installers: Installers;
  readonly requirements: Requirements;
  readonly platform: Platform;
  /** An empty folder. */
  readonly target: string;
}

/**
 * Starts pip with three additions:
 *
 * - pip evaluates markers such as `sys_platform == "linux"` for the local interpreter, whatever `--platform` is
 *   (https://github.com/pypa/pip/issues/6117).
 * - Before 24.2, it also compares a wheel's `Requires-Python` with that interpreter, whatever `--python-version` is.
 * - It cannot install only a project's dependencies.
 */
const RUN_PIP = `
import functools, runpy, pip
from pip._vendor.packaging import markers
version, machine, file, *options = sys.argv[1:]
environment = dict(markers.default_environment(), os_name="posix", sys_platform="linux", platform_system="Linux",
    platform_machine=machine, python_version=version, python_full_version=version + ".0",
    implementation_name="cpython", implementation_version=version + ".0", platform_python_implementation="CPython")
markers.default_environment = environment.copy
if [int(part) for part in pip.__version__.split(".")[:2] if part.isdigit()] < [24, 2]:
    from pip._internal.commands.install import InstallCommand
    version_info = (*map(int, version.split(".")), 0)
    InstallCommand.make_resolver = staticmethod(functools.partial(InstallCommand.make_resolver, py_version_info=version_info))
packages = ["--requirement", file]
if file == "pyproject.toml":
    try:
        import tomllib
    except ImportError:
        try:
            from pip._vendor import tomli as tomllib
        except ImportError:
            sys.exit(f"Reading pyproject.toml requires pip 21.2 or later. Run: {sys.executable} -m pip install --upgrade pip")
    with open(file, encoding="utf-8-sig") as project:
        packages = tomllib.loads(project.read())["project"].get("dependencies", [])
    # pip builds a dependency that has a URL, in spite of --only-binary.
    for name, _, url in (package.partition("@") for package in packages):
        if url and ".whl" not in url:
            sys.exit(f"Building {name.strip()} from source is disabled.")
if packages:
    sys.argv[1:] = [*options, *packages]
    runpy.run_module("pip", run_name="__main__")
`;

/** Matches the words with which uv and pip report that no wheel fits. */
const NO_WHEEL = /no (?:usable )?wheels|matching distribution|no binary distribution|building .* is disabled/i;

const INSTALL_UV = 'https://docs.astral.sh/uv/getting-started/installation/';

/** Omits the project itself, whose files are deployed from `root`. */
const EXPORT_LOCK = ['uv', 'export', '--locked', '--no-default-groups', '--no-emit-project', '--no-editable'];

/** A path in that export, which may have spaces. Markers or hashes follow it. */
const RELATIVE_WHEEL = /^\.\.?\/.*\.whl(?= |$)/gm;

export function runInstaller(scope: IConstruct, installation: Installation): void {
  const { installers, requirements } = installation;
  if (installers.uv.command === undefined) checkNoNeedForUv(scope, requirements);
  const { name, command } = chooseInstaller(installers, requirements);
  if (command === undefined) {
    throw misuse(
      scope,
      `Installing ${requirements.file} requires uv, or Python with pip ${OLDEST_PIP} or later, but neither is on the ` +
        `PATH. Upgrade pip (python -m pip install --upgrade pip), or install uv: ${INSTALL_UV}`,
    );
  }

  const install = (file: string, ...options: string[]): void =>
    name === 'uv'
      ? installWithUv(scope, installation, file, options)
      : installWithPip(scope, installation, command, file, options);
  if (requirements.format !== 'lockedProject') return install(path.basename(requirements.file));

  const folder = fs.mkdtempSync(`${installation.target}-lock-`);
  try {
    install(exportLock(scope, installation, folder), '--no-deps');
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
}

function checkNoNeedForUv(scope: IConstruct, { file, format, hasUvSources }: Requirements): void {
  if (format !== 'lockedProject' && !hasUvSources) return;
  const need = format === 'lockedProject' ? 'a uv.lock' : 'tool.uv.sources';
  const alternative =
    ', or write the versions to requirements.txt in that folder: ' +
    'uv export --no-default-groups --no-emit-project -o requirements.txt';
  throw misuse(
    scope,
    `${file} has ${need}, but uv is not on the PATH. Install it (pip install uv)${hasUvSources ? '.' : alternative}`,
  );
}

/**
 * Writes the locked packages to a file in `folder`, and returns its path. The format of a requirements file loses the
 * index of each package (https://github.com/astral-sh/uv/issues/10008), but `pylock.toml` has the URL of each wheel.
 */
function exportLock(scope: IConstruct, installation: Installation, folder: string): string {
  const { file: project, hasUvSources, lockFile = project } = installation.requirements;
  const pinned = run(scope, installation, EXPORT_LOCK);
  checkNoSourceFolder(scope, project, pinned);

  const file = path.join(folder, hasUvSources ? 'pylock.toml' : 'requirements.txt');
  // The paths of local wheels start at the workspace or at the working directory, depending on the version of uv.
  const workspace = path.dirname(lockFile);
  const exportUrls = [
    ...EXPORT_LOCK,
    '--format=pylock.toml',
    `--directory=${workspace}`,
    `--project=${path.dirname(project)}`,
  ];
  const detached = hasUvSources
    ? detachPylock(run(scope, installation, exportUrls), workspace)
    : detachRequirements(pinned, workspace);

  fs.writeFileSync(file, detached);
  return file;
}

/** uv exports the paths of local wheels relative to the workspace, but the installers run in the member's folder. */
function detachRequirements(requirements: string, workspace: string): string {
  // If the workspace is a symbolic link, `..` is the parent of its target, where uv has found the wheel.
  const start = fs.realpathSync(workspace);
  return requirements.replace(RELATIVE_WHEEL, (wheel) => pathToFileURL(path.resolve(start, wheel)).href);
}

/** uv would compare `requires-python` with the local interpreter, and look for local wheels beside the exported file. */
function detachPylock(pylock: string, workspace: string): string {
  const lock = parse(pylock);
  delete lock['requires-python'];
  for (const table of listNestedTables(lock)) {
    if (typeof table.path === 'string') table.path = path.resolve(workspace, table.path);
  }
  return stringify(lock);
}

function installWithUv(scope: IConstruct, installation: Installation, file: string, extra: string[]): void {
  const { platform } = installation;
  // uv knows only some versions of the C library.
  const glibc = platform.glibc >= 34 ? 34 : 17;
  const install = [
    'pip',
    ...listCommonArguments(installation),
    `--python-platform=${platform.machine}-manylinux_2_${glibc}`,
    // The default, a link into uv's own cache, would let a change of the installed files corrupt that cache.
    '--link-mode=copy',
  ];

  run(
    scope,
    installation,
    ['uv', ...install, ...extra, '--requirement', file],
    passCredentials(installation.requirements),
  );
}

/** `uv pip` reads only the settings of a workspace's root, so it lacks the credentials for a member's own indexes. */
function passCredentials({ file, lockFile = file, hasUvSources }: Requirements): NodeJS.ProcessEnv {
  if (!hasUvSources || path.dirname(lockFile) === path.dirname(file)) return {};
  const indexes = readUvIndexes(file);
  return indexes.length === 0 ? {} : { UV_INDEX: [process.env.UV_INDEX ?? '', ...indexes].join(' ').trim() };
}

function installWithPip(
  scope: IConstruct,
  installation: Installation,
  python: string,
  file: string,
  extra: string[],
): void {
  const { version, machine, glibc } = installation.platform;
  // pip does not derive the older tags from a newer one. It prefers the first that fits.
  const versions = Array.from({ length: glibc - 4 }, (_, index) => `_2_${glibc - index}`);
  const tags = [...versions, '2014'].map((name) => `--platform=manylinux${name}_${machine}`);
  const options = [...listCommonArguments(installation), ...tags, '--implementation=cp', '--no-compile', '--no-input'];
  // Debian's pip installs for the user by default, which conflicts with a target.
  options.push('--no-user', '--no-warn-conflicts', '--disable-pip-version-check');
  run(scope, installation, [...formatPythonCommand(python, RUN_PIP), version, machine, file, ...options, ...extra]);
}

function listCommonArguments({ target, platform }: Installation): string[] {
  return ['install', '--quiet', `--target=${target}`, `--python-version=${platform.version}`, '--only-binary=:all:'];
}

/** Returns the command's output. */
function run(scope: IConstruct, installation: Installation, line: string[], variables?: NodeJS.ProcessEnv): string {
  const { requirements, platform } = installation;
  const result = runCommand(path.dirname(requirements.file), line, variables);
  if (result.status === 0) return result.stdout;
  const output = describeFailure(result);
  const fix = explainFailure(output.replace(/\s+/g, ' '), installation);
  throw misuse(scope, `Could not install ${requirements.file} for ${describePlatform(platform)}.${fix}\n${output}`);
}

function explainFailure(output: string, { installers, requirements, platform }: Installation): string {
  if (output.includes("invalid value 'pylock.toml'")) {
    return ' Its uv.lock has packages from a private index, which requires uv 0.6.15 or later. Upgrade uv.';
  }
  if (/\b(?:401 Unauthorized|403 Forbidden)\b/.test(output)) {
    return (
      ' The index has denied access. Pass valid credentials in its URL, such as in UV_DEFAULT_INDEX, or for a named ' +
      'index in UV_INDEX_<NAME>_USERNAME and UV_INDEX_<NAME>_PASSWORD.'
    );
  }

  if (/do not match the hashes|hash mismatch/i.test(output)) {
    const variable = chooseInstaller(installers, requirements).name === 'uv' ? 'UV_INDEX' : 'PIP_INDEX_URL';
    // Locking again would not help an export, which never names its index.
    const advice =
      requirements.format === 'requirements'
        ? `If they are from a private index, set ${variable} to its URL. Otherwise, lock`
        : 'Lock';
    // Without the option, uv keeps the locked hash of a wheel whose name has not changed.
    const wheelFix =
      requirements.format === 'lockedProject' && requirements.hasLocalPackages
        ? ' If a local wheel has changed, run: uv lock --upgrade-package NAME'
        : '';
    return ` The index has other files than those that were locked. ${advice} the versions again, with the same index.${wheelFix}`;
  }

  if (!NO_WHEEL.test(output)) return '';
  // pip reports an index that denies access as one without the package.
  const mayBeDenied = output.includes('from versions: none') && listPrivateIndexes(installers.pip).length > 0;
  return (
    (mayBeDenied ? " Check that the credentials of pip's index have not expired." : '') + explainMissingWheel(platform)
  );
}

function explainMissingWheel({ glibc }: Platform): string {
  return (
    ' Each package needs a wheel for that platform. Check its name, and choose a version or a variant that has one, ' +
    'such as psycopg[binary] or psycopg2-binary. For a pure Python package without a wheel, build one with ' +
    'pip wheel --no-deps NAME, and list the path of that file instead.' +
    (glibc < 34 ? ' Many recent wheels need python3.12 or later, which runs on a newer Linux.' : '')
  );
}
