import { defineHandler, type Properties } from '../../../lambda/runtime';
import { checkHandler } from '../../../local';

test.each(['owner', 'shortOwner'] as const)('a handler whose read returns its %s as the mark passes', async (form) => {
  const items = new Map<string, Properties & { readonly mark: string }>();
  let created = 0;
  const handler = defineHandler({
    replaceOn: ['region'],
    create: (request) => {
      const { properties, owns } = request;
      const own = [...items].find(([, { mark, region }]) => owns(mark) && region === properties.region);
      const id = own?.[0] ?? `item-${(created += 1)}`;
      items.set(id, { ...properties, mark: request[form] });
      return { physicalResourceId: id };
    },
    update: (request) => {
      if (!items.has(request.physicalResourceId)) throw new Error('There is no such item.');
      items.set(request.physicalResourceId, { ...request.properties, mark: request[form] });
    },
    read: ({ physicalResourceId }) => {
      const item = items.get(physicalResourceId);
      return item && { properties: { region: item.region, size: item.size }, mark: item.mark };
    },
    delete: ({ physicalResourceId }) => void items.delete(physicalResourceId),
  });

  const examples = [
    { region: 'eu', size: 1 },
    { region: 'eu', size: 2 },
    { region: 'us', size: 2 },
  ];
  const { warnings } = await checkHandler(handler, { examples });

  expect([warnings, items.size]).toEqual([[], 0]);
});
