/** Replaces the AWS SDK's client if the project lacks it. It covers only what the responder and aws-cdk-lib use. */
exports.SFN = class SFN {
  async startExecution(input) {
    const response = await fetch(process.env.AWS_ENDPOINT_URL_SFN, {
      method: 'POST',
      headers: { 'Content-Type': 'application/x-amz-json-1.0', 'X-Amz-Target': 'AWSStepFunctions.StartExecution' },
      body: JSON.stringify(input),
    });
    const body = await response.json();
    if (!response.ok) throw Object.assign(new Error(body.message), { name: body.__type });
    return body;
  }
};
