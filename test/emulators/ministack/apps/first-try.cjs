/** An ordinary app, whose owner has never seen the custom resources that aws-cdk-lib adds to it. */
const { App, CfnOutput, Duration, RemovalPolicy, Stack } = require('aws-cdk-lib');
const { Vpc } = require('aws-cdk-lib/aws-ec2');
const lambda = require('aws-cdk-lib/aws-lambda');
const { RetentionDays } = require('aws-cdk-lib/aws-logs');
const { Bucket } = require('aws-cdk-lib/aws-s3');
const { BucketDeployment, Source } = require('aws-cdk-lib/aws-s3-deployment');
const { DeployTask, Job } = require('cdk-custom-resource-kit');

const app = new App({ outdir: 'cdk.out' });
const stack = new Stack(app, 'FirstTry', { env: { account: '111122223333', region: 'us-east-1' } });

new Vpc(stack, 'Vpc', { maxAzs: 1, restrictDefaultSecurityGroup: true });

const bucket = new Bucket(stack, 'Files', {
  autoDeleteObjects: true,
  eventBridgeEnabled: true,
  removalPolicy: RemovalPolicy.DESTROY,
});
new BucketDeployment(stack, 'Site', { destinationBucket: bucket, sources: [Source.data('index.html', 'Hello')] });
new CfnOutput(stack, 'Bucket', { value: bucket.bucketName });

// The job outlasts the first invocation, so the task is polled.
const job = new lambda.Function(stack, 'Job', {
  runtime: lambda.Runtime.NODEJS_22_X,
  handler: 'index.handler',
  code: lambda.Code.fromInline('exports.handler = () => new Promise((resolve) => setTimeout(resolve, 4000));'),
  timeout: Duration.seconds(20),
  logRetention: RetentionDays.ONE_WEEK,
});
new DeployTask(stack, 'Migrate', { job: Job.lambdaFunction(job) });
new CfnOutput(stack, 'Function', { value: job.functionName });

app.synth();
