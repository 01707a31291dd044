/** Which edits of `onCreate` need an `onUpdate`. test/emulators/moto/dropped-edits.moto.ts follows the advice. */
import { needsUpdate } from '../../../../lambda/aws-call/update/change';
import { TOKEN_REFERENCE, type SentCall, type SentCalls } from '../../../../src/wire/aws-call';

type Parameters = SentCall['parameters'];

const aCall = (parameters: Parameters, action = 'PutThing'): SentCall => ({ service: 'things', action, parameters });
const aResource = (create: SentCall, more: SentCalls = {}): SentCalls => ({
  identity: ['blue'],
  create,
  delete: aCall({}, 'DeleteThing'),
  ...more,
});
const check = (before: SentCalls, calls: SentCalls): boolean => needsUpdate({ before, calls, stackId: '', id: '' });

const token = { S: TOKEN_REFERENCE };
const CONDITION = {
  ConditionExpression: 'attribute_not_exists(#key) OR #token = :token',
  ExpressionAttributeNames: { '#key': 'id', '#token': 'token' },
  ExpressionAttributeValues: { ':token': token },
};
const put = (plan: string) => ({ Item: { plan: { S: plan } } });
const putNew = (plan: string) => ({ ...CONDITION, Item: { plan: { S: plan }, token } });
const set = (plan: string) => ({ UpdateExpression: 'SET plan = :p', ExpressionAttributeValues: { ':p': { S: plan } } });
const setNew = (plan: string) => ({
  ...CONDITION,
  UpdateExpression: 'SET plan = :p, #token = :token',
  ExpressionAttributeValues: { ':p': { S: plan }, ':token': token },
});
const putIf = (ConditionExpression: string, S: string) => ({
  ConditionExpression,
  ExpressionAttributeValues: { ':owner': { S } },
});

describe.each<[string, (body: string) => Parameters, (body: string) => Parameters]>([
  ['IfNoneMatch', (Body) => ({ Body }), (Body) => ({ Body, IfNoneMatch: '*' })],
  ['Overwrite', (Value) => ({ Value, Overwrite: true }), (Value) => ({ Value, Overwrite: false })],
  ["a row's condition and token", put, putNew],
  ['the same in UpdateItem', set, setNew],
  [
    'the same in a transaction',
    (plan) => ({ All: [{ Put: put(plan) }] }),
    (plan) => ({ All: [{ Put: putNew(plan) }] }),
  ],
  [
    "a condition's value",
    (Body) => ({ Body, ...putIf('a = :owner', 'x') }),
    (Body) => ({ Body, ...putIf('a = :owner', 'y') }),
  ],
  [
    'a nested client token',
    (Body) => ({ In: { Body, callerReference: 'a' } }),
    (Body) => ({ In: { Body, callerReference: 'b' } }),
  ],
  ['a token with another name', (Body) => ({ Body, Nonce: 'a' }), (Body) => ({ Body, Nonce: TOKEN_REFERENCE })],
])('%s', (_name, one, other) => {
  const [first, second] = [aResource(aCall(one('small'))), aResource(aCall(other('small')))];

  test('may change in both directions', () => {
    expect([check(first, second), check(second, first)]).toEqual([false, false]);
  });

  test('does not hide a new body', () => {
    const edited = aResource(aCall(other('large')));

    expect([check(first, edited), check(second, edited)]).toEqual([true, true]);
  });
});

test.each<[string, Parameters, Parameters]>([
  ['a flag', { IsOn: true }, { IsOn: false }],
  ["a row's attribute with a token's name", { Item: { requestId: { S: 'a' } } }, { Item: { requestId: { S: 'b' } } }],
  ["a row's attribute with a condition's name", { Item: { Expected: { S: 'a' } } }, { Item: { Expected: { S: 'b' } } }],
  [
    'a value that is both written and tested',
    { ...set('a'), ConditionExpression: 'plan <> :p' },
    { ...set('b'), ConditionExpression: 'plan <> :p' },
  ],
  ['a shorter list', { Tags: ['a', 'b'] }, { Tags: ['a'] }],
  ['another order', { Rules: ['a', 'b'] }, { Rules: ['b', 'a'] }],
  ['another empty member', { Action: { Allow: {} } }, { Action: { Block: {} } }],
  ['a string that contains the token', { Body: `a ${TOKEN_REFERENCE}` }, { Body: `b ${TOKEN_REFERENCE}` }],
  ['an UpdateExpression', setNew('small'), { ...setNew('small'), UpdateExpression: 'SET tier = :p, #token = :token' }],
])('%s needs onUpdate', (_name, old, edited) => {
  expect(check(aResource(aCall(old)), aResource(aCall(edited)))).toBe(true);
});

const [small, large] = [aCall({ Body: 'small' }), aCall({ Body: 'large' })];

test.each<[string, SentCalls, SentCalls, boolean]>([
  ['another action', aResource(small), aResource({ ...small, action: 'SetThing' }), true],
  ['a seed', aResource(small), aResource(large, { delete: undefined }), false],
  ['a call without identity', aResource(small), aResource(large, { identity: undefined }), false],
  ['a lookup', aResource(aCall({ Id: 'a' }, 'GetThing')), aResource(aCall({ Id: 'b' }, 'GetThing')), false],
  ['what the old onUpdate has written', aResource(small, { update: large }), aResource(large), false],
  ['the properties of another construct', {}, aResource(large), false],
  ["only S3's region", aResource(small), aResource({ ...small, region: 'eu-west-1' }), false],
])('%s (%#)', (_name, before, calls, expected) => {
  expect(check(before, calls)).toBe(expected);
});
