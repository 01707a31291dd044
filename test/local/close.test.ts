/** `close()` at any moment: of a function's start, of a request, of a rollback. */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { writeAssembly } from './support/mini-assembly';
import { LocalCloudFormation } from '../../local';

/** `MOMENTS=200` for a thorough run. */
const MOMENTS = Number(process.env.MOMENTS ?? 20);
const AT_THE_SAME_TIME = 4;

/** A deployment is over by then. */
const LATEST_MS = 200;

/** Far from any time-out of a function, with room for a busy machine. */
const AT_ONCE_MS = 30_000;

/** A custom resource that fails, so that its function is called on the way back, too. */
function anAssembly(): string {
  const Provider = {
    Type: 'AWS::Lambda::Function',
    Properties: {
      Code: { S3Bucket: 'assets', S3Key: 'thing.zip' },
      Handler: 'index.handler',
      Runtime: 'nodejs22.x',
      Timeout: 90,
    },
  };
  const Thing = {
    Type: 'Custom::Thing',
    Properties: { ServiceToken: { 'Fn::GetAtt': ['Provider', 'Arn'] }, Do: 'fail' },
  };
  return writeAssembly({
    assets: { thing: join(__dirname, 'support/handlers/thing') },
    stacks: { Demo: { template: { Resources: { Provider, Thing } } } },
  });
}

/** @returns how long `close()` took, in milliseconds */
async function closeAfter(assembly: string, delayMs: number): Promise<number> {
  const cloudFormation = new LocalCloudFormation(assembly, { lambda: { runtimeClient: 'bootstrap' } });
  const deployment = cloudFormation.deploy().catch(() => undefined);
  await delay(delayMs);
  const begun = performance.now();
  await cloudFormation.close();
  const tookMs = performance.now() - begun;
  await deployment;
  return tookMs;
}

test(`returns at once at ${MOMENTS} random moments of a deployment`, async () => {
  const assembly = anAssembly();
  const moments = Array.from({ length: MOMENTS }, () => Math.random() * LATEST_MS);
  const slow: string[] = [];

  const closeOneByOne = async (): Promise<void> => {
    for (let delayMs = moments.pop(); delayMs !== undefined; delayMs = moments.pop()) {
      const tookMs = await closeAfter(assembly, delayMs);
      if (tookMs > AT_ONCE_MS) slow.push(`after ${delayMs} ms it took ${tookMs} ms`);
    }
  };
  await Promise.all(Array.from({ length: AT_THE_SAME_TIME }, closeOneByOne));

  expect(slow).toEqual([]);
}, 120_000);

test('returns although a failure rule of the test never does', async () => {
  const cloudFormation = new LocalCloudFormation(anAssembly(), {
    failures: async () => new Promise(() => undefined),
  });
  const deployment = expect(cloudFormation.deploy()).rejects.toThrow(
    new Error('closed while an operation was under way'),
  );
  while (cloudFormation.events.length < 2) await delay(1);

  await cloudFormation.close();

  await deployment;
});
