/** A function in Python does not call AWS by accident. */
import { join } from 'node:path';
import { PYTHON } from './support';
import { useAwsStandIn } from '../../local/support/aws-stand-in';
import { decideWith, HOST, OWN_KEY, testGuardRules } from '../../local/support/guard-rules';
import { REJECTED, testGuardWiring, useFunction } from '../../local/support/guard-wiring';
import { oneResource } from '../../local/support/one-resource';

describe('the decision', () => {
  const script = `import json, runpy, sys
guard = runpy.run_path(${JSON.stringify(join(__dirname, '../../../local/lambda/runtimes/python/network.py'))})
try:
    guard["reject_call_to_aws"](*json.loads(sys.argv[-1]))
    print("false")
except RuntimeError:
    print("true")`;
  const isRejected = decideWith(PYTHON, '-c', script);

  testGuardRules(isRejected);

  test.each(['http', 'https', 'www', '0443'])('a call to AWS is rejected with %s as its port', (port) => {
    expect(isRejected(OWN_KEY, HOST, port)).toBe(true);
  });

  test('with another key, a host of AWS can be resolved without a port', () => {
    expect(isRejected(OWN_KEY, HOST, null)).toBe(false);
  });
});

describe('a running function', () => {
  const code = `import socket

CALLS = {
    "create_connection": lambda host, port: socket.create_connection((host, port)).recv(1).decode(),
    "connect": lambda host, port: socket.socket().connect((host, port)),
    "connect_ex": lambda host, port: socket.socket().connect_ex((host, port)),
    "getaddrinfo with bytes": lambda host, port: socket.getaddrinfo(host.encode(), str(port).encode()),
}

def handler(event, context):
    try:
        return CALLS[event.get("call", "create_connection")](event["host"], event["port"])
    except RuntimeError as error:
        return str(error)`;
  const aws = useAwsStandIn();
  const connect = useFunction(aws, oneResource(code, { Runtime: 'python3.13' }), '--python', PYTHON);

  testGuardWiring(aws, connect);

  test.each(['connect', 'connect_ex', 'getaddrinfo with bytes'])('a call to AWS is rejected in %s', async (call) => {
    expect(await connect(OWN_KEY, { call })).toContain(REJECTED);
    expect(aws.connections).toBe(0);
  });
});
