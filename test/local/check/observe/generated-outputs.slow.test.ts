import { randomUUID } from 'node:crypto';
import * as z from 'zod';
import { defineHandler } from '../../../../lambda/runtime';
import type { CheckHandlerOptions, CustomResourceRequest } from '../../../../local';
import { defineResource } from '../../../../src/contract';
import { createPlainHandler } from '../support/plain';
import { check, skipAllBut } from '../support/run';

type Output = (event: CustomResourceRequest, stored: string) => unknown;

/** The service generates a secret for each webhook. */
async function checkOutput(onUpdate: Output, options: Partial<CheckHandlerOptions> = {}, onCreate = returnStored) {
  const secrets = new Map<string, string>();
  const handler = createPlainHandler((event) => {
    if (event.RequestType === 'Delete') return void secrets.delete(event.PhysicalResourceId);
    const id = event.RequestType === 'Create' ? randomUUID() : event.PhysicalResourceId;
    const stored = secrets.get(id) ?? `whsec_${randomUUID()}`;
    secrets.set(id, stored);
    const output = event.RequestType === 'Create' ? onCreate : onUpdate;
    return { PhysicalResourceId: id, Data: { signingKey: output(event, stored) } };
  });
  const examples = [{ url: 'a' }, { url: 'b' }];
  const observe = (id: string) => secrets.has(id);
  return check(handler, { examples, observe, skip: skipAllBut('update', 'rollback'), ...options });
}

const returnStored: Output = (_event, stored) => stored;
const nameAfterStack: Output = ({ StackId, ResourceProperties }) =>
  `${StackId.split('/')[1]}-${ResourceProperties.url}`;

test('an Update that blanks a generated output passes, with a warning that leads to the recipe', async () => {
  const { verdict, warnings, report } = await checkOutput(() => '');

  expect(verdict).toBe('no-bug');
  expect(warnings).toEqual([
    'An Update in place blanks the output "signingKey". The resources that use it would receive that value. Return ' +
      'the current one. If the service shows it only once, store it, as docs/recipes/secret-shown-once.md shows.',
  ]);
  expect(report).toContain(warnings[0]);
});

test.each<[string, Output]>([
  ['an empty list', () => []],
  ['a placeholder', () => 'unchanged'],
  ['a mask', () => 'whsec_********'],
])('an Update that returns %s for it gets a warning without the value', async (_name, onUpdate) => {
  const { verdict, warnings } = await checkOutput(onUpdate);

  expect([verdict, warnings]).toEqual(['no-bug', [expect.stringContaining('"signingKey"')]]);
  expect(warnings.join()).not.toMatch(/unchanged|whsec/);
});

test.each<[string, Output, Output]>([
  ['the stored value', returnStored, returnStored],
  ['the time, in whole days', () => new Date().toISOString().slice(0, 10), returnStored],
  ["a value from the stack's name, as a Create does", nameAfterStack, nameAfterStack],
  ['an empty value, as a Create does', () => '', () => ''],
])('an Update that returns %s gets no warning', async (_name, onUpdate, onCreate) => {
  expect(await checkOutput(onUpdate, {}, onCreate)).toMatchObject({ verdict: 'no-bug', warnings: [] });
});

test('an output in `ignore` gets no warning', async () => {
  expect((await checkOutput(() => '', { ignore: ['signingKey'] })).warnings).toEqual([]);
});

test('an Update that blanks an output which is not generated breaks a rule', async () => {
  const result = await checkOutput(
    () => '',
    {},
    () => 'fixed',
  );

  expect(result).toMatchObject({ verdict: 'bug', rules: ['update'] });
});

describe('a rollback that generates an output again', () => {
  const options = { examples: [{ size: 1 }, { size: 2 }], skip: skipAllBut('rollback', 'failed-update') };
  const generate = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, randomUUID()]));
  const listNamed = (warnings: readonly string[]) =>
    warnings.flatMap((warning) => /^A rollback changes the secret output "(.+?)"/.exec(warning)?.[1] ?? []);

  test('passes, with one warning that has no value', async () => {
    const { verdict, warnings, report } = await checkOutput(() => `new_${randomUUID()}`);

    expect([verdict, warnings]).toEqual([
      'no-bug',
      [
        'A rollback changes the secret output "signingKey". The resources that use it keep the earlier value, which ' +
          'may no longer work. Generate it once, and return that value from every Update, as docs/write/secrets.md shows.',
      ],
    ]);
    expect(report).not.toMatch(/new_|whsec_/);
  });

  test.each(['rollback', 'failed-update'] as const)('is noticed by the rule %s alone', async (rule) => {
    const { warnings } = await checkOutput(() => randomUUID(), { skip: skipAllBut(rule) });

    expect(listNamed(warnings)).toEqual(['signingKey']);
  });

  test('gets no warning for an output in `ignore`', async () => {
    expect((await checkOutput(() => randomUUID(), { ignore: ['signingKey'] })).warnings).toEqual([]);
  });

  test('gets a warning without a contract only if the name sounds like a secret itself', async () => {
    const secrets = ['Password', 'api_key', 'db.token'];
    const others = ['revision', 'SecretName', 'SecretArn', 'secret_version_id', 'PasswordVersion', 'AccessKeyId'];
    const handler = defineHandler({
      apply: async () => ({ outputs: generate([...secrets, ...others]), noEcho: true }),
    });

    expect(listNamed((await check(handler, options)).warnings)).toEqual(secrets);
  });

  test.each([[['login']], [[]]] as const)(
    'gets a warning with a contract only for its secretOutputs %j',
    async (secretOutputs) => {
      const contract = defineResource({
        resourceType: 'Custom::User',
        properties: z.object({ size: z.number() }),
        outputs: { login: 'string', syncToken: 'string' },
        secretOutputs,
      });
      const handler = defineHandler(contract, {
        apply: async () => ({ outputs: { login: randomUUID(), syncToken: randomUUID() } }),
      });

      expect(listNamed((await check(handler, options)).warnings)).toEqual(secretOutputs);
    },
  );
});
