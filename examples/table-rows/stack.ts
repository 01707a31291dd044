import * as path from 'node:path';
import { CfnOutput, Stack, type StackProps } from 'aws-cdk-lib';
import { AttributeType, TableV2 } from 'aws-cdk-lib/aws-dynamodb';
import type { Construct } from 'constructs';
import { tableRow } from './contract';
import { ProviderHandler, ResourceProvider } from 'cdk-custom-resource-kit';
import { defineConstruct } from 'cdk-custom-resource-kit/typed';

/** A row in a table. It takes `tableName`, `id` and `values`. */
export class TableRow extends defineConstruct(tableRow) {}

/** The limits and features of a subscription plan. */
export interface Plan {
  readonly projects: number;
  readonly support: boolean;
}

export interface PlansStackProps extends StackProps {
  /** The plans, by name. */
  readonly plans: Readonly<Record<string, Plan>>;
}

/** A table of plans, together with its rows. The rows are deployed and rolled back with the code that reads them. */
export class PlansStack extends Stack {
  constructor(scope: Construct, id: string, props: PlansStackProps) {
    super(scope, id, props);

    const table = new TableV2(this, 'Plans', { partitionKey: { name: 'id', type: AttributeType.STRING } });
    const provider = new ResourceProvider(this, 'Provider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'handler')),
    });
    table.grant(provider, 'dynamodb:GetItem', 'dynamodb:PutItem', 'dynamodb:DeleteItem');

    for (const [name, plan] of Object.entries(props.plans)) {
      new TableRow(this, `Plan-${name}`, {
        provider,
        tableName: table.tableName,
        id: name,
        values: { ...plan },
      });
    }

    new CfnOutput(this, 'TableName', { value: table.tableName });
  }
}
