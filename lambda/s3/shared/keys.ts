/**
 * XML cannot represent every character of a key, so listings are requested with URL-encoded keys.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListObjectVersions.html
 */
import type { EncodingType } from '@aws-sdk/client-s3';

/** Add this to the input of every list command. */
export const ENCODED = { EncodingType: 'url' } as const;

/**
 * Decodes a key or marker from a listing. An S3-compatible server may not encode keys, and then omits `EncodingType`.
 */
export function decodeKey(
  list: { readonly EncodingType?: EncodingType },
  encoded: string | undefined,
): string | undefined {
  return list.EncodingType === 'url' ? encoded && decodeURIComponent(encoded.replaceAll('+', ' ')) : encoded;
}

/** Control characters, noncharacters, and white space that an XML parser may drop. */
const CHANGED_BY_XML = /[\p{Cc}\ufffe\uffff]|^\s|\s$/u;

/** Whether a key survives an XML request body unchanged. */
export const isXmlSafe = (key: string): boolean => !CHANGED_BY_XML.test(key);
