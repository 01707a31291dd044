/** The guard against calls to AWS in a running function, whose clients connect only to the stand-in for AWS. */
import { createServer } from 'node:http';
import { type AwsStandIn, NO_METADATA, STAND_IN_HOST } from './aws-stand-in';
import { type Environment, OWN_KEY, ROLE } from './guard-rules';
import { formatAddress, listenOnLoopback } from '../../../local/shared/loopback';
import { PROCESS_PHRASES } from '../../../local/shared/phrases';
import { runCli } from '../cli/support/run-cli';

/**
 * Invokes a function that connects to the `host` and `port` of its event, and waits for the connection to close.
 *
 * @returns the CLI's output, which has the message of the function's error
 */
export type Connect = (environment: Environment, event?: object, ...options: readonly string[]) => Promise<string>;

export const REJECTED = `The function called ${STAND_IN_HOST} ${PROCESS_PHRASES.bypassedEmulator}`;

export function toEnvOptions(environment: Environment): readonly string[] {
  return Object.entries(environment).map(([name, value]) => `--env=${name}=${value}`);
}

/** @param assembly has the function `Handler`. It gets an `AWS_ENDPOINT_URL`, unless a test overrides that. */
export function useFunction(aws: Readonly<AwsStandIn>, assembly: string, ...commonOptions: readonly string[]): Connect {
  const emulator = createServer((_, response) => response.end());
  beforeAll(async () => listenOnLoopback(emulator));
  afterAll(() => void emulator.close());
  return async (environment, event, ...options) => {
    const variables = { ...NO_METADATA, AWS_ENDPOINT_URL: `http://${formatAddress(emulator)}`, ...environment };
    const words = ['invoke', assembly, 'Demo', 'Handler', '--event', '-', ...toEnvOptions(variables)];
    const stdin = JSON.stringify({ host: STAND_IN_HOST, port: aws.port, ...event });
    const { stdout, stderr } = await runCli([...words, ...commonOptions, ...options], { stdin });
    return stdout + stderr;
  };
}

export function testGuardWiring(aws: Readonly<AwsStandIn>, connect: Connect): void {
  test('with another key, a call to AWS is rejected, and the option that the error names allows it', async () => {
    const output = await connect(OWN_KEY);
    const [, option = ''] = /To allow this host, .*: --env ([^\s"]+)/.exec(output) ?? [];

    expect(output).toContain(REJECTED);
    expect(option).toBe(`AWS_ENDPOINT_URL_1=https://${STAND_IN_HOST}`);
    expect(aws.connections).toBe(0);

    await connect(OWN_KEY, {}, '--env', option);

    expect(aws.connections).toBe(1);
  });

  test.each([
    ['the key test', {}],
    ['a role', ROLE],
  ])('with %s, the error names no option, because none would allow the host', async (_, environment) => {
    const output = await connect(environment);

    expect(output).toContain(REJECTED);
    expect(output).not.toContain('--env');
    expect(aws.connections).toBe(0);
  });

  test('with another key and an empty AWS_ENDPOINT_URL, a call reaches AWS', async () => {
    await connect({ ...OWN_KEY, AWS_ENDPOINT_URL: '' });

    expect(aws.connections).toBe(1);
  });

  test("a call reaches a host that is not AWS's", async () => {
    await connect({}, { host: '127.0.0.1' });

    expect(aws.connections).toBe(1);
  });
}
