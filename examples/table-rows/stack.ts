import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { CfnOutput, Stack, type StackProps } from 'aws-cdk-lib';
import { AttributeType, TableV2 } from 'aws-cdk-lib/aws-dynamodb';
import { PolicyStatement } from 'aws-cdk-lib/aws-iam';
import { Asset } from 'aws-cdk-lib/aws-s3-assets';
import type { Construct } from 'constructs';
import { tableRows } from './contract';
import { parseRows } from './rows';
import { ProviderHandler, ResourceProvider } from 'cdk-custom-resource-kit';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

/** The rows of a file, in a table. It takes `tableName`, `bucket` and `key`. */
export class TableRows extends defineConstruct(tableRows) {}

export interface PlansStackProps extends StackProps {
  /** The path of a JSON file with a list of plans, each with an `id`. */
  readonly plansFile: string;
}

/** A table of plans, together with its rows. The rows are deployed and rolled back with the code that reads them. */
export class PlansStack extends Stack {
  constructor(scope: Construct, id: string, props: PlansStackProps) {
    super(scope, id, props);
    parseRows(readFileSync(props.plansFile), props.plansFile); // An invalid file fails synthesis.

    const table = new TableV2(this, 'Plans', { partitionKey: { name: 'id', type: AttributeType.STRING } });
    const provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'handler')),
    });
    table.grant(provider, 'dynamodb:Scan', 'dynamodb:PutItem', 'dynamodb:DeleteItem');

    const file = new Asset(this, 'File', { path: props.plansFile });
    // `file.grantRead` would cover every asset in the bucket.
    provider.grantPrincipal.addToPrincipalPolicy(
      new PolicyStatement({ actions: ['s3:GetObject'], resources: [file.bucket.arnForObjects(file.s3ObjectKey)] }),
    );
    new TableRows(this, 'Rows', {
      provider,
      tableName: table.tableName,
      bucket: file.s3BucketName,
      key: file.s3ObjectKey,
    });

    new CfnOutput(this, 'TableName', { value: table.tableName });
  }
}
