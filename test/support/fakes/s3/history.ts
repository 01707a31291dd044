/** The versions and delete markers that a test sets up one by one. Each has its own owner, unlike those of `bucket`. */
import type { ServerResponse } from 'node:http';
import { sendError, sendXml } from './errors';
import type { StoredObject } from './objects';
import { encodeKey } from './versioned-bucket';

export interface StoredVersion {
  readonly key: string;
  readonly id: string;
  /** Undefined for a delete marker. */
  readonly headers?: StoredObject['headers'];
  /** When the retention period of Object Lock ends. */
  readonly lockedUntil?: string;
}

const LOCKED = { status: 403, code: 'AccessDenied', message: 'Access Denied because object protected by object lock.' };

export class History {
  /** In the order of a listing: by key, and the newest first. */
  versions: readonly StoredVersion[] = [];

  constructor(private readonly server: { readonly pageSize: number }) {}

  serves(parameters: URLSearchParams): boolean {
    return this.versions.length > 0 && (parameters.has('versions') || parameters.has('versionId'));
  }

  respond(key: string, parameters: URLSearchParams, response: ServerResponse): void {
    if (parameters.has('versions')) return sendXml(response, this.list(parameters));

    const id = parameters.get('versionId');
    // Unlike in S3, a Delete goes by the ID alone, so that `versions` shows one with the ID of another key.
    const version = this.versions.find((one) => one.id === id);
    const { headers, lockedUntil } = version ?? {};

    if (response.req.method === 'DELETE') {
      if (lockedUntil !== undefined) return sendError(response, LOCKED);
      this.versions = this.versions.filter((one) => one !== version);
      return void response.writeHead(204).end();
    }

    if (version?.key !== key) return sendError(response, { status: 404, code: 'NoSuchVersion' });
    const lock = lockedUntil === undefined ? {} : { 'x-amz-object-lock-retain-until-date': lockedUntil };
    response.writeHead(200, { ...headers, ...lock }).end();
  }

  /** @see https://docs.aws.amazon.com/AmazonS3/latest/API/API_ListObjectVersions.html */
  private list(parameters: URLSearchParams): string {
    const matches = this.versions.filter(({ key }) => key.startsWith(parameters.get('prefix') ?? ''));
    const [keyMarker, idMarker] = [parameters.get('key-marker'), parameters.get('version-id-marker')];
    const start = matches.findIndex(({ key, id }) => key === keyMarker && id === idMarker) + 1;
    const page = matches.slice(start, start + this.server.pageSize);

    const entries = page.map(({ key, id, headers }) => {
      const element = headers === undefined ? 'DeleteMarker' : 'Version';
      return `<${element}><Key>${encodeKey(key)}</Key><VersionId>${id}</VersionId></${element}>`;
    });

    const last = page.at(-1);
    const next =
      last === undefined || last === matches.at(-1)
        ? '<IsTruncated>false</IsTruncated>'
        : `<IsTruncated>true</IsTruncated><NextKeyMarker>${encodeKey(last.key)}</NextKeyMarker>` +
          `<NextVersionIdMarker>${last.id}</NextVersionIdMarker>`;
    return `<ListVersionsResult><EncodingType>url</EncodingType>${next}${entries.join('')}</ListVersionsResult>`;
  }
}
