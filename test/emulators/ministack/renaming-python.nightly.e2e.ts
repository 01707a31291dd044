/** Follows docs/operate/renaming.md with the named handler that docs/write/python-handlers.md prints. */
import { join } from 'node:path';
import type { Stack } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { ProviderHandler, ResourceProvider, TypedCustomResource } from '../../../src';
import { follow, KEPT, World } from '../../docs/readme/renaming-support';
import { findSample } from '../../docs/readme/run-sample';
import { aFolder, removeTemporaryFolders } from '../../src/support';

/** Each topic is a file on the server `db1`. */
const BROKER = `import json, os, pathlib
def locate(name): return pathlib.Path(os.environ["SERVERS"], "db1", name)
def find(name): return json.loads(locate(name).read_text()) if locate(name).exists() else None
def configure(name, **values): locate(name).write_text(json.dumps({**(find(name) or {}), **values}))
def delete(name): locate(name).unlink()
create = configure
`;

const folder = aFolder({ 'topic.py': findSample('write/python-handlers.md', 'py', '# topic.py'), 'broker.py': BROKER });
const world = new World();
afterAll(async () => world.close());
afterAll(removeTemporaryFolders);

function addProvider(scope: Construct): ResourceProvider {
  return ResourceProvider.getOrCreate(scope, 'Topics', {
    handler: ProviderHandler.fromPython(join(folder, 'topic.py')),
  });
}

function addTopic(scope: Construct): TypedCustomResource {
  const props = { provider: addProvider(scope), resourceType: 'Custom::Topic', properties: { name: 'bob' } };
  return new TypedCustomResource(scope, 'Bob', props);
}

test('a hand-made topic is adopted, and moves to another stack, each after a rollback', async () => {
  const Shop = (stack: Stack) => addTopic(new Construct(stack, 'Users'));
  const adopting = { Shop: (stack: Stack) => follow('adopt()', { orders: Shop(stack) }) };
  const moving = { Shop, Data: (stack: Stack) => follow("stackName: 'Shop', path", { bob: addTopic(stack) }) };
  const handMade = { ...KEPT, description: 'Ask Ann.' };
  world.edit(handMade);

  expect(await world.fail({ Shop })).toContain('add Things.of(resource).adopt()');
  await world.rollBack(adopting);
  await world.deploy(adopting);
  await world.deploy({ Shop });

  expect(await world.fail({ Shop, Data: addTopic })).toMatch(/in the stack Shop\..* call moved_?[fF]rom/);
  await world.rollBack(moving);
  await world.deploy(moving, ['Data']);
  await world.deploy({ Shop: addProvider, Data: addTopic });

  await world.expectOwner('Data');
});
