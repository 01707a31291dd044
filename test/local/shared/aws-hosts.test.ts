/** The rule for hosts, as a function of names. Nothing here opens a connection. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AWS_APIS, AWS_HOST, isAwsApi } from '../../../local/shared/aws-hosts';
import { PROCESS_PHRASES } from '../../../local/shared/phrases';

const ROOT = join(__dirname, '../../..');

const NAMES: readonly (readonly [host: string, port: number, isApi: boolean])[] = [
  ['s3.us-east-1.amazonaws.com', 443, true],
  ['bucket.s3.amazonaws.com', 80, true],
  ['STS.AMAZONAWS.COM', 443, true],
  ['sts.amazonaws.com.', 443, true],
  ['s3.cn-north-1.amazonaws.com.cn', 443, true],
  ['s3.eusc-de-east-1.amazonaws.eu', 443, true],
  ['lambda.us-east-1.api.aws', 443, true],
  ['lambda.cn-north-1.api.amazonwebservices.com.cn', 443, true],
  ['lambda.eusc-de-east-1.api.amazonwebservices.eu', 443, true],
  ['example.dsql.us-east-1.on.aws', 443, true],
  ['example.lambda-url.us-east-1.on.aws', 443, false],
  ['db.us-east-1.rds.amazonaws.com', 5432, false],
  ['s3.amazonaws.com.example', 443, false],
  ['notamazonaws.com', 443, false],
  ['s3.localhost.localstack.cloud', 443, false],
  ['localhost', 80, false],
];

test.each(NAMES)('whether %s:%d is an API of AWS is %s', (host, port, isApi) => {
  expect(isAwsApi(host, port)).toBe(isApi);
});

test("a function's process with its own key and an emulator rejects the same names", () => {
  const file = JSON.stringify(join(ROOT, 'local/lambda/runtimes/node/network.cjs'));
  const script = `JSON.stringify(${JSON.stringify(NAMES)}.map(([host, port]) => require(${file}).isRejected(host, port)))`;
  const env = {
    AWS_ENDPOINT_URL: 'http://127.0.0.1:1',
    CUSTOM_RESOURCE_KIT_NETWORK: JSON.stringify({ routes: {}, awsApis: AWS_APIS }),
    CUSTOM_RESOURCE_KIT_PHRASES: JSON.stringify(PROCESS_PHRASES),
  };

  const rejected = execFileSync(process.execPath, ['-p', script], { env, encoding: 'utf8' });

  expect(JSON.parse(rejected)).toEqual(NAMES.map(([, , isApi]) => isApi));
});

test('the Python module has the same pattern', () => {
  const source = readFileSync(join(ROOT, 'python/custom_resource_kit/_aws_guard.py'), 'utf8');
  const [, literals = ''] = /^_AWS_HOST = \(\n(.*?)^\)/ms.exec(source) ?? [];

  expect([...literals.matchAll(/r"(.*)"/g)].map(([, part]) => part).join('')).toBe(AWS_HOST);
});
