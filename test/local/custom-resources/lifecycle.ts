import { Stack } from 'aws-cdk-lib';
import { Case } from './cases';
import { LocalCloudFormation, LocalCloudFormationOptions } from '../../../local';
import { anApp } from '../../src/support';

/**
 * Creates, updates and destroys a stack.
 *
 * @returns the final status of each operation up to the first failure, and the reason for that failure
 */
export async function runLifecycle(
  add: Case['add'],
  options: LocalCloudFormationOptions = {},
): Promise<{ readonly statuses: readonly string[]; readonly reason?: string }> {
  const statuses: string[] = [];
  const cloudFormation = new LocalCloudFormation(assembly(add, 1), options);
  try {
    for (const operation of [
      async () => cloudFormation.deploy(),
      async () => cloudFormation.deploy(undefined, { assembly: assembly(add, 2) }),
      async () => cloudFormation.destroy(),
    ]) {
      const { status, failed, reason } = await operation();
      statuses.push(status);
      if (failed) return { statuses, reason };
    }
    return { statuses, reason: undefined };
  } finally {
    await cloudFormation.close();
  }
}

function assembly(add: Case['add'], version: number): { readonly directory: string } {
  const app = anApp();
  add(new Stack(app, 'Demo'), version);
  return app.synth();
}
