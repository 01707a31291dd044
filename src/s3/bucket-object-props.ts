import { Duration, RemovalPolicy } from 'aws-cdk-lib';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { ObjectSource } from './object-source';
import { SharedFunctionProps } from '../shared-functions';

/** Properties of a `BucketObject`. */
export interface BucketObjectProps extends SharedFunctionProps {
  /**
   * The bucket for the object: one of the app, or an imported one.
   *
   * Another bucket replaces the object. The old object is deleted after the whole stack is updated. Import a
   * bucket of another region with its region (`Bucket.fromBucketAttributes`). The policy of a bucket in
   * another account has to allow the provider's role.
   */
  readonly bucket: s3.IBucket;

  /**
   * The object's key: 1 to 1,024 bytes of UTF-8. Tokens are allowed.
   *
   * CloudFormation allows 4,096 bytes of attributes and ids. They hold the key twice, once percent-encoded,
   * so that a key of about 750 bytes fails if all of them need encoding.
   *
   * Another key replaces the object. The old object is deleted after the whole stack is updated.
   */
  readonly key: string;

  /** The content of the object. */
  readonly source: ObjectSource;

  /**
   * Media type, such as `text/html; charset=utf-8`.
   *
   * @default - by the extension of the key, else `application/json` for JSON, `text/plain` for text and
   * `application/octet-stream` for assets
   */
  readonly contentType?: string;

  /**
   * How caches may keep the object, such as `max-age=300, must-revalidate`.
   *
   * @default - no such header
   */
  readonly cacheControl?: string;

  /**
   * How browsers present the object, such as `attachment; filename="report.pdf"`.
   *
   * @default - no such header
   */
  readonly contentDisposition?: string;

  /**
   * Encoding of the content, such as `gzip` for an asset that is already compressed. `BucketObject`
   * compresses nothing.
   *
   * @default - no such header
   */
  readonly contentEncoding?: string;

  /**
   * User metadata, by name. A name has letters, digits, `-`, `_` and `.`, and S3 stores it in lower case.
   * Values are printable US-ASCII.
   *
   * Names and values have at most 2,048 bytes, with the two entries of the resource itself
   * (`physical-resource-id` and `properties-digest`).
   *
   * @default - only the entries of the resource itself
   */
  readonly metadata?: { [name: string]: string };

  /**
   * Tags of the object, at most 10. A key has 1 to 128 characters, a value at most 256.
   *
   * @default - no tags
   */
  readonly tags?: { [key: string]: string };

  /**
   * KMS key that encrypts the object.
   *
   * The provider gets the right to use it for this resource. The policy of an imported key has to allow that,
   * too.
   *
   * @default - the bucket's own encryption
   */
  readonly encryptionKey?: kms.IKey;

  /**
   * How S3 stores the object.
   *
   * @default - S3 Standard
   */
  readonly storageClass?: s3.StorageClass;

  /**
   * Whether the resource may overwrite an object that it did not write, when it is created or moved to
   * another key.
   *
   * Without it, the deployment fails in this case, and the other object stays as it is. With it, the object
   * is overwritten. A rollback gives the object back to its former owner, and restores the content if that is
   * a resource of the same stack.
   *
   * You do not need it to take over a file of a `BucketFolder` in the same stack.
   *
   * Updates in place always write, because the key belongs to the resource by then.
   *
   * @default false
   */
  readonly overwrite?: boolean;

  /**
   * Whether to delete all versions that this resource wrote, when the object is deleted from a bucket with
   * versions.
   *
   * Versions that others wrote stay. Without it, the object gets a delete marker and all versions stay, so
   * that the bucket is not empty afterwards.
   *
   * @default false
   */
  readonly deleteVersions?: boolean;

  /**
   * What happens to the object when the resource is removed from the stack or replaced. With `RETAIN`, the
   * object stays. With `RETAIN_ON_UPDATE_OR_DELETE`, it is deleted only to roll back its creation.
   *
   * @default RemovalPolicy.DESTROY
   */
  readonly removalPolicy?: RemovalPolicy;

  /**
   * How long CloudFormation waits for an answer, in whole seconds, from 5 minutes to 1 hour.
   *
   * @default - 1860 seconds
   */
  readonly serviceTimeout?: Duration;
}
