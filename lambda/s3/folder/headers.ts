/** Derives a file's headers from its name and from the app's rules. */
import type { PutObjectCommandInput } from '@aws-sdk/client-s3';
import mime from 'mime';
import { compilePattern } from '../../../src/s3/file-pattern';
import type { FileHeaders } from '../../../src/wire/s3';

type HeaderName = 'CacheControl' | 'ContentDisposition' | 'ContentEncoding' | 'ContentType';
export type Headers = Pick<PutObjectCommandInput, HeaderName>;

/** Returns the headers of a file, given its name. */
export type HeaderLookup = (name: string) => Headers;

/** @param rules if several set the same header, the last one wins */
export function headersBy(rules: readonly FileHeaders[] = []): HeaderLookup {
  const matchers = rules.map(({ files, ...headers }) => ({ pattern: compilePattern(files), headers }));

  return (name) => {
    const ordered: Omit<FileHeaders, 'files'> = Object.assign(
      {},
      ...matchers.filter(({ pattern }) => pattern.test(name)).map(({ headers }) => headers),
    );
    const guessed = guess(name);

    return {
      ContentType: ordered.contentType ?? guessed.ContentType,
      CacheControl: ordered.cacheControl,
      ContentDisposition: ordered.contentDisposition,
      // With an empty string, the file has no such header.
      ContentEncoding: (ordered.contentEncoding ?? guessed.ContentEncoding) || undefined,
    };
  };
}

/** The extensions of precompressed files, which the browser decompresses. */
const ENCODINGS: Readonly<Record<string, string>> = { br: 'br', gz: 'gzip', zst: 'zstd' };

/**
 * Files that pages load. Other compressed files, such as `backup.tar.gz`, are archives, and stay compressed.
 */
const WEB_ASSET_TYPES = [
  /^text\/(?:html|css|javascript|plain|xml)$/,
  /^application\/(?:javascript|json|manifest\+json|wasm|xml)$/,
  /^image\/svg\+xml$/,
  /^font\//,
];

function guess(name: string): Headers {
  const [, original = '', extension = ''] = /^(.+)\.(br|gz|zst)$/i.exec(name) ?? [];
  const type = mime.getType(original);
  if (type !== null && WEB_ASSET_TYPES.some((pattern) => pattern.test(type))) {
    return { ContentType: type, ContentEncoding: ENCODINGS[extension.toLowerCase()] };
  }
  return { ContentType: mime.getType(name) ?? 'application/octet-stream' };
}
