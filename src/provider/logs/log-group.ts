/** The log group of a function or state machine that this library creates. */
import { Aws, RemovalPolicy, Stack, Token } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import { RegionInfo } from 'aws-cdk-lib/region-info';
import { Construct } from 'constructs';
import { CONFIGURABLE_LOG_GROUP } from '../../private/template-graph';
import { applyBlueprint } from '../function/blueprints';
import type { SharedFunctionOptions } from '../shared-functions';

type LogOptions = Pick<SharedFunctionOptions, 'logKey' | 'logRemovalPolicy' | 'logRetention'>;

const ID = 'LogGroup';

/**
 * Creates a log group.
 *
 * @param logGroupName by default, CloudFormation generates one. With a fixed name, a retained log group would block the
 * next deployment.
 */
export function createLogGroup(scope: Construct, props: LogOptions, logGroupName?: string): logs.LogGroup {
  const { logRetention, logRemovalPolicy, logKey } = props;
  const injected = applyBlueprint<logs.LogGroupProps>(
    logs.LogGroup.PROPERTY_INJECTION_ID,
    { scope, id: ID },
    {
      ...(logGroupName && { logGroupName }),
      ...(logRetention && { retention: logRetention }),
      ...(logRemovalPolicy && { removalPolicy: logRemovalPolicy }),
      ...(logKey && { encryptionKey: logKey }),
    },
  );

  // Reading `kms.Key` loads that module, which most apps do not need.
  const { encryptionKey } = injected;
  if (encryptionKey !== undefined && encryptionKey instanceof kms.Key) allowLogsToUse(encryptionKey, Stack.of(scope));
  else if (logKey !== undefined) allowLogsToUse(logKey, Stack.of(scope));

  const logGroup = new logs.LogGroup(scope, ID, {
    ...injected,
    retention: injected.retention ?? logs.RetentionDays.TWO_WEEKS,
    removalPolicy: injected.removalPolicy ?? RemovalPolicy.DESTROY,
  });
  // `CustomResourceConfig` overwrites both settings, and a shorter retention than the author's would delete logs.
  if ((logRetention ?? logRemovalPolicy) === undefined) logGroup.node.addMetadata(CONFIGURABLE_LOG_GROUP, true);
  return logGroup;
}

/**
 * Allows CloudWatch Logs to use the key for log groups in this account and region.
 *
 * The statement cannot be limited to this log group, because CloudFormation needs the key before it generates the log
 * group's name.
 *
 * @see https://docs.aws.amazon.com/AmazonCloudWatch/latest/logs/encrypt-log-data-kms.html
 */
function allowLogsToUse(key: kms.IKey, { partition, region, account }: Stack): void {
  // The name of this service principal depends on the region and partition.
  const domainSuffix = Token.isUnresolved(region) ? undefined : RegionInfo.get(region).domainSuffix;
  const domain = domainSuffix ?? Aws.URL_SUFFIX;

  key.addToResourcePolicy(
    new iam.PolicyStatement({
      principals: [new iam.ServicePrincipal(`logs.${region}.${domain}`)],
      actions: ['kms:Encrypt*', 'kms:Decrypt*', 'kms:ReEncrypt*', 'kms:GenerateDataKey*', 'kms:Describe*'],
      resources: ['*'],
      conditions: {
        ArnLike: { 'kms:EncryptionContext:aws:logs:arn': `arn:${partition}:logs:${region}:${account}:*` },
      },
    }),
  );
}
