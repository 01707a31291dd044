/** An answer reaches CloudFormation's own host, by whatever client a handler sends it. */
import { LocalCloudFormation } from '../../local';
import { oneResource } from './support/one-resource';

const open: LocalCloudFormation[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map((cloudFormation) => cloudFormation.close()));
});

function deploying(code: string): LocalCloudFormation {
  const cloudFormation = new LocalCloudFormation(oneResource(code));
  open.push(cloudFormation);
  return cloudFormation;
}

const ANSWER = `
  const { RequestId, StackId, LogicalResourceId, ResponseURL } = event;
  const body = JSON.stringify({ Status: 'SUCCESS', RequestId, StackId, LogicalResourceId, PhysicalResourceId: 'thing', Data: { Sent: new URL(ResponseURL).origin } });
  const headers = { 'content-type': '', 'content-length': Buffer.byteLength(body) };
  const { hostname, pathname, search } = new URL(ResponseURL);`;

test('a function that throws is told at once, with when it is tried again', async () => {
  const told: string[] = [];
  const cloudFormation = new LocalCloudFormation(
    oneResource("exports.handler = async () => { throw new Error('no database'); };"),
    {
      lambda: { retryDelaysMs: [100, 200] },
      onEvent: ({ reason = '' }) => told.push(reason),
    },
  );
  open.push(cloudFormation);

  await cloudFormation.deploy();

  expect(told.filter((reason) => reason.startsWith('here: ')).slice(0, 2)).toEqual([
    'here: the function failed: Error: no database; tried again in 0.1 s',
    'here: the function failed: Error: no database; tried again in 0.2 s',
  ]);
});

// As versions of aws-cdk-lib quote it.
test.each(['"', "'", ''])('a function that would install the AWS SDK uses that of the project: %s', async (quote) => {
  const command = `HOME=/tmp npm install ${quote}@aws-sdk/client-ssm${quote} --prefix /tmp`;
  const code = `require('child_process').execSync(${JSON.stringify(command)});`;
  const cloudFormation = new LocalCloudFormation(oneResource(`exports.handler = async () => { ${code} };`), {
    lambda: { retryDelaysMs: [0] },
  });
  open.push(cloudFormation);

  expect((await cloudFormation.deploy()).reason).toContain(
    'Error: on this machine, functions use the SDK of the project',
  );
});

test('an answer that S3 refuses is told with its reason', async () => {
  const cloudFormation = deploying(`exports.handler = async (event) => {${ANSWER}
    await fetch(ResponseURL, { method: 'POST', body });
    await fetch(ResponseURL, { method: 'PUT', body });
  };`);

  const { status, events } = await cloudFormation.deploy();

  expect(status).toBe('CREATE_COMPLETE');
  expect(events.flatMap(({ reason = '' }) => (reason.startsWith('here: ') ? reason : []))).toEqual([
    'here: S3 refused the answer: 403 SignatureDoesNotMatch',
  ]);
});

test('a function that cannot be loaded fails its resource at once', async () => {
  const cloudFormation = deploying("require('@aws-sdk/client-braket'); exports.handler = async () => {};");

  expect((await cloudFormation.deploy()).reason).toMatch(
    /^The function ended without an answer: Runtime\.ImportModuleError: .*npm install --save-dev @aws-sdk\/client-braket/,
  );
});

test.each([
  [
    'https.request with a host and a path',
    `exports.handler = (event) => new Promise((resolve, reject) => {${ANSWER}
    require('https').request({ hostname, path: pathname + search, method: 'PUT', headers }, resolve).on('error', reject).end(body);
  });`,
  ],
  [
    'https.request with port 443 and a connection that is kept',
    `const agent = new (require('https').Agent)({ keepAlive: true });
  exports.handler = (event) => new Promise((resolve, reject) => {${ANSWER}
    require('https').request({ hostname, port: 443, agent, path: pathname + search, method: 'PUT', headers }, (response) => response.resume().on('end', resolve)).on('error', reject).end(body);
  });`,
  ],
  [
    'https.request with certificates of its own',
    `exports.handler = (event) => new Promise((resolve, reject) => {${ANSWER}
    require('https').request(ResponseURL, { ca: require('tls').rootCertificates, method: 'PUT', headers }, resolve).on('error', reject).end(body);
  });`,
  ],
  [
    'fetch',
    `exports.handler = async (event) => {${ANSWER}
    await fetch(ResponseURL, { method: 'PUT', headers: { 'content-type': '' }, body });
  };`,
  ],
  [
    'the older style, without a promise',
    `exports.handler = function (event, context) {${ANSWER}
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
