/**
 * Collects the packages that functions have missed when another function invoked them.
 *
 * The caller may ignore the error, as `AwsCustomResource` does. No failed request then names the package, so none is
 * repeated. A download would count against the caller's timeout, so it waits until the stack's operation has ended.
 */
import { parseFunctionArn } from './function-definition';
import { findMissingPackage, listInstallCommands } from './runtimes/missing-packages';
import { toRecord } from '../shared/json';

interface Miss {
  readonly functionName: string;
  readonly packageName: string;
}

export class MissedPackages {
  /** By function and event. If a caller passes the error on, its repeated request removes the entry. */
  private readonly misses = new Map<string, Miss>();

  /** @param install returns whether later invocations have the package */
  constructor(
    private readonly install: (name: string) => Promise<boolean>,
    private readonly log: (message: string) => void,
  ) {}

  /** @param failure the reason, if the invocation has failed */
  observe(functionArn: string, event: unknown, failure = ''): void {
    // The framework of `Provider` passes every error on, and a repeated request has another `RequestId`.
    if (toRecord(event).ResponseURL !== undefined) return;

    const { functionName } = parseFunctionArn(functionArn);
    const key = JSON.stringify([functionName, event]);
    const packageName = findMissingPackage(failure);
    if (packageName === undefined) this.misses.delete(key);
    else this.misses.set(key, { functionName, packageName });
  }

  /** Installs each package if that is allowed, and warns once for each function that has missed it. */
  async report(cancelled: AbortSignal): Promise<void> {
    const misses = [...this.misses.values()];
    this.misses.clear();

    const warnings = new Set<string>();
    for (const miss of misses) {
      const isInstalled = !cancelled.aborted && (await this.install(miss.packageName));
      warnings.add(formatWarning(miss, isInstalled));
    }

    for (const warning of warnings) this.log(warning);
  }
}

function formatWarning({ functionName, packageName }: Miss, isInstalled: boolean): string {
  const problem =
    `warning: ${functionName} failed without ${packageName}, which Lambda provides. ` +
    'The function that invoked it may have ignored the error.';
  if (isInstalled) return `${problem} The package is now installed. Destroy the stack, and deploy it again.`;

  const [command] = listInstallCommands([packageName]);
  return `${problem} Install the package, destroy the stack, and deploy it again. To install it, run: ${command}`;
}
