/** Measures the npm tarball, which every wheel, jar and NuGet package also contains. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Figure, Measure } from '../support/figure';

const run = promisify(execFile);
const ROOT = join(__dirname, '..', '..');

export const measureTarball: Measure = async ({ folder }): Promise<readonly Figure[]> => {
  const { stdout } = await run('npm', ['pack', '--dry-run', '--json', '--ignore-scripts', ROOT], { cwd: folder });
  const [size] = /(?<="size": )\d+(?=,\s+"unpackedSize")/.exec(stdout) ?? [];
  return [
    {
      name: 'npm tarball',
      unit: 'kB',
      how: 'npm pack --dry-run, on the built package',
      rows: [{ subject: 'this package', value: size === undefined ? undefined : Number(size) / 1000 }],
    },
  ];
};
