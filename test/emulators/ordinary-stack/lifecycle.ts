/**
 * Creates, updates and destroys the stack of `app.ts` with the built CLI. test/emulators/ministack and
 * test/emulators/moto judge the result.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { synthesize } from './app';
import { LOCAL_PREFIX } from '../../../local/cloudformation/events/stack-event';
import { toRecord } from '../../../local/shared/json';
import { records } from '../../local/cli/support/run-cli';

const run = promisify(execFile);
const CLI = join(__dirname, '../../../lib-node/local/cli/main.js');

/** What `handler/things.py` reads of each kind. */
type Readings = Readonly<Record<string, unknown>>;

/** What AWS would have after each deployment. */
export function predict(version: 1 | 2): Readings {
  const description = `version ${version}`;
  return {
    SecretByName: description,
    SecretByArn: description,
    StringParameter: description,
    Table: `${version} indexes, 1 item`,
    TableV2: `${version} indexes, 1 item`,
    Bucket: `${version === 1 ? 'Off' : 'Enabled'}, 1 object`,
    Queue: `${10 * version} s, 1 message`,
    Topic: description,
    Key: description,
    UserPool: `${10 * version} characters`,
    Role: description,
    LogGroup: `${version === 1 ? 3 : 5} days`,
    EventBus: description,
    Function: description,
  };
}

export const ALL_MISSING: Readings = Object.fromEntries(Object.keys(predict(1)).map((kind) => [kind, 'missing']));

export interface Step {
  /** What the emulator has afterwards. The function exists only while a command runs, so it is always missing. */
  readonly existing: Readings;
  /** What the handlers have read. */
  readonly seen: Readings;
  /** The constructs that the output names as a stand-in or an orphan, sorted. */
  readonly named: readonly string[];
}

/**
 * @param python has botocore
 * @throws an error with the CLI's output, if a command fails
 */
export async function playLifecycle(
  endpoint: string,
  python: string,
  ...options: readonly string[]
): Promise<Record<'created' | 'updated' | 'destroyed', Step>> {
  const cwd = mkdtempSync(join(tmpdir(), 'ordinary-'));
  let ids: Readings = {};
  const play = async (command: 'deploy' | 'destroy', version: 1 | 2): Promise<Step> => {
    if (command === 'deploy') synthesize(join(cwd, 'cdk.out'), version);
    const words = [command, 'cdk.out', '--state', 'local.json', '--endpoint', endpoint, '--python', python, '--json'];
    const { stdout } = await run(process.execPath, [CLI, ...words, ...options], { cwd }).catch((error: unknown) => {
      throw new Error(`${toRecord(error).stdout}${toRecord(error).stderr}`);
    });
    const lines = records(stdout);
    const outputs = toRecord(lines.at(-1)?.outputs);
    ids = { ...ids, ...selectOutputs(outputs, 'Id') };
    const env = { ...process.env, AWS_ENDPOINT_URL: endpoint, AWS_DEFAULT_REGION: 'us-east-1' };
    const direct = await run(python, ['-B', join(__dirname, 'handler/things.py'), JSON.stringify(ids)], { env });
    const named = lines
      .filter(({ reason }) => String(reason).startsWith(LOCAL_PREFIX))
      .map(({ logicalId }) => String(logicalId).replace(/[\dA-F]{8}$/, ''));
    return { existing: JSON.parse(direct.stdout), seen: selectOutputs(outputs, 'Seen'), named: named.sort() };
  };
  try {
    return { created: await play('deploy', 1), updated: await play('deploy', 2), destroyed: await play('destroy', 2) };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

function selectOutputs(outputs: Readings, prefix: string): Readings {
  const selected = Object.entries(outputs).filter(([name]) => name.startsWith(prefix));
  return Object.fromEntries(selected.map(([name, value]) => [name.slice(prefix.length), value]));
}
