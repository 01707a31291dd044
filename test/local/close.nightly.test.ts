/** `close()` works at any moment: while a function starts, during a request, or during a rollback. */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import * as fc from 'fast-check';
import { writeAssembly } from './support/mini-assembly';
import { oneResource } from './support/one-resource';
import { LocalCloudFormation } from '../../local';
import { SEED } from '../support/fuzz';

/** Set `MOMENTS=200` for a thorough run. */
const MOMENTS = Number(process.env.MOMENTS ?? 20);

/** A moment is a delay after a stack event, so that a slow machine also reaches the late phases of a deployment. */
const moment = fc.record({ event: fc.integer({ min: 1, max: 12 }), delayMs: fc.nat(60) });

/** This is far longer than a test may run, so a `close()` that waits for a function's timeout fails the test. */
const FUNCTION_TIMEOUT_SECONDS = 900;

const CLOSED = { message: expect.stringContaining('closed') };

/** The custom resource fails, so that its function is also called during the rollback. */
function anAssembly(): string {
  const Provider = {
    Type: 'AWS::Lambda::Function',
    Properties: {
      FunctionName: 'provider',
      Code: { S3Bucket: 'assets', S3Key: 'thing.zip' },
      Handler: 'index.handler',
      Runtime: 'nodejs22.x',
      Timeout: FUNCTION_TIMEOUT_SECONDS,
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

/** Returns a promise, and the function that resolves it. */
function aSignal(): readonly [Promise<void>, () => void] {
  let fire = (): void => undefined;
  const fired = new Promise<void>((resolve) => {
    fire = resolve;
  });
  return [fired, fire];
}

const assembly = anAssembly();

test.concurrent.each(fc.sample(moment, { seed: SEED, numRuns: MOMENTS, unbiased: true }))(
  '$delayMs ms after event $event, close() ends the deployment and its processes',
  async ({ event, delayMs }) => {
    const [reached, reach] = aSignal();
    let events = 0;
    const cloudFormation = new LocalCloudFormation(assembly, {
      lambda: { runtimeClient: 'bootstrap' },
      onEvent: () => {
        events += 1;
        if (events === event) reach();
      },
    });
    const deployment = cloudFormation.deploy().then(
      ({ status }) => status,
      (error: unknown) => String(error),
    );
    await Promise.race([reached, deployment]);
    await delay(delayMs);

    await cloudFormation.close();

    expect(cloudFormation.lambda.kill('provider')).toBe(0);
    expect(await deployment).toMatch(/^ROLLBACK_COMPLETE$|closed/);
  },
);

test('close() does not wait for a function that never returns', async () => {
  const [started, start] = aSignal();
  const code = 'exports.handler = () => new Promise(() => { console.log("started"); setInterval(() => {}, 1000); });';
  const cloudFormation = new LocalCloudFormation(oneResource(code, { Timeout: FUNCTION_TIMEOUT_SECONDS }), {
    lambda: { log: ({ message }) => message.endsWith('started') && start() },
  });
  const deployment = expect(cloudFormation.deploy()).rejects.toMatchObject(CLOSED);
  await started;

  await cloudFormation.close();

  await deployment;
});

test('close() does not wait for a failure rule that never returns', async () => {
  const [called, call] = aSignal();
  const cloudFormation = new LocalCloudFormation(assembly, { failures: async () => new Promise(() => call()) });
  const deployment = expect(cloudFormation.deploy()).rejects.toMatchObject(CLOSED);
  await called;

  await cloudFormation.close();

  await deployment;
});
