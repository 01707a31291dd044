// Runs the function of BucketObject for one object, as Lambda would. The arguments are the bundle and the S3 endpoint,
// which also receives the response.
const [bundle, endpoint] = process.argv.slice(2);
Object.assign(process.env, {
  AWS_ENDPOINT_URL: endpoint,
  AWS_REGION: 'eu-west-1',
  AWS_ACCESS_KEY_ID: 'test',
  AWS_SECRET_ACCESS_KEY: 'test',
});
process.stdout.write = () => true;
require(bundle)
  .bucketObject(
    {
      RequestType: 'Create',
      RequestId: 'request',
      StackId: 'arn:aws:cloudformation:eu-west-1:123456789012:stack/bench/0f1e2d3c',
      ResponseURL: `${endpoint}/responses/request?X-Amz-Signature=none`,
      ResourceType: 'Custom::BucketObject',
      LogicalResourceId: 'Object',
      ResourceProperties: { ServiceToken: 'token', bucketName: 'site', key: 'hello.txt', text: 'hello' },
    },
    { getRemainingTimeInMillis: () => 60_000 },
  )
  .then(() => process.exit(0));
