// Runs a custom resource's function for one AWS call, as Lambda would. The arguments are the file, the exported
// handler, the AWS endpoint and the resource's properties. The response goes to the same endpoint.
const [file, handler, endpoint, properties] = process.argv.slice(2);
Object.assign(process.env, {
  AWS_ENDPOINT_URL: endpoint,
  AWS_REGION: 'eu-west-1',
  AWS_ACCESS_KEY_ID: 'test',
  AWS_SECRET_ACCESS_KEY: 'test',
  AWS_EC2_METADATA_DISABLED: 'true',
  STORE_PORT: new URL(endpoint).port,
});
// The handler of aws-cdk-lib responds only over HTTPS.
require('../faults/redirect.js');
process.stdout.write = () => true;
require(file)
  [handler](
    {
      RequestType: 'Create',
      RequestId: 'request',
      StackId: 'arn:aws:cloudformation:eu-west-1:123456789012:stack/bench/0f1e2d3c',
      ResponseURL: `${endpoint}/responses/request?X-Amz-Signature=none`,
      ResourceType: 'Custom::AWS',
      LogicalResourceId: 'Call',
      ResourceProperties: { ServiceToken: 'token', ...JSON.parse(properties) },
    },
    { getRemainingTimeInMillis: () => 60_000 },
  )
  .then(() => process.exit(0));
