/** Helpers that synthesize an example and deploy it locally. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App } from 'aws-cdk-lib';
import { LocalCloudFormation, type LocalCloudFormationOptions } from 'cdk-custom-resource-kit/local';

const folder = mkdtempSync(join(tmpdir(), 'example-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Synthesizes an app with the constructs that `add` creates, and returns the folder of the cloud assembly. */
export function synthesize(add: (app: App) => void): string {
  const app = new App({ outdir: mkdtempSync(join(folder, 'cdk.out-')) });
  add(app);
  return app.synth().directory;
}

/** Runs a test with a LocalCloudFormation, and closes it afterwards. */
export async function withCloudFormation(
  assembly: string,
  options: LocalCloudFormationOptions,
  test: (cloudFormation: LocalCloudFormation) => Promise<void>,
): Promise<void> {
  const cloudFormation = new LocalCloudFormation(assembly, options);
  try {
    await test(cloudFormation);
  } finally {
    await cloudFormation.close();
  }
}
