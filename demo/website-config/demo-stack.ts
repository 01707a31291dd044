import { App, CfnResource } from 'aws-cdk-lib';
import { WebsiteConfigStack, type WebsiteConfigStackProps } from '../../examples/website-config/stack';

export const STACK_NAME = 'WebsiteConfig';
export const BUCKET = 'site';

/** The logical ID of the resource that the demo can fail. */
export const SIBLING = 'Sibling';

export interface DemoStackProps extends WebsiteConfigStackProps {
  /** Adds a resource that fails after the configuration is written. */
  readonly sibling?: 'fails';
}

/** Synthesizes the example's stack with an existing bucket, and returns the folder of the cloud assembly. */
export function synthesize(outdir: string, props: DemoStackProps): string {
  const app = new App({ outdir });
  const stack = new WebsiteConfigStack(app, STACK_NAME, { ...props, siteBucket: BUCKET });
  if (props.sibling !== undefined) {
    new CfnResource(stack, SIBLING, { type: 'AWS::SNS::Topic' }).node.addDependency(stack.config);
  }
  return app.synth().directory;
}
