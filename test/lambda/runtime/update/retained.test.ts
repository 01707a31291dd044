/** Whether a failed replacement deletes the thing that `create` has recorded. It may be one that the stack retained. */
import type { CreateRequest } from '../../../../lambda/runtime';
import { fails } from '../../../support/recording-handler';
import { anUpdate } from '../../../support/requests';
import { digest, fingerprint } from '../default-id';
import { aParsedRequest, Environment, finds, type Handlers } from '../environment';

const [BLUE, GREEN] = [{ name: 'blue' }, { name: 'green' }];
const withHistory = (id: string, replaced: string): string =>
  `${id}~~${fingerprint(GREEN)}~~${digest(BLUE)}~~${replaced}`;
const ASSIGNED = withHistory('db-2', 'db-1');

test.each<[string, string, Handlers['read'], string, boolean]>([
  ['an earlier thing stays if there is no read', ASSIGNED, undefined, 'db-1', false],
  ['an earlier thing stays if read ignores the ID', ASSIGNED, () => ({}), 'db-1', false],
  ['a thing with the ID of one that is gone is deleted', ASSIGNED, finds(), 'db-1', true],
  ['a thing with the name of one that is gone is deleted', withHistory('green', 'blue'), finds(), 'blue', true],
  ['a thing with the predicted ID stays if read finds it', 'green', finds('blue'), 'blue', false],
  ['a thing with the predicted ID stays if read throws', 'green', fails('throttled'), 'blue', false],
  ['a thing with the predicted ID is deleted if read misses it', 'green', finds(), 'blue', true],
  ['a thing with the predicted ID is deleted if there is no read', 'green', undefined, 'blue', true],
])('%s', async (_rule, PhysicalResourceId, read, id, isDeleted) => {
  const environment = new Environment();
  const request = aParsedRequest(anUpdate, {
    PhysicalResourceId,
    OldResourceProperties: GREEN,
    ResourceProperties: BLUE,
  });
  const create = async ({ checkpoint }: CreateRequest) => {
    await checkpoint(id, String);
    throw new Error('no capacity');
  };

  const response = await environment.handle(request, { create, read });

  expect(response).toMatchObject({ PhysicalResourceId, Reason: expect.stringContaining('no capacity') });
  expect(environment.deleted).toEqual(isDeleted ? [id] : []);
});
