/** A function in Python does not call AWS by accident. */
import { PYTHON } from './support';
import { HOST, OWN_KEY, REJECTED, testGuardRules, useFunction } from '../../local/support/guard-rules';
import { oneResource } from '../../local/support/one-resource';
import { EXPECT_SEAL, STOPPED_BY_SEAL } from '../../local/support/sealed-network';

const code = `${EXPECT_SEAL.python}
import socket

CALLS = {
    "create_connection": lambda host, port: socket.create_connection((host, port)),
    "connect": lambda host, port: socket.socket().connect((host, port)),
    "connect_ex": lambda host, port: socket.socket().connect_ex((host, port)),
    "getaddrinfo with bytes": lambda host, port: socket.getaddrinfo(host.encode(), str(port).encode()),
}

def handler(event, context):
    try:
        CALLS[event.get("call", "create_connection")](event["host"], event["port"])
    except RuntimeError as error:
        return str(error)`;
const connect = useFunction(oneResource(code, { Runtime: 'python3.13' }), '--python', PYTHON);

testGuardRules(connect);

test.each(['http', 'https'])('a call to AWS is rejected with the service name %s as its port', async (port) => {
  expect(await connect(OWN_KEY, { host: HOST, port })).toContain(REJECTED);
});

test.each(['connect', 'connect_ex', 'getaddrinfo with bytes'])('a call to AWS is rejected in %s', async (call) => {
  expect(await connect(OWN_KEY, { call, host: HOST, port: 443 })).toContain(REJECTED);
});

test('with another key, a host of AWS can be resolved without a port', async () => {
  expect(await connect(OWN_KEY, { host: HOST, port: null })).toContain(STOPPED_BY_SEAL);
});
