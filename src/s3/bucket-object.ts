/** An object in a bucket, which a deployment writes. */
import * as path from 'path';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { BucketObjectProps } from './bucket-object-props';
import { OutputType } from '../output-type';
import { ProviderHandler } from '../provider-handler';
import { TypedCustomResource } from '../typed-custom-resource';
import { checkObjectProps } from './private/object-checks';
import { grantAsset, grantObject } from './private/object-rights';
import { hasSpecials } from './private/policy-text';
import { regionOf } from './private/region';
import { registerObject } from './private/shared-keys';
import { ACKNOWLEDGED_RULES } from '../private/permissions/permissions';
import { getSharedProvider } from '../private/provider/shared-provider';
import { BUCKET_OBJECT_TYPE } from '../wire/s3';

/** Name of the provider that all objects of a stack share. */
const PROVIDER_NAME = 'BucketObject';

/** Where `projen bundle` puts the handler's code: next to lib/ (published) and src/ (tests). */
const CODE_FOLDER = path.join(__dirname, '..', '..', 'assets', 's3');

/** The rule of the CDK's own validation that finds variables of `Fn::Sub` in plain text. */
const SUB_IS_REQUIRED = 'CloudFormation-Validate::E1029';

/** The handler's outputs. The URI is not among them, because an answer has at most 4,096 bytes. */
const OUTPUTS = {
  bucketName: OutputType.STRING,
  objectKey: OutputType.STRING,
  eTag: OutputType.STRING,
  versionId: OutputType.STRING,
  checksumSha256: OutputType.STRING,
  size: OutputType.NUMBER,
  objectUrl: OutputType.STRING,
};

/**
 * An object in a bucket: text, JSON or a file. One small function writes all objects of a stack at
 * deployment.
 *
 * A resource that uses one of the attributes waits until the object exists. Content and headers change in
 * place. Another bucket or key replaces the object. The object has the resource's physical id as user
 * metadata (`physical-resource-id`). With the resource, only an object with this id is deleted. An object
 * that somebody else has written there stays (see `overwrite`).
 *
 * Limits: for folders of files, use `BucketFolder`. S3 copies assets of up to 5 GB. No directory buckets. If
 * a token in the bucket's name or in the key gets another value and the template stays the same, the old
 * object stays, too, because the function has lost its rights to it.
 */
export class BucketObject extends Construct {
  /** Name of the bucket that holds the object. */
  public readonly bucketName: string;

  /** The object's key. */
  public readonly objectKey: string;

  /** The object's entity tag, without quotes. It changes with the content, but is not always an MD5 sum. */
  public readonly eTag: string;

  /** The version that was written last. An empty string if the bucket keeps no versions. */
  public readonly versionId: string;

  /** SHA-256 of the content in base64, from S3. */
  public readonly checksumSha256: string;

  /** Size of the content in bytes, as a number token. */
  public readonly size: number;

  /** `s3://<bucket>/<key>`. */
  public readonly s3Uri: string;

  /**
   * The HTTPS URL of the object, in the bucket's region and partition:
   * `https://<bucket>.s3.<region>.<suffix>/<key>`, with the key encoded. If the bucket's name has dots, it is
   * `https://s3.<region>.<suffix>/<bucket>/<key>`, because no certificate covers such a name.
   */
  public readonly objectUrl: string;

  /** The execution role of the function, for bucket, key and trust policies that must name it. */
  public readonly handlerRole: iam.IRole;

  constructor(scope: Construct, id: string, props: BucketObjectProps) {
    super(scope, id);
    checkObjectProps(this, props);
    const content = props.source._bind(this);
    const provider = getSharedProvider(
      this,
      {
        name: PROVIDER_NAME,
        handler: ProviderHandler.fromAsset(CODE_FOLDER, 'index.bucketObject'),
        description: 'Puts objects into buckets (cdk-custom-resource-kit)',
      },
      props,
    );
    this.handlerRole = provider.role;
    const resource = new TypedCustomResource(this, 'Resource', {
      provider,
      resourceType: BUCKET_OBJECT_TYPE,
      properties: { ...objectProperties(this, props), ...content.properties },
      outputs: OUTPUTS,
      removalPolicy: props.removalPolicy,
      serviceTimeout: props.serviceTimeout,
    });
    resource.node.defaultChild?.node.addMetadata(ACKNOWLEDGED_RULES, {
      [SUB_IS_REQUIRED]: 'content is data: "${…}" in it stays as it is',
    });

    grantObject(resource, props);
    registerObject({ construct: this, resource, props });
    if (content.asset !== undefined) grantAsset(resource, content.asset);

    this.bucketName = resource.getAttString('bucketName');
    this.objectKey = resource.getAttString('objectKey');
    this.eTag = resource.getAttString('eTag');
    this.versionId = resource.getAttString('versionId');
    this.checksumSha256 = resource.getAttString('checksumSha256');
    this.size = resource.getAttNumber('size');
    this.objectUrl = resource.getAttString('objectUrl');
    this.s3Uri = `s3://${this.bucketName}/${this.objectKey}`;
  }
}

/**
 * The properties besides the content. Props that are not set are left out, so that a new prop in a later
 * version is no change.
 */
function objectProperties(scope: Construct, props: BucketObjectProps): Record<string, unknown> {
  const { bucket, key } = props;
  return {
    bucketName: bucket.bucketName,
    region: regionOf(scope, bucket),
    key,
    keyIsEscaped: hasSpecials(key) ? true : undefined,
    contentType: props.contentType,
    cacheControl: props.cacheControl,
    contentDisposition: props.contentDisposition,
    contentEncoding: props.contentEncoding,
    metadata: props.metadata,
    tags: props.tags,
    encryptionKeyArn: props.encryptionKey?.keyArn,
    storageClass: props.storageClass?.value,
    overwrite: props.overwrite,
    deleteVersions: props.deleteVersions,
  };
}
