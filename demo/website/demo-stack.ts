import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { App, CfnResource, DefaultStackSynthesizer } from 'aws-cdk-lib';
import { WebsiteStack } from '../../examples/website/stack';
import type { TinyS3 } from '../../test/fakes/tiny-s3';
import { zipped } from '../../test/fakes/zip';

export const STACK_NAME = 'Website';
export const BUCKET = 'website';

/** Logical id of what can be made to fail. */
export const SIBLING = 'Sibling';

/** Where `cdk deploy` would upload assets. */
const ASSETS = 'assets';

export interface DemoStackProps {
  /** What the pages say. Their script has another name for each. */
  readonly version: string;
  /** Whether something else in the stack fails after the pages were written. */
  readonly sibling?: 'fails';
}

/**
 * `cdk synth`, and the part of `cdk deploy` that uploads assets; returns the folder of the cloud assembly.
 */
export function synthesize(s3: TinyS3, outdir: string, { version, sibling }: DemoStackProps): string {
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
  for (const { source, destinations } of Object.values<AssetFile>(
    JSON.parse(readFileSync(path.join(directory, `${STACK_NAME}.assets.json`), 'utf8')).files,
  )) {
    if (source.packaging !== 'zip') continue;
    const bytes = zipped(path.join(directory, source.path));
    for (const { objectKey } of Object.values(destinations)) {
      s3.objects.set(`${ASSETS}/${objectKey}`, { text: '', bytes, headers: {} });
    }
  }
  return directory;
}

interface AssetFile {
  readonly source: { readonly path: string; readonly packaging: string };
  readonly destinations: Readonly<Record<string, { readonly objectKey: string }>>;
}
