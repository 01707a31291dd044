/** After a contract gains a required property, the methods still get the values that the thing was created with. */
import * as fc from 'fast-check';
import { served } from './served';
import { anyProperties, LIBRARIES, type Shape, type Version } from './shapes';
import { defineHandler, type ResourceRequest } from '../../../lambda/runtime';
import { toRecord } from '../../../lambda/shared/values';
import { toSentProperties } from '../../../local/in-process/raw-events';
import { defineResource } from '../../../src/contract';
import { RUNS, SEED } from '../../support/fuzz';
import { useRequests } from '../../support/recording-handler';
import { SERVICE_TOKEN } from '../../support/requests';

const requests = useRequests();

/** Returns what the method has received. */
async function send(shape: Shape, version: Version, event: unknown): Promise<ResourceRequest | undefined> {
  let received: ResourceRequest | undefined;
  const record = (request: any): void => {
    received = request;
  };
  const contract = defineResource({ resourceType: 'Custom::DatabaseUser', properties: shape.schema(version) });

  await served(defineHandler(contract, { apply: record, delete: record })).handle(event);

  expect(requests.server.responses.at(-1)).toMatchObject({ Status: 'SUCCESS' });
  return received;
}

test.each(Object.entries(LIBRARIES))(
  'with %s, the other members of a Delete and of oldProperties equal those of the Create',
  async (_name, library) => {
    const shapes = anyProperties(library).map((shape) => ({ ...shape, [fc.toStringMethod]: () => shape.name }));

    const rule = fc.asyncProperty(shapes, async (shape) => {
      const toSent = (version: Version) => toSentProperties(toRecord(shape.value(version)), SERVICE_TOKEN);

      const create = await send(shape, 'first', requests.create(toSent('first')));
      const update = await send(shape, 'next', requests.update(toSent('first'), toSent('next')));
      const remove = await send(shape, 'next', requests.remove('bob', toSent('first')));

      expect(remove?.issues).not.toEqual([]);
      expect(remove?.properties).toEqual(create?.properties);
      expect(update?.oldProperties).toEqual(create?.properties);
    });

    await fc.assert(rule, { seed: SEED, numRuns: RUNS / 20 });
  },
);
