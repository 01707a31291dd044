/** Keeps `check` from surprising its user: it stops at a local deployment, and asks before it works unseen. */
import { DeployedResource, listDeployed } from '../../../check/stack/deployed-state';
import { CheckCommand } from '../../arguments/command-line';
import { mask } from '../../output/mask';
import { isYes } from '../../output/question';
import { Io, Screen } from '../../output/screen';

export class Consent {
  private readonly deployed: readonly DeployedResource[];
  /** Dependencies may be created at the same time, but there is only one terminal. */
  private queue: Promise<void> = Promise.resolve();
  private readonly agreed = new Set<string>();

  constructor(
    private readonly command: Pick<CheckCommand, 'yes' | 'json' | 'observe'>,
    private readonly output: { readonly io: Io; readonly screen: Screen },
    private readonly signal: AbortSignal,
  ) {
    this.deployed = command.yes ? [] : listDeployed('.');
  }

  /** @throws if a state file in the working directory has a resource that matches */
  expectNotDeployed(matches: (resource: DeployedResource) => boolean): void {
    const found = this.deployed.find(matches);
    if (found === undefined) return;
    const { file, stackName, logicalId } = found;
    throw new Error(
      `According to ${file}, ${logicalId} of ${stackName} is deployed, and the check could overwrite and delete its thing.\n` +
        `If the stack retains nothing, run destroy with --state ${file} first. ` +
        'Otherwise, use a second, empty emulator or test service, and pass --yes.',
    );
  }

  /**
   * Prints what the check is about to do. On a terminal, it then asks.
   *
   * @throws unless the user agrees
   */
  async announce(notice: string, topic: 'dependencies' | 'examples'): Promise<void> {
    // Without --observe, the notice about dependencies has already said that the check cannot look at all.
    const key = this.command.observe === undefined ? 'all' : topic;
    this.queue = this.queue.then(async () => this.confirm(notice, key));
    return this.queue;
  }

  private async confirm(notice: string, key: string): Promise<void> {
    const { io, screen } = this.output;
    const { yes, json } = this.command;
    // A program reads the records of --json, and would not see the question.
    if (io.ask === undefined || yes || json || this.agreed.has(key)) {
      return void (json ? io.stderr : screen).write(mask(`${notice}\n`));
    }

    screen.showStatus('');
    const reply = await io.ask(mask(`${notice}\nContinue? [y/N] `), this.signal);
    this.signal.throwIfAborted();
    if (!isYes(reply)) throw new Error('The check was cancelled. To run it without a prompt, pass --yes.');

    this.agreed.add(key);
  }
}
