/** A function in Node.js does not call AWS by accident. */
import { join } from 'node:path';
import { runCli } from './cli/support/run-cli';
import { STAND_IN_HOST, useAwsStandIn } from './support/aws-stand-in';
import { decideWith, HOST, OWN_KEY, testGuardRules } from './support/guard-rules';
import { REJECTED, testGuardWiring, toEnvOptions, useFunction } from './support/guard-wiring';
import { oneResource } from './support/one-resource';

const GUARD = `require(${JSON.stringify(join(__dirname, '../../local/lambda/runtimes/node/network.cjs'))})`;

describe('the decision', () => {
  testGuardRules(decideWith(process.execPath, '-p', `${GUARD}.isRejected(...JSON.parse(process.argv.at(-1)))`));
});

describe('a running function', () => {
  const assembly = oneResource(`const CALLS = {
      socket: ({ host, port }) => new Promise((resolve) => {
        require('node:net').connect(port, host).on('error', ({ message }) => resolve(message)).on('close', resolve).resume();
      }),
      fetch: ({ scheme, host, port }) => fetch(scheme + '://' + host + ':' + port).catch(({ cause }) => cause.message),
      sdk: ({ host, port }) => new (require('@aws-sdk/client-sns').SNS)({ endpoint: 'https://' + host + ':' + port })
        .listTopics({})
        .catch(({ $metadata, message }) => 'Attempts: ' + $metadata.attempts + '. ' + message),
      decide: ({ name }) => 'Rejected: ' + ${GUARD}.isRejected(name, 443),
    };
    exports.handler = async (event) => CALLS[event.call ?? 'socket'](event);`);
  const aws = useAwsStandIn();
  const connect = useFunction(aws, assembly);

  testGuardWiring(aws, connect);

  test("has the rule for AWS's own names", async () => {
    expect(await connect(OWN_KEY, { call: 'decide', name: HOST })).toContain('Rejected: true');
  });

  test.each(['http', 'https'])('fetch is rejected with %s', async (scheme) => {
    expect(await connect(OWN_KEY, { call: 'fetch', scheme })).toContain(REJECTED);
    expect(aws.connections).toBe(0);
  });

  test('the AWS SDK neither retries a rejected call nor hides its error', async () => {
    expect(await connect({}, { call: 'sdk' })).toContain(`Attempts: 1. ${REJECTED}`);
    expect(aws.connections).toBe(0);
  });

  test('with credentials and without AWS_ENDPOINT_URL, a call reaches AWS', async () => {
    const stdin = JSON.stringify({ host: STAND_IN_HOST, port: aws.port });

    await runCli(['invoke', assembly, 'Demo', 'Handler', '--event', '-', ...toEnvOptions(OWN_KEY)], { stdin });

    expect(aws.connections).toBe(1);
  });
});
