/** The hint at the end of a command, which lists the packages that Lambda provides and its functions have missed. */
import { STAND_IN_PREFIX, StackEvent } from '../../cloudformation/events/stack-event';
import { BOTO3, findMissingPackage, listInstallCommands } from '../../lambda/runtimes/missing-packages';

/**
 * @param events those of all stacks of the command
 * @param hasState whether a later deployment is an update, which sends no request to a stand-in that has not changed
 */
export function findInstallHint(events: readonly StackEvent[], hasState: boolean): string | undefined {
  const names = new Set<string>();
  let hasStandIns = false;
  for (const { reason = '' } of events) {
    const name = findMissingPackage(reason);
    if (name === undefined) continue;
    names.add(name);
    hasStandIns ||= reason.startsWith(STAND_IN_PREFIX);
  }
  if (names.size === 0) return undefined;

  const lines = ['Functions need packages that Lambda provides, but that are not installed locally. Install them:'];
  lines.push(...listInstallCommands([...names]).map((command) => `  ${command}`));
  // A function prefers the Python of its runtime's version to that of the active virtual environment.
  if (names.has(BOTO3)) lines.push('If you have several Python versions, pass the one that has boto3 with --python.');
  lines.push(`Or pass --install-sdk, which installs ${[...names].sort().join(', ')} outside your project.`);
  if (hasStandIns && hasState) lines.push('To replace the stand-ins, run destroy first, and then deploy again.');
  return lines.join('\n');
}
