/** The example's stack, with the test database in its function's environment and an optional sibling that fails. */
import * as path from 'node:path';
import { App, Duration } from 'aws-cdk-lib';
import { DatabaseUserStack } from '../../../../examples/database-user/stack';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';

const FORWARDED_VARIABLES = ['PGHOST', 'PGPORT', 'PGSSLMODE', 'AWS_ENDPOINT_URL_SECRETS_MANAGER'];

class TestedStack extends DatabaseUserStack {
  constructor(scope: App, id: string) {
    super(scope, id, {
      databaseHost: 'set-by-the-environment',
      adminSecretName: 'database/admin',
      userName: String(scope.node.getContext('userName')),
      connections: Number(scope.node.getContext('connections')),
    });
    const provider = this.node.findChild('Provider');
    if (!(provider instanceof ResourceProvider)) throw new Error(`${provider.node.path} is not a ResourceProvider.`);
    for (const name of FORWARDED_VARIABLES) provider.handlerFunction.addEnvironment(name, process.env[name] ?? '');

    const sibling: unknown = this.node.tryGetContext('sibling');
    if (sibling !== undefined) this.addSibling(String(sibling));
  }

  private addSibling(mode: string): void {
    const provider = new ResourceProvider(this, 'DrillProvider', {
      handler: ProviderHandler.fromEntry(path.join(__dirname, '../../../../demo/database-user/drill.handler')),
      timeout: Duration.seconds(4),
    });
    const sibling = new TypedCustomResource(this, 'Sibling', {
      provider,
      resourceType: 'Custom::Drill',
      properties: { mode },
    });
    sibling.node.addDependency(this.user);
  }
}

new TestedStack(new App(), 'DatabaseUser');
