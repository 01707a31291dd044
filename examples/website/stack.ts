import * as path from 'node:path';
import { CfnOutput, Stack, type StackProps } from 'aws-cdk-lib';
import { Distribution } from 'aws-cdk-lib/aws-cloudfront';
import { S3BucketOrigin } from 'aws-cdk-lib/aws-cloudfront-origins';
import { Bucket, type IBucket } from 'aws-cdk-lib/aws-s3';
import type { Construct } from 'constructs';
import { BucketFolder } from 'cdk-custom-resource-kit';

export interface WebsiteStackProps extends StackProps {
  /**
   * The folder with the pages.
   *
   * @default - `site`, next to this file
   */
  readonly folder?: string;
  /**
   * The name of an existing bucket for the site.
   *
   * @default - the stack creates a bucket
   */
  readonly siteBucket?: string;
}

/**
 * A static site behind CloudFront. Browsers revalidate pages on every request. They cache assets for a year, because an
 * asset's name changes with its content.
 */
export class WebsiteStack extends Stack {
  readonly pages: BucketFolder;

  constructor(scope: Construct, id: string, props: WebsiteStackProps = {}) {
    super(scope, id, props);
    const bucket = this.getOrCreateBucket(props);
    const distribution = new Distribution(this, 'Cdn', {
      defaultBehavior: { origin: S3BucketOrigin.withOriginAccessControl(bucket) },
      defaultRootObject: 'index.html',
    });
    this.pages = new BucketFolder(this, 'Pages', {
      bucket,
      path: props.folder ?? path.join(__dirname, 'site'),
      distribution,
      headers: [
        { files: '**', cacheControl: 'no-cache' },
        { files: 'assets/**', cacheControl: 'max-age=31536000, immutable' },
      ],
    });
    new CfnOutput(this, 'Url', { value: `https://${distribution.domainName}` });
  }

  private getOrCreateBucket({ siteBucket }: WebsiteStackProps): IBucket {
    return siteBucket === undefined
      ? new Bucket(this, 'Site', { enforceSSL: true })
      : Bucket.fromBucketName(this, 'Site', siteBucket);
  }
}
