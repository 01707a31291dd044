/** Follows the two remedies of docs/operate/renaming.md that most users need. renaming.nightly.test.ts has the rest. */
import type { Stack } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { aUser, aUserProvider, follow, KEPT, World } from './renaming-support';
import { removeTemporaryFolders } from '../../src/support';

let world: World;
beforeEach(() => void (world = new World()));
afterEach(async () => world.close());
afterAll(removeTemporaryFolders);

test('a stack is split in two deployments, after a rollback', async () => {
  const Shop = (stack: Stack) => aUser(new Construct(stack, 'Users'), 'Bob');
  const Data = (stack: Stack) => aUser(stack, 'Bob');
  const moving = { Shop, Data: (stack: Stack) => follow("stackName: 'Shop', path", { bob: Data(stack) }) };
  await world.start({ Shop });
  expect(await world.fail({ Shop, Data })).toMatch(/that of UsersBob\w+ in the stack Shop\..* call movedFrom/);

  await world.rollBack(moving);
  await world.deploy(moving, ['Data']);
  await world.deploy({ Shop: aUserProvider, Data });

  await world.expectOwner('Data');
}, 120_000);

test('a hand-made thing is adopted, after a rollback', async () => {
  const Shop = (stack: Stack) => aUser(stack, 'Bob');
  const adopting = { Shop: (stack: Stack) => follow('adopt()', { orders: Shop(stack) }) };
  world.edit({ ...KEPT, role: 'admin', mark: 'Ask Ann.' });

  await world.rollBack(adopting);
  expect(world.read()).toMatchObject({ role: 'reader', mark: expect.stringContaining('-stack/Shop/') });
  expect(await world.fail({ Shop })).toMatch(/has no ownership mark.* add Things.of\(resource\).adopt\(\)/);

  await world.deploy(adopting);
  await world.deploy({ Shop });

  await world.expectOwner('Shop');
}, 120_000);
