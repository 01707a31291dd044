/** A response to CloudFormation's real host name reaches the local store, whichever client the handler uses. */
import { LocalCloudFormation } from '../../local';
import { NO_METADATA, useAwsStandIn } from './support/aws-stand-in';
import { oneResource } from './support/one-resource';
import { LOCAL_PREFIX } from '../../local/cloudformation/events/stack-event';

const aws = useAwsStandIn();
const open: LocalCloudFormation[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map((cloudFormation) => cloudFormation.close()));
});

function deploying(code: string): LocalCloudFormation {
  const cloudFormation = new LocalCloudFormation(oneResource(code));
  open.push(cloudFormation);
  return cloudFormation;
}

const RESPONSE = `
  const { RequestId, StackId, LogicalResourceId, ResponseURL } = event;
  const body = JSON.stringify({ Status: 'SUCCESS', RequestId, StackId, LogicalResourceId, PhysicalResourceId: 'thing', Data: { Sent: new URL(ResponseURL).origin } });
  const headers = { 'content-type': '', 'content-length': Buffer.byteLength(body) };
  const { hostname, pathname, search } = new URL(ResponseURL);`;

test('an error of a function is reported immediately, with the delay before its retry', async () => {
  const reasons: string[] = [];
  const cloudFormation = new LocalCloudFormation(
    oneResource("exports.handler = async () => { throw new Error('no database'); };"),
    {
      lambda: { retryDelaysMs: [100, 200] },
      onEvent: ({ reason = '' }) => reasons.push(reason),
    },
  );
  open.push(cloudFormation);

  await cloudFormation.deploy();

  expect(reasons.filter((reason) => reason.startsWith(LOCAL_PREFIX)).slice(0, 2)).toEqual([
    expect.stringMatching(/0\.1 s.*no database/),
    expect.stringMatching(/0\.2 s.*no database/),
  ]);
});

test('without an emulator, a call to AWS fails at once and suggests --endpoint', async () => {
  const code = `const { S3 } = require('@aws-sdk/client-s3');
    exports.handler = async () => new S3({ endpoint: '${aws.url}' }).listBuckets();`;
  const cloudFormation = new LocalCloudFormation(oneResource(code), {
    lambda: { environment: NO_METADATA, retryDelaysMs: [0] },
  });
  open.push(cloudFormation);

  expect((await cloudFormation.deploy()).reason).toMatch(/The function called localhost.*--endpoint/);
  expect(aws.connections).toBe(0);
});

// Different versions of aws-cdk-lib name and quote the package differently.
test.each(['"@aws-sdk/client-ssm"', "'@aws-sdk/client-ssm'", '@aws-sdk/client-ssm', 'aws-sdk@2'])(
  'a function that tries to install the AWS SDK is directed to the one in the project: %s',
  async (name) => {
    // With `echo`, nothing is installed even if the command runs.
    const command = `HOME=/tmp echo npm install ${name} --prefix /tmp`;
    const code = `require('child_process').execSync(${JSON.stringify(command)});`;
    const cloudFormation = new LocalCloudFormation(oneResource(`exports.handler = async () => { ${code} };`), {
      lambda: { retryDelaysMs: [0] },
    });
    open.push(cloudFormation);

    expect((await cloudFormation.deploy()).reason).toContain(
      'Error: Local functions cannot install the AWS SDK. They use the SDK in your project.',
    );
  },
);

test('a response that S3 rejects is reported with the reason', async () => {
  const cloudFormation = deploying(`exports.handler = async (event) => {${RESPONSE}
    await fetch(ResponseURL, { method: 'POST', body });
    await fetch(ResponseURL, { method: 'PUT', body });
  };`);

  const { status, events } = await cloudFormation.deploy();

  expect(status).toBe('CREATE_COMPLETE');
  expect(events.flatMap(({ reason = '' }) => (reason.startsWith(LOCAL_PREFIX) ? reason : []))).toEqual([
    expect.stringContaining('403 SignatureDoesNotMatch'),
  ]);
});

test('a function that cannot be loaded fails its resource at once', async () => {
  const cloudFormation = deploying("require('@aws-sdk/client-braket'); exports.handler = async () => {};");

  expect((await cloudFormation.deploy()).reason).toMatch(
    /Runtime\.ImportModuleError: .*npm install --save-dev @aws-sdk\/client-braket/,
  );
});

test.each([
  [
    'https.request with a host and a path',
    `exports.handler = (event) => new Promise((resolve, reject) => {${RESPONSE}
    require('https').request({ hostname, path: pathname + search, method: 'PUT', headers }, resolve).on('error', reject).end(body);
  });`,
  ],
  [
    'https.request with port 443 and a keep-alive connection',
    `const agent = new (require('https').Agent)({ keepAlive: true });
  exports.handler = (event) => new Promise((resolve, reject) => {${RESPONSE}
    require('https').request({ hostname, port: 443, agent, path: pathname + search, method: 'PUT', headers }, (response) => response.resume().on('end', resolve)).on('error', reject).end(body);
  });`,
  ],
  [
    'https.request with its own certificates',
    `exports.handler = (event) => new Promise((resolve, reject) => {${RESPONSE}
    require('https').request(ResponseURL, { ca: require('tls').rootCertificates, method: 'PUT', headers }, resolve).on('error', reject).end(body);
  });`,
  ],
  [
    'fetch',
    `exports.handler = async (event) => {${RESPONSE}
    await fetch(ResponseURL, { method: 'PUT', headers: { 'content-type': '' }, body });
  };`,
  ],
  [
    'the older style, without a promise',
    `exports.handler = function (event, context) {${RESPONSE}
    require('https').request({ hostname, port: 443, path: pathname + search, method: 'PUT', headers }, () => context.done()).end(body);
  };`,
  ],
  [
    'cfn-response of inline code',
    `exports.handler = function (event, context) {
    require('cfn-response').send(event, context, 'SUCCESS', { Sent: new URL(event.ResponseURL).origin });
  };`,
  ],
])('%s', async (_, handler) => {
  const cloudFormation = deploying(handler);

  const { status, reason, outputs } = await cloudFormation.deploy();

  expect({ status, reason, outputs }).toEqual({
    status: 'CREATE_COMPLETE',
    reason: undefined,
    outputs: { Sent: 'https://cloudformation-custom-resource-response-useast1.s3.us-east-1.amazonaws.com' },
  });
  expect(await cloudFormation.destroy()).toMatchObject({ status: 'DELETE_COMPLETE' });
});
