// A construct library. The app also loads this file from its own folder, where it uses the app's copy of the package.
const path = require('node:path');
const { AwsCall, ProviderHandler, ResourceProvider, TypedCustomResource } = require('cdk-custom-resource-kit');

exports.copy = require.resolve('cdk-custom-resource-kit');

/** Adds a provider with a resource, and an `AwsCall` that creates the secret `<stack>-<owner>`. */
exports.addResources = (stack, owner, { functionId, crashes }) => {
  const handler = ProviderHandler.fromAsset(path.join(__dirname, 'assets'), 'index.handler');
  new TypedCustomResource(stack, `${owner}Thing`, {
    provider: ResourceProvider.getOrCreate(stack, owner, { handler }),
    resourceType: 'Custom::Thing',
    properties: { crashes },
  });
  const name = `${stack.stackName}-${owner}`;
  new AwsCall(stack, `${owner}Secret`, {
    functionId,
    identity: [name],
    onCreate: { service: 'SecretsManager', action: 'createSecret', parameters: { Name: name } },
    onDelete: {
      service: 'SecretsManager',
      action: 'deleteSecret',
      parameters: { SecretId: name, ForceDeleteWithoutRecovery: true },
    },
    resources: ['*'],
  });
};
