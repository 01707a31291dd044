/** Upgrades the stacks that earlier versions have deployed to an emulator, as test/released/emulator has stored them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { CreateStackCommand } from '@aws-sdk/client-cloudformation';
import { DynamoDBClient, GetItemCommand, PutItemCommand } from '@aws-sdk/client-dynamodb';
import { cloudFormation, settled } from './support/emulator';
import { UserProject } from '../../docs/readme/user-project';
import { synth, synthTakeovers, TAKEN_OVER } from '../../released/emulator/app';

const DEPLOYED = join(__dirname, '../../released/emulator/deployed');
const CLI = join(__dirname, '../../../lib-node/local/cli/main.js');
const ENDPOINT = process.env.AWS_ENDPOINT_URL ?? '';
const ROW = { TableName: 'released-orders', Key: { id: { S: 'first' } } };

const TAKEOVERS = readdirSync(DEPLOYED).filter((version) => version.endsWith('-takeovers'));
const OTHERS = readdirSync(DEPLOYED).filter((version) => !TAKEOVERS.includes(version));

const project = new UserProject();
const dynamoDb = new DynamoDBClient();

afterAll(() => project.remove());

/** @returns the path of the state file */
async function restore(version: string): Promise<string> {
  const read = (name: string): string => readFileSync(join(DEPLOYED, version, name), 'utf8');
  const state = join(project.folder, `${version}.json`);
  project.write(`${version}.json`, read('state.json').replace('ENDPOINT', ENDPOINT));

  const templates = JSON.parse(read('emulator.json').replaceAll('STATE_FILE', pathToFileURL(state).href));
  for (const [StackName, template] of Object.entries(templates)) {
    await cloudFormation.send(new CreateStackCommand({ StackName, TemplateBody: JSON.stringify(template) }));
    expect(await settled(StackName)).toBe('CREATE_COMPLETE');
  }
  return state;
}

async function readColour(): Promise<unknown> {
  const headers = { 'x-amz-target': 'AmazonSSM.GetParameter', 'content-type': 'application/x-amz-json-1.1' };
  const response = await fetch(ENDPOINT, { method: 'POST', headers, body: '{"Name":"released-colour"}' });
  return JSON.parse(await response.text()).Parameter?.Value;
}

test.each(OTHERS)('a state file of %s finds its emulator, and keeps its data there', async (version) => {
  const state = await restore(version);
  await dynamoDb.send(new PutItemCommand({ TableName: ROW.TableName, Item: ROW.Key }));
  const run = async (command: string, colour: string, ...options: readonly string[]) => {
    const assembly = synth(join(project.folder, colour), colour);
    const { status } = await project.run([CLI, command, assembly, '--state', state, ...options]);
    return [status, await readColour()];
  };

  expect(await run('deploy', 'green', '--force-rollback')).toEqual([1, 'blue']);
  expect(await run('deploy', 'blue')).toEqual([0, 'blue']);
  expect(await run('deploy', 'green')).toEqual([0, 'green']);
  expect((await dynamoDb.send(new GetItemCommand(ROW))).Item).toEqual(ROW.Key);

  expect(await run('destroy', 'green')).toEqual([0, undefined]);
  await expect(dynamoDb.send(new GetItemCommand(ROW))).rejects.toMatchObject({ name: 'ResourceNotFoundException' });
});

test.each(TAKEOVERS)('the tables that %s has taken over stay until a deployment succeeds', async (version) => {
  const state = await restore(version);
  const rows = TAKEN_OVER.map((TableName) => ({ TableName, Key: ROW.Key }));
  for (const { TableName, Key } of rows) await dynamoDb.send(new PutItemCommand({ TableName, Item: Key }));
  const assembly = synthTakeovers(join(project.folder, version));
  const run = async (command: string) => {
    const { status } = await project.run([CLI, command, assembly, '--state', state]);
    const replies = await Promise.allSettled(rows.map(async (row) => dynamoDb.send(new GetItemCommand(row))));
    return [status, replies.filter((reply) => reply.status === 'fulfilled' && reply.value.Item).length];
  };

  expect(await run('destroy')).toEqual([0, 2]);
  expect(await run('deploy')).toEqual([0, 2]);
  expect(await run('destroy')).toEqual([0, 0]);
});
