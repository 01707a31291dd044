/**
 * The module that CloudFormation provides for inline code, with the behavior that AWS documents.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cfn-lambda-function-code-cfnresponsemodule.html
 */
const https = require('node:https');

exports.SUCCESS = 'SUCCESS';
exports.FAILED = 'FAILED';

exports.send = (event, context, status, data, physicalResourceId, noEcho) =>
  new Promise((resolve) => {
    const body = JSON.stringify({
      Status: status,
      Reason: `See the details in CloudWatch Log Stream: ${context.logStreamName}`,
      PhysicalResourceId: physicalResourceId || context.logStreamName,
      StackId: event.StackId,
      RequestId: event.RequestId,
      LogicalResourceId: event.LogicalResourceId,
      NoEcho: noEcho || false,
      Data: data,
    });
    const end = (error) => {
      console.log(error === undefined ? 'The response was sent' : `The response was not sent: ${error.message}`);
      // Runtimes from nodejs24.x on have no `done`. There, the handler awaits the promise.
      resolve(context.done?.(error));
    };
    const options = { method: 'PUT', headers: { 'content-type': '', 'content-length': Buffer.byteLength(body) } };
    https
      .request(event.ResponseURL, options, (response) => response.resume().on('end', () => end()))
      .on('error', end)
      .end(body);
  });
