import * as path from 'node:path';
import { ArnFormat, Stack, type StackProps } from 'aws-cdk-lib';
import { PolicyStatement } from 'aws-cdk-lib/aws-iam';
import type { Construct } from 'constructs';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

export interface RetentionStackProps extends StackProps {
  /** The name of an existing log group. If it changes, the old group gets its earlier retention back. */
  readonly logGroupName: string;
  /** How long the group keeps its events. CloudWatch Logs accepts only certain values, such as 7, 30, 90 and 365. */
  readonly days: number;
}

/** Sets the retention of a log group that the stack does not own, for as long as the stack exists. */
export class RetentionStack extends Stack {
  constructor(scope: Construct, id: string, props: RetentionStackProps) {
    super(scope, id, props);

    const provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromPython(path.join(__dirname, 'handler', 'index.py')),
    });
    const arn = this.formatArn({
      service: 'logs',
      resource: 'log-group',
      resourceName: props.logGroupName,
      arnFormat: ArnFormat.COLON_RESOURCE_NAME,
    });
    const grant = (actions: string[], resources: string[]) =>
      provider.grantPrincipal.addToPrincipalPolicy(new PolicyStatement({ actions, resources }));
    grant(['logs:DescribeLogGroups'], ['*']); // This action cannot be limited to one group.
    // The actions for tags take the ARN without `:*`, and the others with it.
    grant(['logs:ListTagsForResource', 'logs:TagResource', 'logs:UntagResource'], [arn]);
    grant(['logs:PutRetentionPolicy', 'logs:DeleteRetentionPolicy'], [`${arn}:*`]);

    new TypedCustomResource(this, 'Retention', {
      provider,
      resourceType: 'Custom::RestoredRetention',
      properties: { log_group_name: props.logGroupName, days: props.days },
      namedBy: ['log_group_name'], // The guard does not read a Python handler's `replace_on`.
      overwrite: true, // The retention is a setting, and a Delete restores its earlier value.
    });
  }
}
