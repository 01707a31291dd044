/** A table and a parameter, which an emulator creates. */
import { App, CfnOutput, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { AttributeType, Table } from 'aws-cdk-lib/aws-dynamodb';
import { StringParameter } from 'aws-cdk-lib/aws-ssm';

export function synth(outdir: string, colour: string): string {
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Released');

  const { tableName } = new Table(stack, 'Orders', {
    tableName: 'released-orders',
    partitionKey: { name: 'id', type: AttributeType.STRING },
    removalPolicy: RemovalPolicy.DESTROY,
  });
  new StringParameter(stack, 'Colour', { parameterName: 'released-colour', stringValue: colour });
  new CfnOutput(stack, 'TableName', { value: tableName });

  return app.synth().directory;
}
