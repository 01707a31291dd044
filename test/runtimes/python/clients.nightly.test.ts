/** A response from Python to CloudFormation's real host name reaches the local store, whichever client sends it. */
import { PYTHON } from './support';
import { LocalCloudFormation } from '../../../local';
import { NO_METADATA, useAwsStandIn } from '../../local/support/aws-stand-in';
import { oneResource } from '../../local/support/one-resource';

const aws = useAwsStandIn();

const RESPONSE = `
    url = event["ResponseURL"]
    host = url.split("/")[2]
    ids = {key: event[key] for key in ["RequestId", "StackId", "LogicalResourceId"]}
    body = json.dumps({**ids, "Status": "SUCCESS", "PhysicalResourceId": "thing", "Data": {"Sent": host}}).encode()
    headers = {"Content-Type": ""}`;

test.each([
  [
    'urllib.request',
    `import json, urllib.request
def handler(event, context):${RESPONSE}
    urllib.request.urlopen(urllib.request.Request(url, data=body, method="PUT", headers=headers))`,
  ],
  [
    'http.client',
    `import json, http.client
def handler(event, context):${RESPONSE}
    connection = http.client.HTTPSConnection(host)
    connection.request("PUT", url.split(host)[1], body, headers)
    connection.getresponse()`,
  ],
  [
    'urllib3',
    `import json, urllib3
def handler(event, context):${RESPONSE}
    urllib3.PoolManager().request("PUT", url, headers=headers, body=body)`,
  ],
  [
    'requests',
    `import json, requests
def handler(event, context):${RESPONSE}
    requests.put(url, data=body, headers=headers)`,
  ],
  [
    'cfnresponse of inline code',
    `import cfnresponse
def handler(event, context):
    cfnresponse.send(event, context, cfnresponse.SUCCESS, {"Sent": event["ResponseURL"].split("/")[2]})`,
  ],
  [
    'crhelper',
    `from crhelper import CfnResource
helper = CfnResource()
def handler(event, context):
    helper(event, context)
@helper.create
@helper.delete
def work(event, context):
    helper.Data["Sent"] = event["ResponseURL"].split("/")[2]`,
  ],
])('%s', async (_, code) => {
  // The installed packages take the place of the layer.
  const cloudFormation = new LocalCloudFormation(oneResource(code, { Runtime: 'python3.13', Layers: ['clients'] }), {
    lambda: { python: PYTHON },
  });
  try {
    const { status, reason, outputs } = await cloudFormation.deploy();

    expect({ status, reason, outputs }).toEqual({
      status: 'CREATE_COMPLETE',
      reason: undefined,
      outputs: { Sent: 'cloudformation-custom-resource-response-useast1.s3.us-east-1.amazonaws.com' },
    });
    expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
  } finally {
    await cloudFormation.close();
  }
});

test('without an emulator, boto3 fails immediately and the error explains why', async () => {
  const code = `import boto3
def handler(event, context):
    boto3.client("s3", endpoint_url="${aws.url}").list_buckets()`;
  const cloudFormation = new LocalCloudFormation(oneResource(code, { Runtime: 'python3.13' }), {
    lambda: { python: PYTHON, environment: NO_METADATA, retryDelaysMs: [0] },
  });
  try {
    expect((await cloudFormation.deploy()).reason).toMatch(
      /The function called localhost, but no emulator is configured\. Pass --endpoint URL/,
    );
    expect(aws.connections).toBe(0);
  } finally {
    await cloudFormation.close();
  }
});
