/** Keeps stacks as they are that version 6b3743b of this package deployed first. */
import { IConstruct } from 'constructs';
import { BUCKET_OBJECT_TYPE } from '../../wire/s3';
import { misuse } from '../checks';

/** Key of the CDK's context, in `cdk.json` or set at any construct. */
const CONTEXT_KEY = 'cdk-custom-resource-kit:firstDeployedWith';

/**
 * Whether that version deployed the stack first.
 *
 * Then the role and the asynchronous settings of each provider keep the logical ids that the CDK makes of
 * their paths. A function has such settings only once. Under a second logical id, CloudFormation would refuse
 * them, or delete them together with the old ones.
 */
export function isFirstDeployedWith6b3743b(scope: IConstruct): boolean {
  const version: unknown = scope.node.tryGetContext(CONTEXT_KEY);
  if (version === undefined || version === '6b3743b') return version !== undefined;
  const fix = 'leave it out for stacks that a later version has deployed first';
  throw misuse(scope, `context ${CONTEXT_KEY} must be "6b3743b", got ${JSON.stringify(version)}; ${fix}`);
}

/**
 * Whether the template holds the author's properties only, without `PropertyTypes` and `OutputNames`.
 *
 * That version did not have these two. With them, CloudFormation would send an Update to each resource. If
 * the first deployment after the upgrade then fails, the old code has to undo that Update, and replaces the
 * live thing.
 */
export function hasAuthorsPropertiesOnly(
  resourceScope: IConstruct,
  { resourceType, properties = {} }: Resource,
): boolean {
  // That version sent JSON with tokens in another form, so an Update comes in any case. Without types, its
  // numbers would become text.
  if (resourceType === BUCKET_OBJECT_TYPE && 'json' in properties) return false;
  return isFirstDeployedWith6b3743b(resourceScope);
}

interface Resource {
  readonly resourceType: string;
  readonly properties?: Readonly<Record<string, unknown>>;
}
