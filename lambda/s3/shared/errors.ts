/** What S3's errors mean, and what to change. */
import { S3ServiceException } from '@aws-sdk/client-s3';
import { nameOf, type Place } from './place';
import { NOBODY } from '../../../src/wire/s3';

/**
 * What the client calls a 403 that is about rights. The answer to a HEAD request has no body that would name
 * the error.
 */
const DENIED = ['AccessDenied', 'Forbidden', '403', 'Unknown', 'UnknownError'];

const LOCKED = /object lock|WORM/i;

export const isMissing = (error: unknown): boolean => statusOf(error) === 404;

export const isDenied = (error: unknown): boolean => statusOf(error) === 403 && DENIED.includes(nameOfError(error));

/** S3 asks to slow down, or could not do it just now: it may the next time. */
export const isBusy = (error: unknown): boolean => statusOf(error) >= 500;

/** Denied by Object Lock: no right changes that. */
export const isLocked = (error: unknown): boolean => isDenied(error) && LOCKED.test(messageOfError(error));

/** Denied, but perhaps not for long: a policy that was attached seconds ago may not be in force yet. */
export const mayBeAllowedLater = (error: unknown): boolean =>
  isDenied(error) && !isLocked(error) && !/explicit deny/i.test(messageOfError(error));

/** The condition of a write was not met, or somebody else was writing. */
export const isConflict = (error: unknown): boolean => [409, 412].includes(statusOf(error));

/** There is no such object: the one to copy, or the one that was to be overwritten. */
export const isNoSuchKey = (error: unknown): boolean => nameOfError(error) === 'NoSuchKey';

/**
 * Why nothing is written where an object of somebody else is.
 *
 * @param owner the resource that wrote the object, if one did
 */
export function takenText(place: Place, owner: string | undefined, fix: string): string {
  const isUnknown = owner === undefined || owner === NOBODY;
  const whose = isUnknown ? 'this resource did not write' : `the resource ${owner} wrote`;
  const all = `${fix} or delete that object; overwrite: true replaces it`;
  return `${nameOf(place)} holds an object that ${whose}: ${all}`;
}

/**
 * The error to report.
 *
 * @param action what was tried, such as `write`
 */
export function explained(error: unknown, action: string, place: Place): Error {
  return new Error(explanation(error, action, place), { cause: error });
}

function explanation(error: unknown, action: string, place: Place): string {
  const { bucket } = place;
  const name = nameOfError(error);
  const message = messageOfError(error);
  if (name === 'NoSuchBucket') {
    return `bucket "${bucket}" does not exist: create it before the object, or correct its name`;
  }
  if (isElsewhere(error)) {
    return (
      `bucket "${bucket}" is in ${regionIn(error) ?? 'another region'}: import it with its region ` +
      '(Bucket.fromBucketAttributes)'
    );
  }
  if (isNoSuchKey(error)) {
    return `the asset for ${nameOf(place)} is not in its bucket: deploy the app again, so that the CDK ` + 'uploads it';
  }
  if (isLocked(error)) {
    return `Object Lock protects ${nameOf(place)}: wait until its retention ends, or remove its legal hold`;
  }
  if (name.startsWith('KMS.')) {
    return `the KMS key for ${nameOf(place)} cannot be used: enable it, or pass another encryptionKey`;
  }
  if (isDenied(error) && message.includes('kms:')) {
    return (
      `the KMS key for ${nameOf(place)} is denied: pass it as encryptionKey, and allow the provider's ` +
      "role kms:GenerateDataKey and kms:Decrypt in the key's policy"
    );
  }
  if (isDenied(error)) {
    return (
      `denied to ${action} ${nameOf(place)}: allow the provider's role in the bucket's policy, and look ` +
      'for denials in the policies of the organization and of endpoints'
    );
  }
  return `could not ${action} ${nameOf(place)}`;
}

/** S3 tells where the bucket is, one way or another. */
function isElsewhere(error: unknown): boolean {
  return (
    statusOf(error) === 301 ||
    ['AuthorizationHeaderMalformed', 'IllegalLocationConstraintException'].includes(nameOfError(error)) ||
    (statusOf(error) === 400 && regionIn(error) !== undefined)
  );
}

function regionIn(error: unknown): string | undefined {
  if (!(error instanceof S3ServiceException)) return undefined;
  const header = error.$response?.headers['x-amz-bucket-region'];
  return header ?? /expecting '([a-z0-9-]+)'/.exec(error.message)?.[1];
}

function statusOf(error: unknown): number {
  return error instanceof S3ServiceException ? (error.$metadata.httpStatusCode ?? 0) : 0;
}

function nameOfError(error: unknown): string {
  return error instanceof S3ServiceException ? error.name : '';
}

function messageOfError(error: unknown): string {
  return error instanceof S3ServiceException ? error.message : '';
}
