/** One AWS call: the cold start of `AwsCall`'s function beside that of aws-cdk-lib's AwsCustomResource. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { SimulatedAws } from '../../test/fakes/simulated-aws';
import type { Figure, Measure } from '../support/figure';
import { medians } from '../support/median';

const run = promisify(execFile);

const ROOT = join(__dirname, '..', '..');
const THEIRS =
  'node_modules/aws-cdk-lib/custom-resource-handlers/dist/custom-resources/aws-custom-resource-handler/index.js';
const call = { service: 'secrets-manager', action: 'RotateSecret', parameters: { SecretId: 'db' } };

const SUBJECTS = [
  { name: 'this package, AwsCall', file: 'assets/aws-call/index.js', properties: { create: call } },
  {
    name: 'CDK AwsCustomResource, without installLatestAwsSdk',
    file: THEIRS,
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
        const answer = aws.calls.at(-1)?.parameters.Status;
        if (aws.actions[0] !== 'RotateSecret' || answer !== 'SUCCESS')
          throw new Error(`expected a call and a success, got ${JSON.stringify(aws.calls)}`);
        return took;
      }),
      runs,
    );
    return [
      {
        name: 'one AWS call, from the start of the process',
        unit: 'ms',
        how: 'the functions that ship, with the SDK in files, as Lambda has it; the call and the answer go to an HTTP server on loopback',
        goal: 'no more than AwsCustomResource',
        rows: SUBJECTS.map(({ name }, index) => ({ subject: name, value: times[index] })),
      },
    ];
  } finally {
    await aws.close();
  }
};
