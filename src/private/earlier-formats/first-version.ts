/** Preserves the templates of stacks that were first deployed with version 6b3743b of this library. */
import { IConstruct } from 'constructs';
import { BUCKET_OBJECT_TYPE } from '../../wire/s3';
import { misuse } from '../checks';

/** The CDK context key. It can be set in `cdk.json` or on any construct. */
const CONTEXT_KEY = 'cdk-custom-resource-kit:firstDeployedWith';

/**
 * Whether the stack keeps the template of that version, because it was first deployed with it.
 *
 * If so, each provider's role and asynchronous settings keep the logical IDs that the CDK derives from their paths. A
 * function can have only one set of asynchronous settings. Under a second logical ID, CloudFormation would either
 * reject them or delete them along with the old ones.
 */
export function keepsTemplateOfFirstVersion(scope: IConstruct): boolean {
  const version: unknown = scope.node.tryGetContext(CONTEXT_KEY);
  if (version === undefined || version === '6b3743b') return version !== undefined;
  throw misuse(
    scope,
    `The context value ${CONTEXT_KEY} must be "6b3743b", but it is ${JSON.stringify(version)}. Omit it for ` +
      'stacks that were first deployed with a later version.',
  );
}

/**
 * Whether the template must contain only the author's properties, without `PropertyTypes` and `OutputNames`.
 *
 * That version had neither. Adding them would send an Update to every resource. If the first deployment after the
 * upgrade then failed, the old code would have to undo that Update, and would replace the live thing.
 */
export function hasAuthorsPropertiesOnly(
  resourceScope: IConstruct,
  { resourceType, properties = {} }: Resource,
): boolean {
  // That version encoded JSON with tokens differently, so an Update is unavoidable. Without `PropertyTypes`, numbers
  // would become strings.
  if (resourceType === BUCKET_OBJECT_TYPE && 'json' in properties) return false;
  return keepsTemplateOfFirstVersion(resourceScope);
}

interface Resource {
  readonly resourceType: string;
  readonly properties?: Readonly<Record<string, unknown>>;
}
