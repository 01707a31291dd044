import { SEEN_ON_AWS } from './seen-on-aws';

/**
 * CloudFormation behavior that AWS does not document and that public reports do not settle. You can select each
 * possible behavior, and a provider should work with all of them.
 */
export interface Variants {
  /**
   * What the rollback sends after an Update responded with another physical ID.
   *
   * With `none`, it sends no Update, only a Delete for the new ID, and the resource gets back its old ID and
   * attributes. Users report this after a `FAILED` response (https://github.com/aws/aws-cdk/issues/22670 and 30012).
   *
   * With `new` or `old`, it sends an Update with the properties swapped, which carries the replacement's ID or the
   * previous one. After a `FAILED` response, it carries the ID that `failedUpdatePhysicalId` selects.
   *
   * @default 'none'
   */
  readonly rollbackPhysicalId: 'none' | 'old' | 'new';

  /**
   * What happens to a custom resource's request that is in flight when another resource fails.
   *
   * With `cancel`, CloudFormation stops waiting, and the resource fails with "Resource creation cancelled". Its Delete
   * carries a placeholder ID and arrives while the Create is still running
   * (https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/1730 and 1814).
   *
   * With `wait`, CloudFormation waits for the response and accepts it, and then starts the rollback.
   *
   * @default 'cancel'
   */
  readonly requestsInFlight: 'cancel' | 'wait';

  /**
   * The physical ID of a resource after a `FAILED` response to an Update: the ID in the response (`answered`), or the
   * ID in the request (`request`).
   *
   * @default 'answered'
   */
  readonly failedUpdatePhysicalId: 'answered' | 'request';

  /**
   * What a deployment without rollback sends after an Update that failed.
   *
   * With `reverted`, that resource alone is rolled back at once, with the function's new code. AWS documents this for
   * resources in general:
   * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/stack-failure-options.html.
   * With `kept`, nothing is sent. Either way, the retry's `OldResourceProperties` are those of the last success.
   *
   * @default 'reverted'
   */
  readonly failedUpdateWithoutRollback?: 'reverted' | 'kept';

  /**
   * When the retry of a Create that failed without rollback sends the Delete for the failed physical ID.
   *
   * With `create-first`, it is sent in the cleanup, unless the new Create returns the same ID. An update deletes
   * nothing before its cleanup, according to https://github.com/aws/aws-cdk/blob/main/docs/CLOUDFORMATION.md.
   * With `delete-first`, it is sent before the new Create.
   *
   * @default 'create-first'
   */
  readonly retriedCreate?: 'create-first' | 'delete-first';
}

/** The record also has observations of other services. */
const SEEN: Partial<Variants> & Readonly<Record<string, string>> = SEEN_ON_AWS;

export const DEFAULT_VARIANTS: Variants = {
  rollbackPhysicalId: 'none',
  requestsInFlight: 'cancel',
  failedUpdatePhysicalId: 'answered',
  failedUpdateWithoutRollback: 'reverted',
  retriedCreate: 'create-first',
  ...SEEN,
};

/** Returns the variants that the options specify, with defaults for the others. */
export function selectVariants(options: Partial<Variants>): Variants {
  return {
    rollbackPhysicalId: options.rollbackPhysicalId ?? DEFAULT_VARIANTS.rollbackPhysicalId,
    requestsInFlight: options.requestsInFlight ?? DEFAULT_VARIANTS.requestsInFlight,
    failedUpdatePhysicalId: options.failedUpdatePhysicalId ?? DEFAULT_VARIANTS.failedUpdatePhysicalId,
    failedUpdateWithoutRollback: options.failedUpdateWithoutRollback ?? DEFAULT_VARIANTS.failedUpdateWithoutRollback,
    retriedCreate: options.retriedCreate ?? DEFAULT_VARIANTS.retriedCreate,
  };
}

const ROLLBACKS = ['new', 'old', 'none'] as const;

/**
 * Every combination that matters for deployments with rollback, to run a test under each:
 * `test.each(VARIANTS)('…', async (variants) => new LocalCloudFormation(assembly, variants) …)`.
 */
export const VARIANTS: readonly Variants[] = ROLLBACKS.flatMap((rollbackPhysicalId) =>
  (['cancel', 'wait'] as const).flatMap((requestsInFlight) =>
    (['answered', 'request'] as const).map((failedUpdatePhysicalId) => ({
      rollbackPhysicalId,
      requestsInFlight,
      failedUpdatePhysicalId,
    })),
  ),
);
