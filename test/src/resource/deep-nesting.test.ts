import { Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as s3 from 'aws-cdk-lib/aws-s3';
import { AwsCustomResourcePolicy } from 'aws-cdk-lib/custom-resources';
import { AwsCall, BucketObject, DeployTask, Job, ObjectSource, TypedCustomResource } from '../../../src';
import { aProvider, aStack } from '../support';

const deep = Array.from({ length: 20_000 }).reduce((a) => ({ a }), 'end');
const policy = AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] });

test.each<[string, (stack: Stack) => unknown]>([
  [
    'TypedCustomResource',
    (stack) =>
      new TypedCustomResource(stack, 'It', {
        provider: aProvider(stack),
        resourceType: 'Custom::It',
        properties: { deep },
      }),
  ],
  [
    'AwsCall',
    (stack) =>
      new AwsCall(stack, 'It', {
        onCreate: { service: 'ssm', action: 'getParameter', parameters: { Name: deep } },
        policy,
      }),
  ],
  [
    'DeployTask',
    (stack) =>
      new DeployTask(stack, 'It', {
        job: Job.lambdaFunction(lambda.Function.fromFunctionName(stack, 'Seed', 'seed'), { payload: deep }),
      }),
  ],
  [
    'BucketObject',
    (stack) =>
      new BucketObject(stack, 'It', {
        bucket: new s3.Bucket(stack, 'Site'),
        key: 'a',
        source: ObjectSource.json(deep),
      }),
  ],
])('a value that is nested too deeply names its %s', (_, create) => {
  expect(() => create(aStack())).toThrow(/\/It.*: .* is nested more than 200 levels deep/);
});
