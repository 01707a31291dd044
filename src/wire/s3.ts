/**
 * Names and values that the constructs in src/s3/ share with their handlers (lambda/s3/object/,
 * lambda/s3/folder/, lambda/s3/emptier/).
 *
 * They are frozen, like those in ../wire.ts, because a rollback runs an older bundle on newer resources. This
 * file imports nothing.
 */

/** The resource types in the template. */
export const BUCKET_OBJECT_TYPE = 'Custom::BucketObject';
export const BUCKET_EMPTIER_TYPE = 'Custom::BucketEmptier';
export const BUCKET_FOLDER_TYPE = 'Custom::BucketFolder';

/** Headers of some files of a folder. */
export interface FileHeaders {
  /** Which files: a pattern such as `*.html` or `assets/**`. */
  readonly files: string;
  readonly contentType?: string;
  readonly cacheControl?: string;
  readonly contentDisposition?: string;
  readonly contentEncoding?: string;
}

/** What the construct of a folder sends to its function. */
export interface FolderProperties {
  readonly bucketName: string;
  /** The bucket's region, if it is not the function's. */
  readonly region?: string;
  /** What all keys begin with: empty, or with a slash at its end. */
  readonly prefix: string;
  /** The archive with the files, as `<bucket>/<key>`. */
  readonly asset: string;
  /** Further archives. If several contain a file, the last one wins. */
  readonly moreAssets?: readonly string[];
  readonly exclude?: readonly string[];
  /** Files that the folder leaves out because a `BucketObject` of the stack writes their keys. */
  readonly objectNames?: readonly string[];
  readonly keepPrevious?: boolean;
  readonly prune?: boolean;
  readonly headers?: readonly FileHeaders[];
  readonly overwrite?: boolean;
  /** The CloudFront distribution that shows the files. */
  readonly distributionId?: string;
  readonly distributionPaths?: readonly string[];
}

/** The properties that the construct of an emptier sends to its function. */
export interface EmptierProperties {
  readonly bucketName: string;
  /** The bucket's region, if it is not the function's. */
  readonly region?: string;
  /** The confirmed name of an imported bucket. */
  readonly importedBucketName?: string;
}

/** Name of a bucket's tag. Its value is the logical id of the emptier that may empty the bucket. */
export const EMPTIER_TAG = 'cdk-custom-resource-kit:emptier';

/** Name of user metadata with the physical id of the resource that wrote the object. */
export const ID_METADATA = 'physical-resource-id';

/**
 * Name of the user metadata that says whose object a new resource has overwritten: its value is a physical
 * id, or `NOBODY`. If the creation is rolled back, the object is given back.
 */
export const FORMER_ID_METADATA = 'former-resource-id';

/**
 * Name of the user metadata with the physical ID of a resource that took the object over without `overwrite`.
 * `ID_METADATA` then still names the former owner.
 */
export const SUCCESSOR_ID_METADATA = 'successor-resource-id';

/** Name of the user metadata that is present if the former owner's version of the object has a backup. */
export const BACKUP_METADATA = 'former-has-backup';

/** Name of the user metadata with the time of a takeover, in milliseconds since 1970. */
export const TAKEN_AT_METADATA = 'taken-over-at';

/** The key of that backup is the object's key with this suffix. */
export const BACKUP_SUFFIX = '.before-takeover';

/** Name of the user metadata with the last revision of a folder that did not contain the file. */
export const ADDED_AFTER_METADATA = 'added-after-revision';

/** Stands for the id where no resource of this package has written an object. */
export const NOBODY = 'nobody';

/**
 * Name of the user metadata that says what an object was written from: a digest of the resource's properties.
 */
export const DIGEST_METADATA = 'properties-digest';

/** Name of the user metadata that tells when the request was sent that wrote an object of a folder. */
export const TURN_METADATA = 'request-turn';

/**
 * Most bytes of content in a request, as JSON. Larger content becomes an asset. An Update holds the old and
 * the new content, and an asynchronous invocation once had at most 256 KB.
 */
export const MAX_INLINE_BYTES = 100 * 1024;
