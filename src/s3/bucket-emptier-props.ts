/** The props of `BucketEmptier`. */
import { CfnCondition, Duration } from 'aws-cdk-lib';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { SharedFunctionProps } from '../provider/shared-functions';

/** Properties for a `BucketEmptier`. */
export interface BucketEmptierProps extends SharedFunctionProps {
  /**
   * The bucket to empty.
   *
   * It must be in the same stack as the emptier and have `removalPolicy: RemovalPolicy.DESTROY`, or be an imported
   * bucket whose name you confirm in `importedBucketName`.
   */
  readonly bucket: s3.IBucket;

  /**
   * The name of an imported bucket, repeated to confirm that you want it emptied. CloudFormation does not delete an
   * imported bucket, and others may be using it.
   *
   * The bucket is emptied only when the emptier's whole stack is deleted, never during an update or a rollback.
   *
   * @default - the bucket must be defined in the same stack
   */
  readonly importedBucketName?: string;

  /**
   * How long emptying the bucket may take: from 1 second to 1 hour.
   *
   * @default Duration.hours(1)
   */
  readonly timeout?: Duration;

  /**
   * A CloudFormation condition. The resource and its permissions exist only if it is true.
   *
   * A bucket that stays in the stack is not emptied when the condition becomes false.
   *
   * Unless the bucket's policy has the same condition, CloudFormation may delete it while the bucket is being emptied.
   * Writes can then resume early, and a new object fails the deletion of the bucket.
   *
   * @default - the resource always exists
   */
  readonly condition?: CfnCondition;
}
