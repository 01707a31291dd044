import { CfnOutput, Stack, type StackProps } from 'aws-cdk-lib';
import { HttpApi } from 'aws-cdk-lib/aws-apigatewayv2';
import { UserPool } from 'aws-cdk-lib/aws-cognito';
import { Bucket, type IBucket } from 'aws-cdk-lib/aws-s3';
import type { Construct } from 'constructs';
import { BucketObject, ObjectSource } from 'cdk-custom-resource-kit';

export interface WebsiteConfigStackProps extends StackProps {
  /** The title of the site. */
  readonly title: string;
  /** How long the site waits for the API. */
  readonly timeoutSeconds: number;
  /**
   * The key of the configuration file.
   *
   * @default 'config.json'
   */
  readonly configKey?: string;
  /**
   * The name of an existing bucket for the site.
   *
   * @default - the stack creates a bucket
   */
  readonly siteBucket?: string;
}

/**
 * Writes a static site's configuration next to its pages. The site reads deploy-time values from it at run time, so one
 * build works in every environment.
 */
export class WebsiteConfigStack extends Stack {
  readonly config: BucketObject;

  constructor(scope: Construct, id: string, props: WebsiteConfigStackProps) {
    super(scope, id, props);
    const site = this.getOrCreateBucket(props);
    const api = new HttpApi(this, 'Api');
    const users = new UserPool(this, 'Users');
    const client = users.addClient('Site');

    this.config = new BucketObject(this, 'Config', {
      bucket: site,
      key: props.configKey ?? 'config.json',
      source: ObjectSource.json({
        title: props.title,
        region: this.region,
        api: { url: api.apiEndpoint, timeoutSeconds: props.timeoutSeconds },
        auth: { userPoolId: users.userPoolId, clientId: client.userPoolClientId },
      }),
      cacheControl: 'no-cache', // Browsers see a new deployment immediately.
    });

    new CfnOutput(this, 'ConfigUrl', { value: this.config.objectUrl });
  }

  private getOrCreateBucket({ siteBucket }: WebsiteConfigStackProps): IBucket {
    return siteBucket === undefined
      ? new Bucket(this, 'Site', { enforceSSL: true })
      : Bucket.fromBucketName(this, 'Site', siteBucket);
  }
}
