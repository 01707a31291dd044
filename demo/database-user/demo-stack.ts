import * as path from 'node:path';
import { App, Duration } from 'aws-cdk-lib';
import { DatabaseUserStack, type DatabaseUserStackProps } from '../../examples/database-user/stack';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

export const STACK_NAME = 'DatabaseUser';

export interface DemoStackProps extends Pick<DatabaseUserStackProps, 'userName' | 'connections'> {
  /** How the user's sibling resource fails. By default, there is no sibling. */
  readonly sibling?: 'throw' | 'exit' | 'hang' | 'block';
}

/** The example's stack, with an optional sibling that fails after the user is created. */
class DemoStack extends DatabaseUserStack {
  constructor(scope: App, props: DemoStackProps) {
    super(scope, STACK_NAME, {
      ...props,
      databaseHost: 'set-by-the-environment',
      adminSecretName: 'database/admin',
    });
    if (props.sibling === undefined) return;

    const drill = new ResourceProvider(this, 'DrillProvider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, 'drill.handler')),
      timeout: Duration.seconds(4),
    });
    const sibling = new TypedCustomResource(this, 'Sibling', {
      provider: drill,
      resourceType: 'Custom::Drill',
      properties: { mode: props.sibling },
    });
    sibling.node.addDependency(this.user);
  }
}

/** Synthesizes the stack, which bundles the handlers, and returns the folder of the cloud assembly. */
export function synthesize(outdir: string, props: DemoStackProps): string {
  const app = new App({ outdir });
  new DemoStack(app, props);
  return app.synth().directory;
}
