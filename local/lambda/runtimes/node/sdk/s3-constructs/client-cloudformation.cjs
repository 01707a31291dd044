/** Stands for AWS's own client where the project has none, as far as lambda/s3/shared/stack-status.ts uses it. */
const { request } = require('./request.cjs');

exports.CloudFormation = class CloudFormation {
  async describeStacks({ StackName }) {
    const body = new URLSearchParams({ Action: 'DescribeStacks', Version: '2010-05-15', StackName });
    const read = await request('cloudformation', '/', { method: 'POST', body });
    return { Stacks: [{ StackStatus: read('StackStatus') }] };
  }
};
