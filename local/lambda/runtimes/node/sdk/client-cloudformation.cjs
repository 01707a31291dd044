/** Replaces the AWS SDK's client if the project lacks it. It covers what `AwsCall` and `DeployTask` ask. */
const { rejectOtherUses, throwMissing } = require('./missing.cjs');
const { CloudFormation: S3ConstructsClient } = require('./s3-constructs/client-cloudformation.cjs');

const NAME = '@aws-sdk/client-cloudformation';

exports.CloudFormation = class CloudFormation {
  /** Only their function passes this endpoint. Other code would miss most of the response. */
  constructor({ endpoint } = {}) {
    if (endpoint === undefined || endpoint !== process.env.CUSTOM_RESOURCE_KIT_STACKS) throwMissing(NAME);
    this.client = new S3ConstructsClient({ endpoint });
  }

  async describeStacks(input) {
    return this.client.describeStacks(input);
  }

  async getTemplate(input) {
    return this.client.getTemplate(input);
  }

  async listStackResources(input) {
    return this.client.listStackResources(input);
  }
};
rejectOtherUses(NAME, exports, exports.CloudFormation);
