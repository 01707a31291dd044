/** Builds the URLs of objects. */
import type { ObjectContext } from '../shared/context';

/** Returns the object's HTTPS URL. It uses the client's own endpoint rules, so it works in every partition. */
export async function objectUrl({ s3, bucket, key }: ObjectContext): Promise<string> {
  const { endpointProvider, endpoint, region, forcePathStyle, useFipsEndpoint, useDualstackEndpoint } = s3.config;
  const custom = await endpoint?.();
  const { url } = endpointProvider({
    Bucket: bucket,
    Region: await region(),
    UseFIPS: await useFipsEndpoint(),
    UseDualStack: await useDualstackEndpoint(),
    ForcePathStyle: forcePathStyle,
    Endpoint:
      custom &&
      `${custom.protocol}//${custom.hostname}${custom.port === undefined ? '' : `:${custom.port}`}${custom.path}`,
  });
  return `${url.href.replace(/\/$/, '')}/${encodeKey(key)}`;
}

/** Encodes a key for a URL. Every character that RFC 3986 reserves is encoded, except the slash. */
export function encodeKey(key: string): string {
  return encodeURIComponent(key)
    .replace(/%2F/g, '/')
    .replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
}
