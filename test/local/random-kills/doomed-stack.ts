/** Runs the lifecycle of one stack while its provider's processes are killed at random moments. */
import { existsSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LocalCloudFormation, StackEvent, StackResult, VARIANTS } from '../../../local';
import { Exceptions } from '../../support/tally';
import { writeAssembly } from '../support/mini-assembly';

/** In how many of 1,000 lifecycles each exception may apply. The rates depend on the machine's speed. */
export const CEILINGS = {
  // A kill has struck the rollback, or the deletion of the stack. The stack's owner retries.
  'stuck-rollback': 100,
  'stuck-deletion': 250,
  // Deletions are killed too, and a cancelled Create may even start after its Delete.
  'orphan-after-delete': 100,
  // A thing that a killed replacement created remains until the replacement is retried.
  'orphan-replacement': 100,
};

type Exception = keyof typeof CEILINGS;

/** Returns a number from 0 up to, but not including, 1. */
export type Random = () => number;

/** Folders of bundled code. */
export interface Bundles {
  readonly provider: string;
  readonly responder: string;
}

/** The latest kill after a deployment starts. This is about as long as an undisturbed deployment takes. */
const LATEST_KILL_MS = 900;
/** The maximum number of kills per deployment. */
const MAX_KILLS = 3;
/** Share of operations that delete the stack. */
const DELETIONS = 0.2;
const SIZES = 6;
const THINGS = ['First', 'Second'];

export interface LifecycleResult {
  /** Results of every operation, oldest first. */
  readonly results: readonly StackResult[];
  readonly events: readonly StackEvent[];
  readonly kills: number;
  /** The IDs of things that a Create has created, and that still exist without a matching call of `delete`. */
  readonly forgotten: readonly string[];
  readonly exceptions: ReadonlySet<Exception>;
}

/**
 * @param deployments how many times the stack is created, updated or deleted with kills. An undisturbed deletion
 * follows.
 */
export async function runLifecycle(deployments: number, random: Random, bundles: Bundles): Promise<LifecycleResult> {
  const folder = mkdtempSync(join(tmpdir(), 'random-kills-'));
  const template = (): string =>
    writeAssembly({
      stacks: { Doomed: { template: randomTemplate(random, folder) } },
      assets: { ...bundles },
    });
  const cloudFormation = new LocalCloudFormation(template(), VARIANTS[Math.floor(random() * VARIANTS.length)]);
  const results: StackResult[] = [];
  let kills = 0;
  try {
    for (let deployment = 0; deployment < deployments; deployment += 1) {
      const killer = new Killer(cloudFormation, random);
      const result =
        random() < DELETIONS
          ? await cloudFormation.destroy()
          : await cloudFormation.deploy(undefined, { assembly: template() });
      kills += killer.stop();
      results.push(result, ...(await repair(cloudFormation, result)));
    }
    results.push(await cloudFormation.destroy());
    await cloudFormation.lambda.idle();
  } finally {
    await cloudFormation.close();
  }
  const exceptions = new Exceptions<Exception>();
  for (const { status } of results) {
    exceptions.applyIf('stuck-rollback', status.endsWith('ROLLBACK_FAILED'));
    exceptions.applyIf('stuck-deletion', status === 'DELETE_FAILED');
  }
  return { results, events: cloudFormation.events, kills, forgotten: forgotten(folder, exceptions), exceptions };
}

/** Retries without kills, as the stack's owner would. */
async function repair(cloudFormation: LocalCloudFormation, { status }: StackResult): Promise<readonly StackResult[]> {
  switch (status) {
    case 'UPDATE_ROLLBACK_FAILED':
      return [await cloudFormation.continueUpdateRollback()];
    case 'DELETE_FAILED':
      return [await cloudFormation.destroy()];
    default:
      return [];
  }
}

/** Kills the provider's processes at random moments, until it is stopped. */
class Killer {
  private readonly timers: NodeJS.Timeout[];
  private kills = 0;

  constructor(
    private readonly cloudFormation: LocalCloudFormation,
    random: Random,
  ) {
    const count = Math.ceil(random() * MAX_KILLS);
    this.timers = Array.from({ length: count }, () => setTimeout(() => this.kill(), random() * LATEST_KILL_MS));
  }

  /** @returns how many processes were killed */
  stop(): number {
    for (const timer of this.timers) clearTimeout(timer);
    return this.kills;
  }

  private kill(): void {
    this.kills += this.cloudFormation.lambda.kill('provider');
  }
}

function randomTemplate(random: Random, folder: string): unknown {
  const code = (key: string): unknown => ({ S3Bucket: 'assets', S3Key: `${key}.zip` });
  const aFunction = {
    Type: 'AWS::Lambda::Function',
    Properties: { Handler: 'index.handler', Runtime: 'nodejs22.x', Timeout: 10, MemorySize: 256 },
  };
  const destination = { Destination: { 'Fn::GetAtt': ['Responder', 'Arn'] } };
  const things = THINGS.map((logicalId) => [
    logicalId,
    {
      Type: 'Custom::Thing',
      DependsOn: ['Config'],
      Properties: {
        ServiceToken: { 'Fn::GetAtt': ['Provider', 'Arn'] },
        ServiceTimeout: 60,
        name: random() < 0.5 ? 'one' : 'two',
        size: Math.floor(random() * SIZES),
        checkpoint: random() < 0.5,
      },
    },
  ]);
  return {
    Resources: {
      Provider: {
        ...aFunction,
        Properties: {
          ...aFunction.Properties,
          FunctionName: 'provider',
          Code: code('provider'),
          Environment: { Variables: { THINGS: folder } },
        },
      },
      Responder: { ...aFunction, Properties: { ...aFunction.Properties, Timeout: 60, Code: code('responder') } },
      Config: {
        Type: 'AWS::Lambda::EventInvokeConfig',
        Properties: {
          FunctionName: { Ref: 'Provider' },
          Qualifier: '$LATEST',
          MaximumRetryAttempts: 0,
          DestinationConfig: { OnFailure: destination, OnSuccess: destination },
        },
      },
      ...Object.fromEntries(things),
    },
  };
}

/** Finds orphaned things. A thing may remain if `delete` was called once for each Create of it. */
function forgotten(folder: string, exceptions: Exceptions<Exception>): readonly string[] {
  const file = join(folder, 'calls');
  const calls = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const things = readdirSync(folder).flatMap((name) => (name.startsWith('thing-') ? name.slice('thing-'.length) : []));
  return things.filter((id) => {
    const count = (call: string): number => calls.filter((line) => line === `${call} ${id}`).length;
    if (count('delete') < count('create')) return true;
    const isReplacement = count('delete') < count('create') + count('replace');
    exceptions.add(isReplacement ? 'orphan-replacement' : 'orphan-after-delete');
    return false;
  });
}
