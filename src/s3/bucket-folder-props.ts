import { CfnCondition, Duration, RemovalPolicy } from 'aws-cdk-lib';
import * as cloudfront from 'aws-cdk-lib/aws-cloudfront';
import * as s3 from 'aws-cdk-lib/aws-s3';
import * as s3Assets from 'aws-cdk-lib/aws-s3-assets';
import { SharedFunctionProps } from '../provider/shared-functions';

/** The headers for some files of a `BucketFolder`. */
export interface FolderHeaders {
  /**
   * A pattern that selects the files. `*` matches anything except a slash, and `**` also matches slashes.
   *
   * A pattern without a slash matches names in every folder, such as `*.html`. A pattern with a slash matches
   * whole paths, such as `assets/**`.
   */
  readonly files: string;

  /**
   * The `Content-Type` header, such as `text/html; charset=utf-8`.
   *
   * @default - derived from the file's extension
   */
  readonly contentType?: string;

  /**
   * The `Cache-Control` header, such as `max-age=31536000, immutable`.
   *
   * @default - the header is not set
   */
  readonly cacheControl?: string;

  /**
   * The `Content-Disposition` header, such as `attachment`.
   *
   * @default - the header is not set
   */
  readonly contentDisposition?: string;

  /**
   * The `Content-Encoding` header of files that are already compressed, such as `gzip`. An empty string removes the
   * header, whatever the file's extension.
   *
   * @default - derived from the extensions `.br`, `.gz` and `.zst` of web assets, such as `app.js.br`
   */
  readonly contentEncoding?: string;
}

/** Properties for a `BucketFolder`. */
export interface BucketFolderProps extends SharedFunctionProps {
  /**
   * The bucket to write the files to. It can be defined in the app or imported.
   *
   * Changing the bucket replaces the folder. The old files are deleted after the whole stack has updated.
   *
   * Import a bucket in another Region with `Bucket.fromBucketAttributes`, and set its `region`.
   */
  readonly bucket: s3.IBucket;

  /**
   * The path of a local folder or zip archive.
   *
   * Symbolic links in a folder are followed. A broken link, or one into an excluded folder, is not published.
   *
   * An archive from Windows or macOS works as it is. It cannot contain symbolic links, encrypted files or names that
   * are not UTF-8.
   *
   * @default - only the files of `assets`
   */
  readonly path?: string;

  /**
   * Folders or zip archives as CDK assets, for bundling or to merge several sources.
   *
   * If several sources contain a file, the last one wins. `path` counts as the first.
   *
   * @default - only the files of `path`
   */
  readonly assets?: s3Assets.Asset[];

  /**
   * Files to leave out of all sources, as the globs of a CDK asset, such as `*.map`.
   *
   * `config.json` matches at any depth, and `/config.json` only at the root. Files that are already deployed
   * are deleted at once. `.DS_Store`, `._*`, `Thumbs.db` and `desktop.ini` are always left out.
   *
   * Wildcards skip hidden names, so `private/**` misses `private/.key`. Synthesis rejects such a file, and one that
   * often holds secrets, such as `.env` or `.git`. Exclude it by name, or publish it with `!`, as in `!/.env`.
   *
   * A file that you exclude from an archive, or with a leading slash, is still uploaded to the private asset bucket.
   *
   * @default - all other files are deployed
   */
  readonly exclude?: string[];

  /**
   * The key prefix, with a trailing slash, such as `docs/`.
   *
   * A prefix with a token is checked at deployment. Without the slash, a new folder fails, and an update logs a warning.
   *
   * Changing the prefix replaces the folder. The old files are deleted after the whole stack has updated. If it changes
   * through a token, such as a stack parameter, the function loses access to them first, and they are orphaned.
   *
   * @default - the files are at the root of the bucket
   */
  readonly prefix?: string;

  /**
   * Headers for some of the files. If several patterns set the same header of a file, the last one wins.
   *
   * @default - content types and encodings are derived from the file names
   */
  readonly headers?: FolderHeaders[];

  /**
   * The CloudFront distribution that serves the files.
   *
   * If a file, a header, this prop or `distributionPaths` has changed, the deployment invalidates the folder, and
   * waits until that is done. By default, that takes one wildcard path.
   *
   * @default - nothing is invalidated, so cached files stay until they expire
   */
  readonly distribution?: cloudfront.IDistribution;

  /**
   * The paths to invalidate in `distribution`, such as `/index.html` or `/docs/*`.
   *
   * CloudFront takes only a final `*` as a wildcard. So a path is cut after its first `*`, and duplicates are dropped:
   * `/*.html` invalidates `/*`.
   *
   * @default - `/PREFIX*`, without the origin's path. `/*` if an edge function may rewrite requests
   */
  readonly distributionPaths?: string[];

  /**
   * Whether files that you have removed from the app stay until the next deployment that changes files.
   *
   * Pages that are open while you deploy can still load them.
   *
   * @default true
   */
  readonly keepPrevious?: boolean;

  /**
   * Whether deployments delete files that you have removed from the app.
   *
   * With `false`, they stay for as long as the folder does. Objects from other writers are never pruned.
   *
   * @default true
   */
  readonly prune?: boolean;

  /**
   * Whether new files can overwrite objects that no resource of this stack wrote.
   *
   * By default, the deployment fails and leaves the object intact. If you allow overwriting, the object's content is
   * lost: after a rollback, the key still has the new content, and the other new files stay, too.
   *
   * @default false
   */
  readonly overwrite?: boolean;

  /**
   * What happens to the files when the folder is removed from the stack or replaced. With `RETAIN`, they
   * stay. With `RETAIN_ON_UPDATE_OR_DELETE`, they are deleted only to roll back the creation of the folder.
   *
   * @default - RemovalPolicy.DESTROY, unless a blueprint (property injector) for `CustomResource` sets another
   */
  readonly removalPolicy?: RemovalPolicy;

  /**
   * How long a Create, Update or Delete may take: from 1 second to 1 hour.
   *
   * @default Duration.hours(1)
   */
  readonly timeout?: Duration;

  /**
   * A CloudFormation condition. The resource and its permissions exist only if it is true.
   *
   * @default - the resource always exists
   */
  readonly condition?: CfnCondition;
}
