/**
 * A call to a service or an action that the emulator lacks. `test/emulators/ministack/first-try.nightly.e2e.ts` has ministack's own
 * response.
 */
import { createServer } from 'node:http';
import { Stack } from 'aws-cdk-lib';
import { formatAddress, listenOnLoopback } from '../../../../local/shared/loopback';
import { AwsCall } from '../../../../src';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../../../src/support';
import { runCli } from '../support/run-cli';

const servers: ReturnType<typeof createServer>[] = [];
afterAll(() => {
  for (const server of servers) server.close();
  removeTemporaryFolders();
});

/** @returns the URL of a server that has one response */
async function serve(status: number, body: object): Promise<string> {
  const server = createServer((request, response) => {
    request.resume().on('end', () => response.writeHead(status).end(JSON.stringify(body)));
  });
  servers.push(server);
  await listenOnLoopback(server);
  return `http://${formatAddress(server)}`;
}

async function deploy(...variables: readonly string[]) {
  const app = anApp({ outdir: temporaryFolder() });
  const onCreate = { service: 'CloudWatchLogs', action: 'createLogGroup', parameters: { logGroupName: 'shop' } };
  new AwsCall(new Stack(app, 'Shop'), 'Call', { identity: [], onCreate, resources: ['*'] });
  return runCli(['deploy', app.synth().directory, ...variables.flatMap((variable) => ['--env', variable])]);
}

test('the output names the service, and the variable that sends its calls elsewhere', async () => {
  const emulator = `AWS_ENDPOINT_URL=${await serve(400, { error: 'Unsupported service: logs' })}`;

  const { stdout } = await deploy(emulator);
  const [, variable] = /pass --env (\w+)=URL/.exec(stdout) ?? [];

  expect(stdout).toContain('warning: The emulator does not support the service cloudwatch-logs.');
  expect((await deploy(emulator, `${variable}=${await serve(200, {})}`)).code).toBe(0);
});

test.each([
  [400, 'Unknown action: CreateLogGroup'],
  [400, 'Unknown Cognito IDP action: SetRiskConfiguration'],
  [400, 'Unsupported iot-data path: GET /things'],
  [400, 'Unsupported method: PATCH'],
  [404, 'No route for POST /2020-05-31/public-key'],
  [400, "Operation 'EnableAWSServiceAccess' not implemented"],
  [400, 'The action StartMessageMoveTask is not valid for this endpoint.'],
  [404, 'Function not found: /2021-07-20/functions/shop/runtime-management-config'],
  [404, 'Unknown SES v2 path: PUT /v2/email/account'],
])('the response %i "%s" is named as an action that the emulator lacks', async (status, message) => {
  const emulator = `AWS_ENDPOINT_URL=${await serve(status, { __type: 'InvalidAction', message })}`;

  const { stdout } = await deploy(emulator);
  const [, variable] = /pass --env (\w+)=URL/.exec(stdout) ?? [];

  expect(stdout.match(/warning: The emulator does not support an action of the service cloudwatch-logs/g)).toHaveLength(
    1,
  );
  expect((await deploy(emulator, `${variable}=${await serve(200, {})}`)).code).toBe(0);
});

test.each([
  'The name is too long.',
  'Unsupported operation: Inserting multiple items in a single statement is not supported',
  'Function not found: arn:aws:lambda:us-east-1:000000000000:function:shop',
])(`the error "%s" reaches the function whole, and is not the emulator's`, async (message) => {
  const emulator = await serve(400, { __type: 'InvalidParameterException', message });

  const { stdout } = await deploy(`AWS_ENDPOINT_URL=${emulator}`);

  expect(stdout).toContain(message);
  expect(stdout).not.toContain('emulator');
});
