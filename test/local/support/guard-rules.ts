/** The rules of the guard against calls to AWS, which are the same in Node.js and Python. Nothing here connects. */
import { execFileSync } from 'node:child_process';
import { AWS_APIS } from '../../../local/shared/aws-hosts';
import { PROCESS_PHRASES } from '../../../local/shared/phrases';

export type Environment = Readonly<Record<string, string>>;

/** Returns whether the guard would reject a connection. */
export type Decide = (environment: Environment, host: string, port: number | string | null) => unknown;

export const HOST = 's3.us-east-1.amazonaws.com';
export const OWN_KEY = { AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE' };
export const ROLE = { ...OWN_KEY, CUSTOM_RESOURCE_KIT_ROLE: 'arn:aws:iam::000000000000:role/local' };

const NAMED = { AWS_ENDPOINT_URL_S3: `https://${HOST}` };
const naming = (url: string): Environment => ({ ...OWN_KEY, AWS_ENDPOINT_URL_OTHER: url });

/** The variables of a function with an emulator. */
const DEFAULTS = {
  AWS_ACCESS_KEY_ID: 'test',
  AWS_ENDPOINT_URL: 'http://emulator.invalid',
  CUSTOM_RESOURCE_KIT_NETWORK: JSON.stringify({ routes: {}, awsApis: AWS_APIS }),
  CUSTOM_RESOURCE_KIT_PHRASES: JSON.stringify(PROCESS_PHRASES),
};

/** @param args make the program read `[host, port]` from its last argument, and print the decision, both as JSON */
export function decideWith(program: string, ...args: readonly string[]): Decide {
  return (environment, host, port) => {
    const env = { ...DEFAULTS, ...environment };
    return JSON.parse(execFileSync(program, [...args, JSON.stringify([host, port])], { env, encoding: 'utf8' }));
  };
}

export function testGuardRules(isRejected: Decide): void {
  test.each<[string, Environment, string, number | string]>([
    ['the key test, on any port', {}, HOST, 5432],
    ['the key test, although a variable names the host', NAMED, HOST, 443],
    ['a role, on any port', ROLE, HOST, 5432],
    ['a role, although a variable names the host', { ...ROLE, ...NAMED }, HOST, 443],
    ['another key, on port 443', OWN_KEY, HOST, 443],
    ['another key, on port 80', OWN_KEY, HOST, 80],
    ['no key', { AWS_ACCESS_KEY_ID: '' }, HOST, 443],
    ['a port that is a string', OWN_KEY, HOST, '443'],
    ['a host in upper case', OWN_KEY, HOST.toUpperCase(), 443],
    ['a host with a trailing dot', OWN_KEY, `${HOST}.`, 443],
    ['a host in China', OWN_KEY, 's3.cn-north-1.amazonaws.com.cn', 443],
    ['a dual-stack host', OWN_KEY, 'lambda.us-east-1.api.aws', 443],
    ['a dual-stack host in China', OWN_KEY, 'lambda.cn-north-1.api.amazonwebservices.com.cn', 443],
    ['a host in the European Sovereign Cloud', OWN_KEY, 's3.eusc-de-east-1.amazonaws.eu', 443],
    ['a dual-stack host in that cloud', OWN_KEY, 'lambda.eusc-de-east-1.api.amazonwebservices.eu', 443],
    ['a host in on.aws', OWN_KEY, 'example.dsql.us-east-1.on.aws', 443],
    ["a host that ends with a variable's, but not at a dot", { ...OWN_KEY, ...NAMED }, `my${HOST}`, 443],
    ["the domain of a variable's host", naming(`https://bucket.${HOST}`), HOST, 443],
    ['an empty variable', naming(''), `${HOST}.`, 443],
    ['a variable without a scheme', naming(`${HOST}:443`), HOST, 443],
    ['a variable that is no URL', naming('https://['), HOST, 443],
    ['a variable of another name', { ...OWN_KEY, ENDPOINT_URL: `https://${HOST}` }, HOST, 443],
  ])('a call to AWS is rejected with %s', (_, environment, host, port) => {
    expect(isRejected(environment, host, port)).toBe(true);
  });

  test.each<[string, Environment, string, number]>([
    ["a host that is not AWS's", {}, 'amazonaws.com.example', 443],
    ['a function URL', {}, 'example.lambda-url.us-east-1.on.aws', 443],
    ['a database, with another key', OWN_KEY, 'db.us-east-1.rds.amazonaws.com', 5432],
    ['AWS, with another key and an empty AWS_ENDPOINT_URL', { ...OWN_KEY, AWS_ENDPOINT_URL: '' }, HOST, 443],
    ['a host that a variable names', { ...OWN_KEY, ...NAMED }, HOST, 443],
    ["a bucket below a variable's host", { ...OWN_KEY, ...NAMED }, `bucket.${HOST}`, 80],
    ['a host that a variable spells differently', naming(`https://${HOST.toUpperCase()}.:8443/path`), HOST, 443],
  ])('a call is allowed to %s', (_, environment, host, port) => {
    expect(isRejected(environment, host, port)).toBe(false);
  });
}
