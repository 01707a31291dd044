import { mkdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { App, CfnResource, DefaultStackSynthesizer } from 'aws-cdk-lib';
import { WebsiteStack } from '../../examples/website/stack';
import type { FakeS3 } from '../../test/support/fakes/s3';
import { uploadZippedAssets } from '../../test/support/fakes/zip';

export const STACK_NAME = 'Website';
export const BUCKET = 'website';

/** The logical ID of the resource that the demo can fail. */
export const SIBLING = 'Sibling';

/** The bucket that `cdk deploy` would upload assets to. */
const ASSETS = 'assets';

export interface DemoStackProps {
  /** The version that the pages show. It is also part of their script's name. */
  readonly version: string;
  /** Adds a resource that fails after the pages are written. */
  readonly sibling?: 'fails';
}

/** Synthesizes the stack, uploads its assets as `cdk deploy` would, and returns the folder of the cloud assembly. */
export function synthesize(s3: FakeS3, outdir: string, { version, sibling }: DemoStackProps): string {
  const folder = `${outdir}-site`;
  mkdirSync(folder);
  writeFileSync(
    path.join(folder, 'index.html'),
    `<!doctype html><title>${version}</title><script src="greeting-${version}.js"></script>`,
  );
  writeFileSync(path.join(folder, `greeting-${version}.js`), `document.write('${version}');`);
  writeFileSync(path.join(folder, 'style.css'), 'body { color: navy }');

  const app = new App({ outdir });
  const synthesizer = new DefaultStackSynthesizer({ fileAssetsBucketName: ASSETS });
  const stack = new WebsiteStack(app, STACK_NAME, { folder, siteBucket: BUCKET, synthesizer });
  if (sibling !== undefined) {
    new CfnResource(stack, SIBLING, { type: 'AWS::SNS::Topic' }).node.addDependency(stack.pages);
  }
  const { directory } = app.synth();
  uploadZippedAssets(s3, path.join(directory, `${STACK_NAME}.assets.json`), ASSETS);
  return directory;
}
