/**
 * Keys in lists: XML cannot hold every character of a key, so S3 is asked to encode them.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListObjectVersions.html
 */
import type { EncodingType } from '@aws-sdk/client-s3';

/** For every command that lists. */
export const ENCODED = { EncodingType: 'url' } as const;

/**
 * A key or marker of a list, as it is. What plays S3 may not encode, and says so by leaving out
 * `EncodingType`.
 */
export function keyIn(list: { readonly EncodingType?: EncodingType }, encoded: string | undefined): string | undefined {
  return list.EncodingType === 'url' ? encoded && decodeURIComponent(encoded.replaceAll('+', ' ')) : encoded;
}

/** Control characters, what is no character, and white space that a reader of XML may drop. */
const CHANGED_BY_XML = /[\p{Cc}\ufffe\uffff]|^\s|\s$/u;

/** Whether a key comes through a request in XML unchanged. */
export const isForXml = (key: string): boolean => !CHANGED_BY_XML.test(key);
