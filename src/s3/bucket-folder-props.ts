import { RemovalPolicy } from 'aws-cdk-lib';
import * as cloudfront from 'aws-cdk-lib/aws-cloudfront';
import * as s3 from 'aws-cdk-lib/aws-s3';
import * as s3Assets from 'aws-cdk-lib/aws-s3-assets';
import { SharedFunctionProps } from '../shared-functions';

/** Headers of some files of a `BucketFolder`. */
export interface FolderHeaders {
  /**
   * A pattern for the files. `*` stands for anything except a slash, `**` for anything.
   *
   * A pattern without a slash matches names in every folder, such as `*.html`. A pattern with a slash matches
   * whole paths, such as `assets/**`.
   */
  readonly files: string;

  /**
   * Media type, such as `text/html; charset=utf-8`.
   *
   * @default - by the extension
   */
  readonly contentType?: string;

  /**
   * How caches may keep the files, such as `max-age=31536000, immutable`.
   *
   * @default - no such header
   */
  readonly cacheControl?: string;

  /**
   * How browsers present the files, such as `attachment`.
   *
   * @default - no such header
   */
  readonly contentDisposition?: string;

  /**
   * Encoding of files that are already compressed, such as `gzip`. With an empty text, they have none, even
   * if their names say so.
   *
   * @default - by the extensions `.br`, `.gz` and `.zst` of files that pages load, such as `app.js.br`
   */
  readonly contentEncoding?: string;
}

/** Properties of a `BucketFolder`. */
export interface BucketFolderProps extends SharedFunctionProps {
  /**
   * The bucket for the files: one of the app, or an imported one.
   *
   * Another bucket replaces the folder. The old files are deleted after the whole stack is updated. Import a
   * bucket of another region with its region (`Bucket.fromBucketAttributes`).
   */
  readonly bucket: s3.IBucket;

  /**
   * Path of a local folder or zip archive. Symbolic links in a folder are followed.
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
   * are deleted at once.
   *
   * @default - all files are deployed
   */
  readonly exclude?: string[];

  /**
   * The beginning of the keys, such as `docs/`.
   *
   * Another prefix replaces the folder. The old files are deleted after the whole stack is updated.
   *
   * @default - the files are at the root of the bucket
   */
  readonly prefix?: string;

  /**
   * Headers for some of the files. If several patterns set the same header of a file, the last one counts.
   *
   * @default - content types and encodings by the names of the files
   */
  readonly headers?: FolderHeaders[];

  /**
   * The CloudFront distribution that serves the files.
   *
   * If anything has changed, the deployment invalidates the folder with one wildcard path, and waits until
   * that is done.
   *
   * @default - caches keep files as long as their headers say
   */
  readonly distribution?: cloudfront.IDistribution;

  /**
   * The paths to invalidate in `distribution`, such as `/index.html` or `/docs/*`.
   *
   * @default - `/<prefix>*`, without the origin's path. `/*` if an edge function may rewrite requests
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
   * With `false`, they stay for as long as the folder does. Objects of others are never pruned.
   *
   * @default true
   */
  readonly prune?: boolean;

  /**
   * Whether new files may overwrite objects that no resource of this stack wrote.
   *
   * Without it, the deployment fails in this case, and the object stays as it is. With it, the object's
   * content is lost: after a rollback, the key still has the new content, and the other new files stay, too.
   *
   * @default false
   */
  readonly overwrite?: boolean;

  /**
   * What happens to the files when the folder is removed from the stack or replaced. With `RETAIN`, they
   * stay. With `RETAIN_ON_UPDATE_OR_DELETE`, they are deleted only to roll back the creation of the folder.
   *
   * @default RemovalPolicy.DESTROY
   */
  readonly removalPolicy?: RemovalPolicy;
}
