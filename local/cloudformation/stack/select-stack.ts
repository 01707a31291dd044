/**
 * Keeps a stack of the app from taking over the deployed stack of another account or Region.
 *
 * On AWS, each account and Region has its own stack names, so the stages of an app often use the same one. A state has
 * only one stack of each name. An update with the template of another stage would delete that stack's things.
 */
import { AppEnvironment, StackState } from './stack-state';
import { AssemblyStack, matchStacks } from '../assembly/cloud-assembly';

/**
 * Returns the stack that a name means. Of several with that name, it is the first that fits the deployed one.
 *
 * @param all the stacks of the app
 * @throws if the app has no such stack, or the deployed stack of its name has another account or Region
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
  const environment = saved.appEnvironment ?? inferEnvironment(saved, sameName) ?? first;
  const selected = candidates.find((stack) => fits(stack, environment, sameName));
  if (selected !== undefined) return selected;

  throw new Error(
    `${first.uniqueName} has the environment ${formatEnvironment(first)}, but the deployed stack ` +
      `"${saved.stackName}" has ${formatEnvironment(environment)}. ` +
      'Use another state for it: another --state file, or another LocalCloudFormation.',
  );
}

/**
 * | the app has                                    | the stack fits                                             |
 * |------------------------------------------------|------------------------------------------------------------|
 * | a stack with exactly the deployed environment  | if it has that environment                                 |
 * | none, as after its `env` was added or removed  | unless both name an account or a Region, and those differ  |
 */
function fits(stack: AssemblyStack, deployed: AppEnvironment, sameName: readonly AssemblyStack[]): boolean {
  const isExact = ({ accountId, region }: AppEnvironment): boolean =>
    accountId === deployed.accountId && region === deployed.region;
  if (sameName.some(isExact)) return isExact(stack);

  const differ = (one?: string, other?: string): boolean => one !== undefined && other !== undefined && one !== other;
  return !differ(stack.accountId, deployed.accountId) && !differ(stack.region, deployed.region);
}

/**
 * Versions before 0.9.0 saved only where a stack was deployed, which `--region`, `--account` or an emulator may have
 * decided. Of several stacks with one name, they deployed the first, unless they were given the folder of a stage.
 */
function inferEnvironment(saved: StackState, sameName: readonly AssemblyStack[]): AppEnvironment | undefined {
  const { accountId, appAccountId = accountId, region } = saved;
  return sameName.find((stack) => stack.accountId === appAccountId && stack.region === region) ?? sameName[0];
}

/** The format of the CDK's manifest. */
function formatEnvironment({ accountId = 'unknown-account', region = 'unknown-region' }: AppEnvironment): string {
  return `aws://${accountId}/${region}`;
}
