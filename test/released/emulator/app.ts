/** The apps whose resources an emulator creates. */
import { App, CfnOutput, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { AttributeType, Table } from 'aws-cdk-lib/aws-dynamodb';
import { StringParameter } from 'aws-cdk-lib/aws-ssm';

function addTable(scope: Stack, id: string, tableName: string): Table {
  const partitionKey = { name: 'id', type: AttributeType.STRING };
  return new Table(scope, id, { tableName, partitionKey, removalPolicy: RemovalPolicy.DESTROY });
}

/** A table and a parameter. */
export function synth(outdir: string, colour: string): string {
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Released');

  const { tableName } = addTable(stack, 'Orders', 'released-orders');
  new StringParameter(stack, 'Colour', { parameterName: 'released-colour', stringValue: colour });
  new CfnOutput(stack, 'TableName', { value: tableName });

  return app.synth().directory;
}

export const TAKEN_OVER = ['released-invoices', 'released-payments'] as const;

/**
 * Two tables, of which one is in a nested stack.
 *
 * @param fails adds a last table, whose name is taken
 */
export function synthTakeovers(outdir: string, fails = false): string {
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Takeovers');
  const nested = new NestedStack(stack, 'Data');

  const invoices = addTable(stack, 'Invoices', TAKEN_OVER[0]);
  addTable(nested, 'Payments', TAKEN_OVER[1]);
  if (fails) addTable(stack, 'Fails', TAKEN_OVER[0]).node.addDependency(invoices, nested);

  return app.synth().directory;
}
