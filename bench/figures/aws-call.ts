/** Measures the cold start of one AWS call, with `AwsCall` and with the AwsCustomResource of aws-cdk-lib. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { SimulatedAws } from '../../test/support/fakes/simulated-aws';
import type { Figure, Measure } from '../support/figure';
import { medians } from '../support/median';

const run = promisify(execFile);

const ROOT = join(__dirname, '..', '..');
const CDK_HANDLER =
  'node_modules/aws-cdk-lib/custom-resource-handlers/dist/custom-resources/aws-custom-resource-handler/index.js';
const call = { service: 'secrets-manager', action: 'RotateSecret', parameters: { SecretId: 'db' } };

const SUBJECTS = [
  { name: 'this package, AwsCall', file: 'assets/aws-call/index.js', properties: { create: call } },
  {
    name: 'CDK AwsCustomResource, without installLatestAwsSdk',
    file: CDK_HANDLER,
    properties: { InstallLatestAwsSdk: 'false', Create: JSON.stringify({ ...call, physicalResourceId: { id: 'db' } }) },
  },
];

export const measureAwsCall: Measure = async ({ runs, node }): Promise<readonly Figure[]> => {
  const aws = await SimulatedAws.start();
  try {
    const times = await medians(
      SUBJECTS.map(({ file, properties }) => async () => {
        aws.calls.length = 0;
        const args = [
          join(__dirname, '..', 'probes', 'aws-call.js'),
          join(ROOT, file),
          'handler',
          aws.endpoint,
          JSON.stringify(properties),
        ];
        const start = performance.now();
        await run(node, args, { env: { PATH: process.env.PATH, NODE_NO_WARNINGS: '1' } });
        const took = performance.now() - start;
        const status = aws.calls.at(-1)?.parameters.Status;
        if (aws.actions[0] !== 'RotateSecret' || status !== 'SUCCESS') {
          throw new Error(`The function did not call AWS and report success. Its calls: ${JSON.stringify(aws.calls)}`);
        }
        return took;
      }),
      runs,
    );
    return [
      {
        name: 'one AWS call, from the start of the process',
        unit: 'ms',
        how: 'the shipped functions, with the SDK as separate files, as in Lambda; the call and the response go to a loopback HTTP server',
        rows: SUBJECTS.map(({ name }, index) => ({ subject: name, value: times[index] })),
      },
    ];
  } finally {
    await aws.close();
  }
};
