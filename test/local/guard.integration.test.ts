/** A function in Node.js does not call AWS by accident. */
import { runCli } from './cli/support/run-cli';
import { HOST, OWN_KEY, REJECTED, testGuardRules, useFunction } from './support/guard-rules';
import { oneResource } from './support/one-resource';
import { EXPECT_SEAL, SEALED_NETWORK_OPTIONS, STOPPED_BY_SEAL, toEnvOptions } from './support/sealed-network';

const assembly = oneResource(`${EXPECT_SEAL.node}
  exports.handler = ({ host, port, url }) => new Promise((resolve) => {
    if (url) fetch(url).catch(({ cause }) => resolve(cause.message));
    else require('node:net').connect(port, host).on('error', ({ message }) => resolve(message));
  });`);
const connect = useFunction(assembly);

testGuardRules(connect);

test.each(['http', 'https'])('fetch is rejected on the default port of %s', async (scheme) => {
  expect(await connect(OWN_KEY, { url: `${scheme}://${HOST}` })).toContain(REJECTED);
});

test('a function with credentials and without AWS_ENDPOINT_URL may call AWS', async () => {
  const options = ['--event', '-', ...SEALED_NETWORK_OPTIONS, ...toEnvOptions(OWN_KEY)];
  const stdin = JSON.stringify({ host: HOST, port: 443 });

  const { stdout } = await runCli(['invoke', assembly, 'Demo', 'Handler', ...options], { stdin });

  expect(stdout).toContain(STOPPED_BY_SEAL);
});
