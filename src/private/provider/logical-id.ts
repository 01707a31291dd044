/**
 * Keeps the logical id of a function or topic, and so its ARN, which resources name as their `ServiceToken`.
 */
import { CfnElement, CfnResource, Stack } from 'aws-cdk-lib';
import { Construct, IConstruct } from 'constructs';
import { misuse } from '../checks';
import { isFirstDeployedWith6b3743b } from '../compat/first-version';
import { MAX_LOGICAL_ID } from '../quotas';

/** Letters and digits. The function's parts have the same logical id and a word more. */
const LOGICAL_ID = new RegExp(`^[A-Za-z0-9]{1,${MAX_LOGICAL_ID - 'Async'.length}}$`);

/**
 * Gives the provider's function or topic the logical id of a deployed one, so that it takes the place of that
 * one.
 *
 * @param named the function or topic of the `ServiceToken`; undefined if the author has made the topic
 */
export function takePlace(provider: Construct, named: IConstruct | undefined, logicalId: string): void {
  if (!LOGICAL_ID.test(logicalId)) {
    throw misuse(
      provider,
      `serviceTokenLogicalId must be letters and digits, got ${JSON.stringify(logicalId)}; ` +
        "copy the logical id that the resources' ServiceToken names in the deployed template",
    );
  }
  const resource = named?.node.defaultChild;
  if (!CfnResource.isCfnResource(resource)) {
    const fix = 'leave it out, and the topic stays the ServiceToken';
    throw misuse(provider, `serviceTokenLogicalId must not come with a topic, which has its own, got both; ${fix}`);
  }
  resource.overrideLogicalId(logicalId);
  provider.node.addValidation({ validate: () => othersAt(logicalId, resource) });
}

function othersAt(logicalId: string, own: CfnResource): string[] {
  const stack = Stack.of(own);
  const fault = 'serviceTokenLogicalId must be that of something the app no longer makes';
  return stack.node
    .findAll()
    .filter((other) => CfnElement.isCfnElement(other) && other !== own && other.stack === stack)
    .filter((other) => CfnElement.isCfnElement(other) && stack.resolve(other.logicalId) === logicalId)
    .map(({ node }) => `${fault}, got ${JSON.stringify(logicalId)}, which is ${node.path}; remove that construct`);
}

/** Parts that must stay the same as long as the function does. */
interface FunctionParts {
  /**
   * The asynchronous settings. A function has them once. With another logical id, CloudFormation would make
   * them, and then delete the old ones, and with these the way to the responder.
   */
  readonly Async: IConstruct;
  /** The function's own role. A new role would have no rights to the things that exist. */
  readonly Role?: IConstruct;
}

/**
 * Makes the logical ids of a function's parts out of the function's own one.
 *
 * So a provider that is renamed and takes its old place keeps them, too.
 */
export function placeParts(handlerFunction: IConstruct, parts: FunctionParts): void {
  if (isFirstDeployedWith6b3743b(handlerFunction)) return;
  const owner = handlerFunction.node.defaultChild;
  for (const [name, part] of Object.entries(parts)) {
    const resource = part?.node.defaultChild;
    if (!CfnResource.isCfnResource(resource) || !CfnResource.isCfnResource(owner)) continue;
    resource.overrideLogicalId(`${owner.stack.resolve(owner.logicalId)}${name}`);
  }
}
