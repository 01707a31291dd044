/** Which things the runtime deletes after a failure, and which it reports as orphaned. */
import type { CreateRequest } from '../../../../lambda/runtime';
import { UNKNOWN } from '../../../../src/wire';
import { fails } from '../../../support/recording-handler';
import { aCreate, anUpdate } from '../../../support/requests';
import { digest, fingerprint } from '../default-id';
import { aParsedRequest, Environment, type Handlers } from '../environment';

const [A, B] = [{ name: 'a' }, { name: 'b' }];
const CREATE = aParsedRequest(aCreate, { ResourceProperties: A });
/** The thing "b" has replaced "a", and the stack goes back. */
const RETURN = aParsedRequest(anUpdate, {
  PhysicalResourceId: `b~~${fingerprint(B)}~~${digest(A)}~~a`,
  OldResourceProperties: B,
  ResourceProperties: A,
});

let environment: Environment;
beforeEach(() => {
  environment = new Environment();
});

/** A handler whose `create` records these IDs, and is interrupted between the two lists. */
const interruptedBetween = (early: readonly string[], late: readonly string[]): Handlers => ({
  create: async ({ checkpoint }: CreateRequest) => {
    for (const id of early) await checkpoint(id, String);
    environment.interrupt();
    for (const id of late) await checkpoint(id, String);
    throw new Error('aborted');
  },
});

describe('after an interruption, the runtime', () => {
  test('leaves the thing in the response to CloudFormation, and deletes the others', async () => {
    const response = await environment.handle(CREATE, interruptedBetween(['first', 'a'], ['late']));

    expect(response).toMatchObject({ PhysicalResourceId: 'a', Reason: expect.stringContaining('"first"') });
    expect(environment.deleted).toEqual(['first', 'late']);
  });

  test('names a thing that the stack may have retained, and does not delete it', async () => {
    const response = await environment.handle(RETURN, interruptedBetween(['a'], []));

    expect(response).toMatchObject({ Status: 'FAILED', Reason: expect.stringContaining('"a"') });
    expect(environment.deleted).toEqual([]);
  });

  test('logs a thing that it cannot delete, and goes on with the next', async () => {
    const methods = { ...interruptedBetween([], ['one', 'two']), delete: fails('denied') };

    const response = await environment.handle(CREATE, methods);

    expect(response.PhysicalResourceId).toBe(UNKNOWN);
    expect(environment.alerts.join()).toMatch(/"one".*"two"/);
  });
});

test('a failed replacement deletes its new thing, and names only the retained one as spared', async () => {
  const create = async ({ checkpoint }: CreateRequest) => {
    for (const id of ['a', 'new']) await checkpoint(id, String);
    throw new Error('no capacity');
  };

  const response = await environment.handle(RETURN, { create });

  expect(environment.deleted).toEqual(['new']);
  expect(response).toMatchObject({ Reason: expect.stringContaining('"a"') });
  expect(response).toMatchObject({ Reason: expect.not.stringContaining('"new"') });
});

test('a pending result fails at once if the handler has no poll, because nothing could finish it', async () => {
  const create = () => ({ physicalResourceId: 'a', pending: 'restoring' });

  expect(await environment.handle(CREATE, { create })).toMatchObject({ Status: 'FAILED', PhysicalResourceId: 'a' });
});
