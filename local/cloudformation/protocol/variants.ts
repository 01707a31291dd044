import { SEEN_ON_AWS } from './seen-on-aws';

/**
 * Where AWS documents nothing, and public reports do not settle it: every reading can be chosen, and
 * providers must come through with each.
 */
export interface Variants {
  /**
   * What the rollback sends after an Update responded with another physical ID.
   *
   * `none` = no Update, only a Delete for the new ID; the resource gets back its old ID and attributes. Users
   * report this after a `FAILED` response (https://github.com/aws/aws-cdk/issues/22670 and 30012).
   * `new` and `old` = an Update with the properties swapped, which carries the replacement's ID or the one
   * before. After a `FAILED` response it carries the ID that `failedUpdatePhysicalId` selects.
   *
   * @default 'none'
   */
  readonly rollbackPhysicalId: 'none' | 'old' | 'new';

  /**
   * What becomes of a custom resource's request that is under way when another resource fails.
   *
   * `cancel` = nobody waits for the answer: the resource fails with "Resource creation cancelled", its Delete
   * carries an invented id, and comes while the Create still runs
   * (https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/1730 and 1814). `wait` =
   * the answer is waited for, and counts; then the rollback begins.
   *
   * @default 'cancel'
   */
  readonly requestsInFlight: 'cancel' | 'wait';

  /**
   * The physical id of a resource whose Update was answered `FAILED`: `answered` = the answer's, `request` =
   * the one before.
   *
   * @default 'answered'
   */
  readonly failedUpdatePhysicalId: 'answered' | 'request';

  /**
   * What a deployment without rollback sends after an Update that failed.
   *
   * `reverted` = that resource alone is rolled back at once, with the function's new code. AWS documents this
   * for resources in general:
   * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/stack-failure-options.html.
   * `kept` = nothing. Either way, the retry's `OldResourceProperties` are those of the last success.
   *
   * @default 'reverted'
   */
  readonly failedUpdateWithoutRollback?: 'reverted' | 'kept';

  /**
   * When the retry of a Create that failed without rollback sends the Delete for the failed physical ID.
   *
   * `create-first` = in the cleanup, unless the new Create returns the same ID. An update deletes nothing
   * before its cleanup, according to https://github.com/aws/aws-cdk/blob/main/docs/CLOUDFORMATION.md.
   * `delete-first` = before the new Create.
   *
   * @default 'create-first'
   */
  readonly retriedCreate?: 'create-first' | 'delete-first';
}

export const DEFAULT_VARIANTS: Variants = {
  rollbackPhysicalId: 'none',
  requestsInFlight: 'cancel',
  failedUpdatePhysicalId: 'answered',
  failedUpdateWithoutRollback: 'reverted',
  retriedCreate: 'create-first',
  ...SEEN_ON_AWS,
};

/** The variants that the options name, and the default for the others. */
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
