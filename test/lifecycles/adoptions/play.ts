/** Declares the test that plays random adoptions and moves against one language. */
import * as fc from 'fast-check';
import { Lifecycle } from './lifecycle';
import { aStory } from './story';
import { World } from './world';
import { SEED } from '../../support/fuzz';
import { checkReach } from '../../support/tally';
import type { Kind } from '../scenarios/handlers';

const ADOPTION_LIFECYCLES = Number(process.env.ADOPTION_LIFECYCLES ?? 60);
/** Enough for 10,000 lifecycles on a slow machine. */
const TIMEOUT_MILLISECONDS = 3_600_000;

export function testAdoptions(kind: Kind): void {
  test(
    `${kind.name}: adoptions and moves by ID lose, orphan and duplicate nothing, and get no stack stuck`,
    async () => {
      const unreached = new Set(['adopt', 'move to the other stack', 'move within the stack', 'remove the call']);
      const property = fc.asyncProperty(aStory, async (story) => {
        const world = new World(story, kind);
        const lifecycle = new Lifecycle(story, world);
        await lifecycle.play().catch((cause: unknown) => {
          throw new Error(world.trace.join('\n'), { cause });
        });
        lifecycle.deployed.forEach((name) => unreached.delete(name));
      });

      await fc.assert(property, { numRuns: ADOPTION_LIFECYCLES, seed: SEED, unbiased: true });
      checkReach(unreached);
    },
    TIMEOUT_MILLISECONDS,
  );
}
