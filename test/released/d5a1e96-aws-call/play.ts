/**
 * Upgrades the `AwsCall`s that d5a1e96 has deployed. `play.ts store` deployed them in the first place, with
 * that version installed, from the assembly in `deployed/assembly`.
 */
import { deepStrictEqual } from 'node:assert';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

const STATE = path.join(__dirname, 'deployed/state.json');
const isStoring = process.argv[2] === 'store';
const listSecrets = (suffix: number): string[] =>
  [`fixed-${suffix}`, `listed-${suffix}`, `returned-${suffix}`, 'setting'];

const secrets = new Set(isStoring ? [] : listSecrets(1));
const changes: string[] = [];

const secretsManager = createServer((request, response) => void text(request).then((body) => {
  const action = String(request.headers['x-amz-target']).replace('secretsmanager.', '');
  const { Name, SecretId = Name } = JSON.parse(body);
  if (action !== 'DescribeSecret') changes.push(action);
  if (secrets.has(SecretId) === (action === 'CreateSecret')) {
    const error = action === 'CreateSecret' ? 'ResourceExistsException' : 'ResourceNotFoundException';
    return response.writeHead(400).end(JSON.stringify({ __type: error }));
  }
  if (action === 'CreateSecret') secrets.add(SecretId);
  if (action === 'DeleteSecret') secrets.delete(SecretId);
  return response.end(JSON.stringify({ Name: SecretId }));
}));

async function main(): Promise<void> {
  await once(secretsManager.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = secretsManager.address() as AddressInfo;
  let isLastToFail = true;
  const options: ConstructorParameters<typeof LocalCloudFormation>[1] = {
    lambda: { environment: { AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`, AWS_EC2_METADATA_DISABLED: 'true' } },
    pauseScale: 0.01,
    failures: ({ logicalId, operation }) =>
      (isLastToFail && logicalId === 'Last' && operation === 'Update' ? 'no capacity' : undefined),
  };
  const cloudFormation = isStoring
    ? new LocalCloudFormation(path.join(__dirname, 'deployed/assembly'), options)
    : await LocalCloudFormation.load(STATE, options);
  const deploy = async (assembly: string, status: string, suffix: number, count: number, rule: string) => {
    changes.length = 0;
    const result = await cloudFormation.deploy(undefined, { assembly: path.join(__dirname, assembly) });
    console.log(['d5a1e96-aws-call', rule, result.status, result.reason].join(' | '));
    deepStrictEqual(
      [result.status, [...secrets].sort(), changes.length, result.outputs.Name],
      [status, listSecrets(suffix), count, `returned-${suffix}`],
    );
  };
  try {
    if (isStoring) {
      await deploy('deployed/assembly', 'CREATE_COMPLETE', 1, 4, 'the things are created');
      return await cloudFormation.save(STATE);
    }
    await deploy('same', 'UPDATE_ROLLBACK_COMPLETE', 1, 0, 'a failed upgrade changes nothing');
    isLastToFail = false;
    await deploy('same', 'UPDATE_COMPLETE', 1, 0, 'the upgrade changes nothing');
    await deploy('shorter', 'UPDATE_COMPLETE', 1, 0, 'an Update of every resource changes nothing');
    await deploy('renamed', 'UPDATE_COMPLETE', 2, 6, 'three things are replaced');
    deepStrictEqual([(await cloudFormation.destroy()).status, [...secrets]], ['DELETE_COMPLETE', []]);
  } finally {
    await cloudFormation.close();
  }
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
