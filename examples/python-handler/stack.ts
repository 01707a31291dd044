import * as path from 'node:path';
import { CfnOutput, Duration, Stack, type StackProps } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import type { Construct } from 'constructs';
import { OutputType, RelayProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

export interface FeatureFlagStackProps extends StackProps {
  /** The URL of the flag service, without a trailing slash. */
  readonly serviceUrl: string;
  /** The name of the flag. Changing it replaces the flag. */
  readonly flagName: string;
  readonly enabled: boolean;
}

/** Declares one feature flag. CloudFormation invokes the Python function directly, without a framework. */
export class FeatureFlagStack extends Stack {
  readonly flag: TypedCustomResource;

  constructor(scope: Construct, id: string, props: FeatureFlagStackProps) {
    super(scope, id, props);

    const provider = new RelayProvider(this, 'Provider', {
      handler: new lambda.Function(this, 'Function', {
        code: lambda.Code.fromAsset(path.join(__dirname, 'handler')),
        handler: 'index.handler',
        runtime: lambda.Runtime.PYTHON_3_13,
        timeout: Duration.seconds(30),
        environment: { FLAG_SERVICE_URL: props.serviceUrl },
      }),
    });
    this.flag = new TypedCustomResource(this, 'Flag', {
      provider,
      resourceType: 'Custom::FeatureFlag',
      properties: { Name: props.flagName, Enabled: props.enabled },
      outputs: { Url: OutputType.STRING },
    });

    new CfnOutput(this, 'Url', { value: this.flag.getAttString('Url') });
  }
}
