/** Finds uv and pip, and asks each where it would get packages from. Neither reads the settings of the other. */
import { IConstruct } from 'constructs';
import { describeFailure, formatPythonCommand, runCommand } from './commands';
import { createIndex, Indexes, isPyPi } from './package-index';
import { findNamedIndexes, InstallerName } from './settings-files';
import { misuse } from '../../private/checks';

export interface Installer extends Indexes {
  readonly name: InstallerName;
  /** uv, or the Python that has pip. It is undefined if the installer is not on the PATH. */
  readonly command?: string;
  /** Whether it goes on to the next index if one denies access, as uv did before 0.7.0. */
  readonly skipsDeniedIndexes?: boolean;
  /** Whether it has `find-links`. */
  readonly hasLinks: boolean;
  /** Whether it has `no-index`. */
  readonly ignoresIndexes: boolean;
}

export type Installers = Readonly<Record<InstallerName, Installer>>;

/** The first version that knows tags such as `manylinux_2_28`, and accepts several platforms. */
export const OLDEST_PIP = '20.3';

/** `pip config list` would print nothing if `quiet` is set, and would leave the rules of precedence to this code. */
const PRINT_PIP_SETTINGS = `
import pip, re
if [int(part) for part in re.findall("[0-9]+", pip.__version__)] < [${OLDEST_PIP.replace('.', ', ')}] or sys.version_info < (3,):
    sys.exit(1)
from pip._internal.commands import create_command
command = create_command("install")
# A pip that is too old for its Python has failed by now, and counts as missing.
print("has pip")
options, _ = command.parse_args([])
print("main", options.index_url)
for url in options.extra_index_urls: print("extra", url)
if options.find_links: print("has links")
if options.no_index: print("ignores indexes")
`;

/** An index in the output of `--show-settings`: its URL, and whether it is explicit and the default. */
const UV_INDEX = /given: Some\(\s*"(.*)"[^]*?explicit: (\w+),\s*default: (\w+)/g;

/** @param folder that of the requirements */
export function findInstallers(scope: IConstruct, folder: string): Installers {
  return { uv: findUv(folder), pip: findPip(scope, folder) };
}

function findUv(folder: string): Installer {
  const version = runCommand(folder, ['uv', '--version']);
  if (version.status !== 0) return inferFromFiles('uv', folder);
  const skipsDeniedIndexes = /^uv 0\.[0-6]\./.test(version.stdout);

  // `uv pip compile --emit-index-url` also prints the indexes, but it overwrites the project's `output-file`.
  const { stdout } = runCommand(folder, ['uv', 'pip', 'sync', '--show-settings', '--dry-run', '-']);
  const [, indexes, links = '', noIndex] =
    /IndexLocations \{([^]*?)flat_index: ([^]*?)no_index: (\w+)/.exec(stdout) ?? [];
  // uv does not promise this format. If its settings are invalid, the installation reports that.
  if (indexes === undefined) return { ...inferFromFiles('uv', folder), command: 'uv', skipsDeniedIndexes };

  // An explicit index serves only the packages that `tool.uv.sources` assigns to it.
  const searched = [...indexes.matchAll(UV_INDEX)]
    .filter(([, , isExplicit]) => isExplicit === 'false')
    .map(([, url = '', , isDefault]) => ({
      index: createIndex(url, "uv's settings", folder),
      isMain: isDefault === 'true',
    }));

  return {
    name: 'uv',
    command: 'uv',
    skipsDeniedIndexes,
    main: searched.find(({ isMain }) => isMain)?.index,
    extra: searched.filter(({ isMain }) => !isMain).map(({ index }) => index),
    hasLinks: links.includes('given:'),
    ignoresIndexes: noIndex === 'true',
  };
}

function findPip(scope: IConstruct, folder: string): Installer {
  for (const command of ['python3', 'python', 'py']) {
    const result = runCommand(folder, formatPythonCommand(command, PRINT_PIP_SETTINGS));
    const lines = (result.stdout ?? '').split(/\r?\n/);
    if (!lines.includes('has pip')) continue;

    // pip prints some of its errors to stdout.
    const stderr = [...lines.filter((line) => line !== 'has pip'), result.stderr].join('\n');
    if (result.status !== 0) throw rejectSettings(scope, describeFailure({ ...result, stderr }));

    const list = (kind: string): Indexes['extra'] =>
      lines
        .filter((line) => line.startsWith(kind))
        .map((line) => createIndex(line.slice(kind.length), "pip's settings", folder));
    return {
      name: 'pip',
      command,
      main: list('main ').find((index) => !isPyPi(index)),
      extra: list('extra '),
      hasLinks: lines.includes('has links'),
      ignoresIndexes: lines.includes('ignores indexes'),
    };
  }

  return inferFromFiles('pip', folder);
}

function inferFromFiles(name: InstallerName, folder: string): Installer {
  // The order of these indexes is arbitrary, so it must not suggest that PyPI comes first.
  const extra = findNamedIndexes(name, folder).filter((index) => !isPyPi(index));
  return { name, extra, hasLinks: false, ignoresIndexes: false };
}

function rejectSettings(scope: IConstruct, output: string): Error {
  return misuse(
    scope,
    `Cannot determine the index for Python packages, because pip cannot read its settings. Correct them.\n${output}`,
  );
}
