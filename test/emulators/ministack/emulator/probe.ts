/** A custom resource that does not use this package, to show how the emulator itself behaves. */
import { CreateStackCommand, UpdateStackCommand } from '@aws-sdk/client-cloudformation';
import { cloudFormation, settled } from '../support/emulator';

/** The start of the probe's inline JavaScript. It defines `respond`, and responds to a Delete immediately. */
const HEAD = `
const http = require('node:http');
exports.handler = (event, context) => new Promise((resolve) => {
  const respond = (fields) => {
    const { RequestId, StackId, LogicalResourceId } = event;
    const body = JSON.stringify({ Status: 'SUCCESS', PhysicalResourceId: 'probe-1', RequestId, StackId, LogicalResourceId, ...fields });
    http.request(event.ResponseURL, { method: 'PUT', headers: { 'content-length': Buffer.byteLength(body) } }, (response) => {
      response.resume().on('end', resolve);
    }).end(body);
  };
  if (event.RequestType === 'Delete') return respond({ PhysicalResourceId: event.PhysicalResourceId, ...event.ResourceProperties.onDelete });
`;

const ROLE = 'arn:aws:iam::000000000000:role/probe';

export interface Probe {
  /** The JavaScript that runs for a Create or Update. It may call `respond`. */
  readonly work: string;
  readonly properties?: Readonly<Record<string, unknown>>;
  /** The names in `Data` to expose as stack outputs. */
  readonly outputs?: readonly string[];
}

/** Creates a stack with one function and one custom resource, and returns its final status. */
export async function createProbe(stackName: string, probe: Probe): Promise<string> {
  await cloudFormation.send(
    new CreateStackCommand({ StackName: stackName, TemplateBody: JSON.stringify(createTemplate(probe)) }),
  );
  return settled(stackName);
}

/** Updates the stack, and returns its final status. */
export async function updateProbe(stackName: string, probe: Probe): Promise<string> {
  await cloudFormation.send(
    new UpdateStackCommand({ StackName: stackName, TemplateBody: JSON.stringify(createTemplate(probe)) }),
  );
  return settled(stackName);
}

function createTemplate({ work, properties, outputs = [] }: Probe) {
  return {
    Resources: {
      Function: {
        Type: 'AWS::Lambda::Function',
        Properties: {
          Runtime: 'nodejs22.x',
          Handler: 'index.handler',
          Role: ROLE,
          Timeout: 30,
          Code: { ZipFile: `${HEAD}${work}\n});\n` },
        },
      },
      Probe: {
        Type: 'Custom::Probe',
        Properties: { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] }, ServiceTimeout: 1, ...properties },
      },
    },
    Outputs: Object.fromEntries(outputs.map((name) => [name, { Value: { 'Fn::GetAtt': ['Probe', name] } }])),
  };
}
