/** The hint at the end of a command, which lists the packages that Lambda provides and its functions have missed. */
import { STAND_IN_PREFIX, StackEvent } from '../../cloudformation/events/stack-event';
import { BOTO3, findMissingPackage, listInstallCommands, SDK_V2 } from '../../lambda/runtimes/missing-packages';

/** https://docs.aws.amazon.com/sdkref/latest/guide/feature-ss-endpoints.html (support by AWS SDKs) */
const ABOUT_SDK_V2 =
  `The calls of ${SDK_V2}, which is version 2 of the AWS SDK, cannot reach the emulator. ` +
  'Move the function to version 3, or upgrade aws-cdk-lib if the function is one of its own.';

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

  const lines = ['Functions need packages that Lambda provides, and this machine lacks. Install them:'];
  lines.push(...listInstallCommands([...names]).map((command) => `  ${command}`));
  // A function prefers the Python of its runtime's version to that of the active virtual environment.
  if (names.has(BOTO3)) lines.push('If you have several Pythons, pass the one that has boto3 with --python.');
  if (hasStandIns && hasState) lines.push('To replace the stand-ins, run destroy first, and then deploy again.');
  if (names.has(SDK_V2)) lines.push(ABOUT_SDK_V2);
  return lines.join('\n');
}
