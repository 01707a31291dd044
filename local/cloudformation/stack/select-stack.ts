/**
 * Keeps a stack of the app from taking over the deployed stack of another stage, account or Region.
 *
 * On AWS, each account and Region has its own stack names, so the stages of an app often use the same one. A state has
 * only one stack of each name. An update with the template of another stage would delete that stack's things.
 */
import { basename } from 'node:path';
import { AppStack, StackState } from './stack-state';
import { AssemblyStack, matchStacks } from '../assembly/cloud-assembly';

/** What a stack without an account gets: by default, and in ministack. */
const PLACEHOLDER_ACCOUNTS = ['123456789012', '000000000000'];

/**
 * Returns the stack that a name means. Of several with that name, it is the first that fits the deployed one.
 *
 * @param all the stacks of the app
 * @throws if the app has no such stack, or the deployed stack of its name is another one
 */
export function selectStack(
  name: string | undefined,
  all: readonly AssemblyStack[],
  deployed: readonly StackState[],
): AssemblyStack {
  return chooseCandidate(matchStacks(all, name), all, deployed);
}

/** Like `selectStack`, but among all stacks with this stack's name, even if that is the construct path of one. */
export function selectByStackName(
  stack: AssemblyStack,
  all: readonly AssemblyStack[],
  deployed: readonly StackState[],
): AssemblyStack {
  const [first = stack, ...others] = all.filter(({ stackName }) => stackName === stack.stackName);
  return chooseCandidate([first, ...others], all, deployed);
}

function chooseCandidate(
  candidates: readonly [AssemblyStack, ...AssemblyStack[]],
  all: readonly AssemblyStack[],
  deployed: readonly StackState[],
): AssemblyStack {
  const [first] = candidates;
  const saved = deployed.find(({ stackName, status }) => stackName === first.stackName && status !== 'DELETE_COMPLETE');
  if (saved === undefined) return first;

  const sameName = all.filter(({ stackName }) => stackName === saved.stackName);
  const source = saved.appStack ?? inferAppStack(saved, sameName);
  const selected = candidates.find((stack) => fits(toAppStack(stack), source, sameName.map(toAppStack)));
  if (selected !== undefined) return selected;

  throw new Error(
    `The state has the stack "${saved.stackName}" from ${formatAppStack(source)}, and not from ` +
      `${formatAppStack(toAppStack(first))}. Use another state: another --state file, or another LocalCloudFormation. ` +
      'To update or destroy the deployed stack, pass its path, and keep its env.',
  );
}

export function toAppStack({
  aliases,
  accountId,
  region,
}: Partial<Pick<AssemblyStack, 'aliases' | 'accountId' | 'region'>>): AppStack {
  return { path: aliases?.[1], accountId, region };
}

/**
 * | if                                                         | the stack fits                  |
 * |------------------------------------------------------------|---------------------------------|
 * | it and the deployed one name different accounts or Regions | no                              |
 * | the app still has the deployed construct path              | if it has that path             |
 * | no other stack has its name                                | yes, because it has moved       |
 * | several have                                               | if it has the deployed `env`    |
 */
function fits(stack: AppStack, deployed: AppStack, sameName: readonly AppStack[]): boolean {
  const differ = (one?: string, other?: string): boolean => one !== undefined && other !== undefined && one !== other;
  if (differ(stack.accountId, deployed.accountId) || differ(stack.region, deployed.region)) return false;

  if (sameName.some(({ path }) => path === deployed.path)) return stack.path === deployed.path;
  if (sameName.length === 1) return true;
  return stack.accountId === deployed.accountId && stack.region === deployed.region;
}

/**
 * Versions before 0.9.0 saved neither the path nor the app's Region, which `--region` may have overridden. But they
 * saved the folder of the template, and each stage has its own.
 */
function inferAppStack({ appAccountId, region, plan }: StackState, sameName: readonly AssemblyStack[]): AppStack {
  const isKnown = appAccountId !== undefined && !PLACEHOLDER_ACCOUNTS.includes(appAccountId);
  const ofAccount = sameName.filter(({ accountId = appAccountId }) => !isKnown || accountId === appAccountId);

  const [resource] = plan.resources.values();
  const ofStage = ofAccount.filter(
    ({ directory }) => basename(directory) === basename(resource?.folder.directory ?? ''),
  );
  const possible = ofStage.length > 0 ? ofStage : ofAccount;

  const stack = possible.find((one) => one.accountId === appAccountId && one.region === region) ?? possible[0];
  return stack === undefined ? { accountId: appAccountId, region } : toAppStack(stack);
}

/** The environment has the format of the CDK's manifest. */
function formatAppStack({
  path = 'an app',
  accountId = 'unknown-account',
  region = 'unknown-region',
}: AppStack): string {
  return `${path} in aws://${accountId}/${region}`;
}
