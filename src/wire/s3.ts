/**
 * Names and values that the constructs in src/s3/ share with their handlers (lambda/s3/object/,
 * lambda/s3/folder/, lambda/s3/emptier/).
 *
 * They are frozen, like those in index.ts, because a rollback runs an older bundle on newer resources. This
 * file imports nothing.
 */

/** The resource types in the template. */
export const BUCKET_OBJECT_TYPE = 'Custom::BucketObject';
export const BUCKET_EMPTIER_TYPE = 'Custom::BucketEmptier';
export const BUCKET_FOLDER_TYPE = 'Custom::BucketFolder';

/** The headers for some files of a folder. */
export interface FileHeaders {
  /** A pattern that selects the files, such as `*.html` or `assets/**`. */
  readonly files: string;
  readonly contentType?: string;
  readonly cacheControl?: string;
  readonly contentDisposition?: string;
  readonly contentEncoding?: string;
}

/** The properties that `BucketFolder` sends to its function. */
export interface FolderProperties {
  readonly bucketName: string;
  /** The bucket's region, if it is not the function's. */
  readonly region?: string;
  /** The prefix of all keys. It is empty, or ends with a slash. */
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
  /** The CloudFront distribution that serves the files. */
  readonly distributionId?: string;
  readonly distributionPaths?: readonly string[];
}

/**
 * Checks the prefix of a folder. Synthesis does that for a literal, and the function for the value of a token.
 *
 * @returns what is wrong and its fix, or undefined if the prefix is valid
 */
export function findPrefixProblem(prefix: string): string | undefined {
  if (/^$|^[^/].*\/$/s.test(prefix)) return undefined;

  const fixed = prefix.replace(/^\/+|\/+$/g, '');
  const fix = fixed === '' ? 'Omit it.' : `Use ${JSON.stringify(`${fixed}/`)}.`;
  return `prefix must end with a slash and not begin with one, but it is ${JSON.stringify(prefix)}. ${fix}`;
}

/** The properties that `BucketEmptier` sends to its function. */
export interface EmptierProperties {
  readonly bucketName: string;
  /** The bucket's region, if it is not the function's. */
  readonly region?: string;
  /** The confirmed name of an imported bucket. */
  readonly importedBucketName?: string;
}

/** The name of the bucket tag whose value is the logical ID of the emptier that may empty the bucket. */
export const EMPTIER_TAG = 'cdk-custom-resource-kit:emptier';

/** Name of user metadata with the physical ID of the resource that wrote the object. */
export const ID_METADATA = 'physical-resource-id';

/**
 * Name of the user metadata with the former owner of an overwritten object: a physical ID, or `NO_OWNER`. If the
 * creation of the new resource is rolled back, the object returns to that owner.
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

/** Stands in for the physical ID if no resource of this package wrote the object. */
export const NO_OWNER = 'nobody';

/** Name of the user metadata with a digest of the properties that the object was written from. */
export const DIGEST_METADATA = 'properties-digest';

/** Name of the user metadata with the time of the request that wrote a folder's object. */
export const TURN_METADATA = 'request-turn';

/**
 * The maximum size of content in a request, as JSON. Larger content becomes an asset. An Update contains both the old
 * and the new content, and the payload of an asynchronous invocation used to be limited to 256 KB.
 */
export const MAX_INLINE_BYTES = 100 * 1024;
