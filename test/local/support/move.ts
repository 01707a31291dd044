/**
 * Plays a move of custom resources to another provider: before, a deployment that fails when all have been
 * moved, the same once more, and the end.
 */
import { CfnResource, CustomResource, Stack } from 'aws-cdk-lib';
import { LocalCloudFormation, LocalCloudFormationOptions } from '../../../local';
import { anApp } from '../../src/support';

type Add = (stack: Stack) => void;

/**
 * A synthesized stack `Demo`, whose last resource is changed after all custom resources: where it fails, they
 * go back.
 */
export function synthesized(add: Add, version: string) {
  const app = anApp();
  const stack = new Stack(app, 'Demo', { env: { region: 'eu-west-1', account: '111122223333' } });
  add(stack);
  const last = new CfnResource(stack, 'Last', {
    type: 'AWS::SSM::Parameter',
    properties: { Type: 'String', Value: version },
  });
  last.node.addDependency(...stack.node.findAll().filter((child) => child instanceof CustomResource));
  return app.synth();
}

type Assembly = ReturnType<typeof synthesized>;

/** The logical ids that the `ServiceToken`s name, by the resources' own, as one reads them in a template. */
export function functionsBehind(assembly: Assembly): Record<string, string> {
  const resources: Record<string, any> = assembly.getStackByName('Demo').template.Resources;
  const tokens = Object.entries(resources).map(([id, { Properties }]) => [
    id,
    Properties?.ServiceToken?.['Fn::GetAtt']?.[0],
  ]);
  return Object.fromEntries(tokens.filter(([, logicalId]) => logicalId !== undefined));
}

/** @returns how each operation ended */
export async function move(
  before: Assembly,
  [after, ...later]: readonly Assembly[],
  options: LocalCloudFormationOptions = {},
): Promise<string[]> {
  let isRefused = true;
  const cloudFormation = new LocalCloudFormation(before, {
    ...options,
    longestWaitSeconds: 30,
    failures: ({ logicalId, operation, phase }) =>
      isRefused && `${phase} ${operation} ${logicalId}` === 'forward Update Last' ? 'refused' : undefined,
  });
  try {
    const results = [await cloudFormation.deploy(), await cloudFormation.deploy(undefined, { assembly: after })];
    isRefused = false;
    for (const assembly of [after, ...later]) {
      results.push(await cloudFormation.deploy(undefined, { assembly }));
    }
    results.push(await cloudFormation.destroy());
    return results.map(({ status }) => status);
  } finally {
    await cloudFormation.close();
  }
}
