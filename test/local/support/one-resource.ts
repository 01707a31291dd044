/** A stack with one custom resource, whose provider has inline code. */
import { writeAssembly } from './mini-assembly';

/** Without a response, the resource fails after this many seconds. */
const SERVICE_TIMEOUT_SECONDS = 20;

/**
 * @param properties additional properties of the function
 * @returns the assembly's folder. The stack's output `Sent` is the resource's attribute of that name.
 */
export function oneResource(code: string, properties: Readonly<Record<string, unknown>> = {}): string {
  const handler = {
    Type: 'AWS::Lambda::Function',
    Properties: {
      Code: { ZipFile: code },
      Handler: 'index.handler',
      Runtime: 'nodejs22.x',
      Timeout: SERVICE_TIMEOUT_SECONDS,
      ...properties,
    },
  };
  const thing = {
    Type: 'Custom::Thing',
    Properties: { ServiceToken: { 'Fn::GetAtt': ['Handler', 'Arn'] }, ServiceTimeout: SERVICE_TIMEOUT_SECONDS },
  };
  const template = {
    Resources: { Handler: handler, Thing: thing },
    Outputs: { Sent: { Value: { 'Fn::GetAtt': ['Thing', 'Sent'] } } },
  };
  return writeAssembly({ stacks: { Demo: { template } } });
}
