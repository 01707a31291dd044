/** What bundle-entry.ts builds a bundle for, and what it knows of it afterwards. */
import type { EntrySource } from './build';
import type { EntryPointOptions } from './entry-point';
import type { BuildResult } from './esbuild';
import type { Rehearsal } from './findings';
import type { Cpu } from './linux-builds';
import type { PackageChoice } from './package-versions';
import type { LocalFile, NamedFile } from '../shared/asset-files';

/** All that a bundle depends on, apart from its source. */
export interface Target extends EntryPointOptions {
  /** esbuild's name for the version of Node.js. */
  readonly version: string;
  readonly cpu: Cpu;
  /** Whether the function has layers, which may provide packages that the Lambda runtime lacks. */
  readonly hasLayers: boolean;
  readonly isPolled: boolean;
  readonly hasDatabase?: boolean;
}

/** A finished bundle. Its files are named from the entry's folder. */
export interface Bundle extends Target {
  readonly source: EntrySource;
  readonly result: BuildResult;
  /** Those of `files`. */
  readonly files: readonly LocalFile[];
  readonly choices: readonly PackageChoice[];
  /** The files of `nodeModules`. */
  readonly packages: readonly LocalFile[];
  /** All that is deployed beside the code. */
  readonly extras: readonly NamedFile[];
  /** How many folders the asset's root is above the bundle. */
  readonly depth: number;
  readonly rehearsal: Rehearsal;
}
