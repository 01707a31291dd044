/** Saves what explains a failure, before the cleanup deletes it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import type { StackEvent } from '@aws-sdk/client-cloudformation';
import { paginateFilterLogEvents } from '@aws-sdk/client-cloudwatch-logs';
import type { Account } from './account';
import { maskSignedUrls } from '../../lambda/shared/secrets';

/** Lines reach CloudWatch Logs some seconds after they were written. */
const DELIVERY_SECONDS = 15;

/** An emulator's URL has no signature, so only the name of its field shows what it is. */
const NAMED_URL = /(ResponseURL\W+)http[^\s"'\\]+/g;

export function maskResponseUrls(text: string): string {
  return maskSignedUrls(text).replace(NAMED_URL, '$1[signed URL]');
}

/** Writes `events.log`, and a file for each log group. @returns a sentence that tells where they are */
export async function saveEvidence(account: Account, stackName: string, folder: string): Promise<string> {
  const events = await account.allEvents(stackName);
  if (events.length === 0) return `There are no events or logs, because CloudFormation has no stack ${stackName}.`;
  const save = (name: string, lines: readonly string[]): void =>
    writeFileSync(path.join(folder, `${name}.log`), lines.map((line) => `${maskResponseUrls(line)}\n`).join(''));
  mkdirSync(folder, { recursive: true });
  save('events', [...events].sort((one, other) => Number(one.Timestamp) - Number(other.Timestamp)).map(formatEvent));

  if (!account.isEmulator) await account.wait(DELIVERY_SECONDS);
  for (const group of new Set(events.flatMap(listLogGroups))) {
    const lines = await readLog(account, group);
    if (lines.length > 0) save(group.replace(/^\//, '').replace(/[^\w.-]/g, '-'), lines);
  }
  return `Its events and logs are in ${folder}`;
}

function formatEvent(event: StackEvent): string {
  const { Timestamp, StackName, LogicalResourceId, ResourceStatus, PhysicalResourceId, ResourceStatusReason } = event;
  const resource = `${StackName}/${LogicalResourceId}`;
  return [Timestamp?.toISOString(), resource, ResourceStatus, PhysicalResourceId, ResourceStatusReason].join('\t');
}

function listLogGroups({ ResourceType, PhysicalResourceId: id }: StackEvent): readonly string[] {
  if (!id) return [];
  if (ResourceType === 'AWS::Lambda::Function') return [`/aws/lambda/${id}`];
  return ResourceType === 'AWS::Logs::LogGroup' ? [id] : [];
}

/** Returns the lines of each state machine's log, once all of them have arrived. */
export async function readStateMachineLogs(
  account: Account,
  stackName: string,
): Promise<readonly (readonly string[])[]> {
  const groups = [...new Set((await account.allEvents(stackName)).flatMap(listLogGroups))];
  const ofStateMachines = groups.filter((group) => group.startsWith('/aws/vendedlogs/states/'));
  return account.waitFor("the end of an execution in each state machine's log", async () => {
    const logs = await Promise.all(ofStateMachines.map(async (group) => readLog(account, group)));
    return logs.every((lines) => lines.some((line) => line.includes('ExecutionSucceeded'))) ? logs : undefined;
  });
}

/** The log group may not exist: a function has its default one only if it is configured with no other. */
async function readLog({ logs: client }: Account, logGroupName: string): Promise<readonly string[]> {
  const lines: string[] = [];
  try {
    for await (const { events = [] } of paginateFilterLogEvents({ client, stopOnSameToken: true }, { logGroupName })) {
      lines.push(
        ...events.map(
          ({ timestamp = 0, message = '' }) => `${new Date(timestamp).toISOString()}\t${message.trimEnd()}`,
        ),
      );
    }
  } catch (error) {
    if (!(error instanceof Error && error.name === 'ResourceNotFoundException')) throw error;
  }
  return lines;
}
