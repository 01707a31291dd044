/**
 * `deploy --watch`: synthesizes and deploys the app again whenever one of its files changes.
 *
 * A file that changes during a synthesis was saved by the user, or written by the app. Repeating the synthesis includes
 * the save, and shows what the app writes every time.
 *
 * | the file that has changed                                      | the synthesis   |
 * |----------------------------------------------------------------|-----------------|
 * | has also changed during every earlier synthesis that had it    | is not repeated |
 * | appears or disappears during a repetition, as dated logs do    | is not repeated |
 * | any other                                                      | is repeated     |
 */
import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { getOperatingSystem } from '../operating-system';
import { Operation } from './arguments/command-line';
import { Interruptions } from './interruptions';
import { Io } from './output/screen';
import { ExitCode } from './usage-error';
import { getErrorMessage } from '../shared/json';

/** How often files are polled. Containers and network drives do not send change notifications. */
const POLL_INTERVAL_MS = 500;

/** Ends the repetitions if the app begins to rewrite a file that it used to leave alone. */
const MAX_SYNTHESES_IN_A_ROW = 10;

const SKIPPED_FOLDERS: readonly string[] = ['node_modules', '__pycache__'];

const STDERR = 2;

/** Modification times, by path. */
type Times = ReadonlyMap<string, number>;

export class WatchedApp {
  private readonly assembly: string;
  /** The paths that this command writes. */
  private readonly ignored: ReadonlySet<string>;
  private times: Times;
  /** The files that the app seems to write during every synthesis, such as compiled code. */
  private generated: ReadonlySet<string> = new Set();
  private hasSucceeded = false;

  constructor(
    { assembly, state = assembly, report = assembly }: Operation,
    private readonly io: Io,
  ) {
    this.assembly = assembly;
    const written = [assembly, state, `${state}.code`, `${state}.lock`, report];
    this.ignored = new Set(written.map((path) => resolve(path)));
    this.times = this.readTimes(process.cwd());
  }

  /** Deploys now, and again after each change. */
  async deployUntilCancelled(deploy: () => Promise<ExitCode>, interruptions: Interruptions): Promise<ExitCode> {
    for (;;) {
      // Keep watching if CloudFormation rejects the deployment. The next change to the app may fix it.
      await deploy().catch((error: unknown) => this.io.stderr.write(`${getErrorMessage(error)}\n`));
      if (interruptions.hasCancelled) return ExitCode.INTERRUPTED;

      await this.nextSynthesis();
    }
  }

  /** Resolves when a file has changed and the app has been synthesized successfully. */
  async nextSynthesis(): Promise<void> {
    do {
      this.io.stderr.write('\nWatching for changes. Press Ctrl+C to stop.\n');
      const file = await this.nextChange();
      this.io.stderr.write(`${relative(process.cwd(), file)} changed\n\n`);
    } while (!(await this.synthesize()));
  }

  private async nextChange(): Promise<string> {
    for (;;) {
      const before = this.times;
      this.times = this.readTimes(process.cwd());
      const [changed] = listChanges(before, this.times);
      if (changed !== undefined) return changed;
      await delay(POLL_INTERVAL_MS);
    }
  }

  /**
   * Synthesizes the app until the assembly includes every save.
   *
   * @returns whether the last synthesis succeeded
   */
  async synthesize(): Promise<boolean> {
    for (let count = 1; ; count += 1) {
      const before = this.times;
      const succeeded = await this.runCdk();
      this.times = this.readTimes(process.cwd());

      const changes = listChanges(before, this.times);
      if (count === MAX_SYNTHESES_IN_A_ROW) {
        this.generated = new Set(changes);
        return succeeded;
      }

      const unexpected = changes.filter((file) => !this.generated.has(file));
      const saved = unexpected.find((file) => count === 1 || (before.has(file) && this.times.has(file)));
      this.updateGenerated(changes, before, succeeded);
      if (saved === undefined) return succeeded;
      this.io.stderr.write(`${relative(process.cwd(), saved)} changed during synthesis\n\n`);
    }
  }

  private updateGenerated(changes: readonly string[], before: Times, succeeded: boolean): void {
    const written = changes.filter((file) => !this.hasSucceeded || !before.has(file) || this.generated.has(file));
    // A failed synthesis may have stopped before it wrote its files.
    this.generated = new Set(succeeded ? written : [...this.generated, ...written]);
    this.hasSucceeded ||= succeeded;
  }

  /**
   * Runs `cdk synth`. Its standard output is shown too, because compilers print their errors there.
   *
   * @returns whether it succeeded
   */
  private async runCdk(): Promise<boolean> {
    const args = ['cdk', 'synth', '--quiet', '--output', this.assembly];
    const [code] = await once(getOperatingSystem().spawnNpx(args, { stdio: ['ignore', STDERR, STDERR] }), 'close');
    return code === 0;
  }

  /** Skips packages, caches and hidden files. */
  private readTimes(folder: string): Times {
    const files = readdirSync(folder, { withFileTypes: true }).flatMap((entry): [string, number][] => {
      const path = join(folder, entry.name);
      if (SKIPPED_FOLDERS.includes(entry.name) || entry.name.startsWith('.') || this.ignored.has(path)) return [];
      if (entry.isDirectory()) return [...this.readTimes(path)];
      return [[path, statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0]];
    });
    return new Map(files);
  }
}

function listChanges(before: Times, after: Times): string[] {
  const files = new Set([...before.keys(), ...after.keys()]);
  return [...files].filter((file) => (before.get(file) ?? 0) !== (after.get(file) ?? 0));
}
