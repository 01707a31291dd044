/** Parts that fail on the emulator: their verdicts, what is saved of them, and what stays. */
import { randomBytes } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import * as path from 'node:path';
import { PutObjectCommand } from '@aws-sdk/client-s3';
import { Account, PREFIX } from './account';
import { cleanUp } from './cleanup';
import { ENDPOINT, listResourceNames, workspace } from './command';
import { selectParts } from './parts';
import { type Part, playSession } from './session';
import { buildFunction, buildRoleAndLogs } from './templates';

/** Logs its request, and fails if the property `Fails` names its type. */
const CODE = `exports.handler = async (event) => {
  console.log(JSON.stringify(event));
  const Status = event.ResourceProperties.Fails === event.RequestType ? 'FAILED' : 'SUCCESS';
  const body = JSON.stringify({ ...event, Status, Reason: 'as requested', PhysicalResourceId: 'thing' });
  await fetch(event.ResponseURL, { method: 'PUT', body });
};`;

beforeAll(() => {
  for (const method of ['log', 'error'] as const) jest.spyOn(console, method).mockImplementation(() => undefined);
});

function buildTemplate(Fails: string): string {
  const Thing = { Type: 'Custom::Thing', Properties: { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] }, Fails } };
  const Function = buildFunction({ Code: { ZipFile: CODE } });
  return JSON.stringify({ Resources: { ...buildRoleAndLogs(), Function, Thing } });
}

/** Passes if its stack is created. */
function aPart(id: string, template: (account: Account, run: string) => Promise<string>): Part {
  const play: Part['play'] = async (account, { run, stackName }) => {
    const { StackStatus = '' } = await account.deploy(stackName, await template(account, run));
    return { id, result: StackStatus === 'CREATE_COMPLETE' ? 'passed' : 'FAILED', note: StackStatus };
  };
  return { id, group: 'cases', minutes: 1, cents: 1, usesLibrary: true, play };
}

async function nest(account: Account, Bucket: string, Body: string): Promise<string> {
  await account.s3.send(new PutObjectCommand({ Bucket, Key: 'nested.json', Body }));
  const Nested = {
    Type: 'AWS::CloudFormation::Stack',
    Properties: { TemplateURL: `${ENDPOINT}/${Bucket}/nested.json` },
  };
  return JSON.stringify({ Resources: { Nested } });
}

async function playAll(parts: readonly Part[], keep = false) {
  const [account, run] = [new Account(new AbortController().signal), `${PREFIX}${randomBytes(3).toString('hex')}`];
  const folder = path.join(workspace, run);
  const verdicts = await playSession(parts, { account, run, folder, keep });
  const readSaved = (id: string): string =>
    readdirSync(path.join(folder, id))
      .map((file) => readFileSync(path.join(folder, id, file), 'utf8'))
      .join('');
  return { account, run, verdicts, readSaved, results: verdicts.map(({ id, result }) => `${id} ${result}`) };
}

test.concurrent('a Delete that fails fails its part, and the cleanup still deletes the stack', async () => {
  const { run, results, readSaved } = await playAll([aPart('stuck', async () => buildTemplate('Delete'))]);

  expect(results).toEqual(['stuck FAILED', 'cleanup passed']);
  expect(readSaved('stuck')).toMatch(/\/Thing\tDELETE_FAILED\t.*as requested/);
  expect(await listResourceNames(run)).toEqual([]);
});

test.concurrent('the logs of a stack that was rolled back are saved without the ResponseURL', async () => {
  const { run, readSaved } = await playAll([aPart('failed', async () => buildTemplate('Create'))]);

  expect(readSaved('failed')).toContain('"ResponseURL":"[signed URL]"');
  expect(readSaved('failed')).not.toContain(ENDPOINT);
  expect(await listResourceNames(run)).toEqual([]);
});

// The emulator ignores a Delete that fails in a nested stack, so cleanup.test.ts covers that.
test.concurrent('the events and logs of a nested stack are saved', async () => {
  const nested = aPart('outer', async (account, run) => nest(account, run, buildTemplate('')));
  const failing: Part['play'] = async (account, target) => {
    await nested.play(account, target);
    throw new Error('unexpected');
  };

  const { run, results, readSaved } = await playAll([{ ...nested, play: failing }]);

  expect(results).toEqual(['outer FAILED', 'cleanup passed']);
  expect(readSaved('outer')).toMatch(/-outer-Nested\S*\/Thing\tCREATE_COMPLETE/);
  expect(readSaved('outer')).toContain('"RequestType":"Create"');
  expect(await listResourceNames(run)).toEqual([]);
});

test.concurrent('--keep leaves the failed stack and the bucket, until the printed command deletes them', async () => {
  const parts = [aPart('good', async () => buildTemplate('')), aPart('bad', async () => buildTemplate('Create'))];

  const { account, run, verdicts } = await playAll(parts, true);

  expect(verdicts.at(-1)?.note).toMatch(new RegExp(`^Kept what exists of ${run}-bad, .* --clean ${run}$`));
  const names = await listResourceNames(run);
  expect([run, `${run}-bad`, `${run}-good`].filter((name) => names.includes(name))).toEqual([run, `${run}-bad`]);
  await cleanUp(account, run);
  expect(await listResourceNames(run)).toEqual([]);
});

test.concurrent('an example that the CDK CLI cannot deploy fails, with what the CLI printed', async () => {
  const withoutBucket = selectParts('', 'table-rows').map(
    (part): Part => ({ ...part, play: async (account, target) => part.play(account, { ...target, run: 'missing' }) }),
  );

  const { verdicts } = await playAll(withoutBucket);

  expect(verdicts[0]).toMatchObject({
    result: 'FAILED',
    note: expect.stringMatching(/cdk exited with 1.*No bucket named 'missing'/s),
  });
});
