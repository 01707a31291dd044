/**
 * The note for a replacement in the emulator. AWS has both resources until the cleanup, and a rollback returns to the old
 * one. The emulator deletes the old one at once, and its rollback is another replacement, which overwrites a retained one.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/using-cfn-updating-stacks-update-behaviors.html
 */
import { Emulator } from './emulator';
import { Declaration, EmulatorStack } from './emulator-stack';
import { toRecord } from '../../../shared/json';
import { isSameValue } from '../../template/value';
import { ResourceRequest } from '../resource-provider';

/** The types that hold data which no template has. A role or a task definition is created again as it was. */
const HOLDS_DATA = new RegExp(
  '::(Bucket|Table|GlobalTable|Queue|Stream|LogGroup|Repository|UserPool|Secret|Parameter|Key|HostedZone|' +
    'DBInstance|DBCluster|Database|Domain|FileSystem|TableBucket|BackupVault)$',
);

const OLD_IS_DELETED =
  'The emulator deleted the old resource with its data. AWS keeps it at least until the cleanup, for a rollback.';
const RETAINED_IS_EMPTY =
  'The emulator recreated the retained resource, which may have deleted its data. AWS keeps that.';

/**
 * ministack replaces a table without a name for these properties, but generates the same name again. It rejects that
 * change of a table with a name, as AWS does.
 */
export async function hasNewKeys({ Type, Properties }: Declaration, stack: EmulatorStack): Promise<boolean> {
  if (!Type.startsWith('AWS::DynamoDB::') || Properties.TableName !== undefined) return false;

  // Without a state file, only the emulator has the old properties.
  const old = (await stack.readResource())?.Properties ?? Properties;
  return ['KeySchema', 'LocalSecondaryIndexes'].some((name) => !isSameValue(old[name], Properties[name]));
}

/** Judges what the emulator has for the resource. A local function writes no logs there, so a log group is often empty. */
export async function mayHoldData(emulator: Emulator, request: ResourceRequest): Promise<boolean> {
  const { Type = '' } = (await emulator.getStack(request).readResource()) ?? {};
  if (Type !== 'AWS::Logs::LogGroup') return HOLDS_DATA.test(Type);

  const query = { logGroupName: await emulator.find(request), limit: 1 };
  const response = await emulator.ask('logs', request.stack.region, 'Logs_20140328.DescribeLogStreams', query);
  const { logStreams } = toRecord(response);
  return !Array.isArray(logStreams) || logStreams.length > 0;
}

/** @returns a note if this is the step that loses the data */
export function describeLostData({ type, phase }: ResourceRequest, isRetained: boolean): string | undefined {
  if (!HOLDS_DATA.test(type)) return undefined;
  if (phase === 'rollback') return isRetained ? RETAINED_IS_EMPTY : undefined;
  return isRetained ? undefined : OLD_IS_DELETED;
}
