/** Declares the tests that play random stories against one language. */
import * as fc from 'fast-check';
import { clock } from './clock';
import { CEILINGS, CEILINGS_OF_MOVES, CEILINGS_WITHOUT_MARK, CEILINGS_WITHOUT_ROLLBACK } from './exceptions';
import type { Language } from './handlers';
import { Lifecycle } from './lifecycle';
import { Moves } from './moves/lifecycle';
import { aMoveStory } from './moves/story';
import { aStory } from './story';
import { SEED } from '../../support/fuzz';
import { checkReach, Tally } from '../../support/tally';

/** The number of lifecycles with rollback. Half as many more have no mark, a quarter no rollback, and half as many moves. */
const NAMED_LIFECYCLES = Number(process.env.NAMED_LIFECYCLES ?? 100);
/** Enough for 10,000 lifecycles on a slow machine. */
const TIMEOUT_MILLISECONDS = 1_800_000;

export function testStories(name: string, language: Language): void {
  // A spy would record every call.
  const { now } = Date;
  beforeEach(() => void (Date.now = clock.now));
  afterEach(() => void (Date.now = now));

  const playAll = async (kind: Parameters<typeof aStory>[0], numRuns: number, tally: Tally): Promise<void> => {
    const property = fc.asyncProperty(aStory(kind), async (story) => {
      const lifecycle = new Lifecycle(story, language);
      const problems = await lifecycle.play();
      if (problems.length > 0) throw new Error([problems.join('; '), ...lifecycle.trace].join('\n'));
      tally.add(lifecycle.exceptions);
    });

    await fc.assert(property, { numRuns, seed: SEED, unbiased: true });
    tally.check();
  };

  test(
    `${name}: with rollback, a named handler never changes another owner's thing, and never deletes the current one`,
    async () =>
      playAll(
        { rollsBack: true, hasMark: true },
        NAMED_LIFECYCLES,
        new Tally(`lifecycles of a named thing in ${name}`, CEILINGS),
      ),
    TIMEOUT_MILLISECONDS,
  );

  test(
    `${name}: without a mark, it does so only to a reused name, or after apply has overwritten a thing that find has missed`,
    async () =>
      playAll(
        { rollsBack: true, hasMark: false },
        Math.ceil(NAMED_LIFECYCLES / 2),
        new Tally('more without a mark', CEILINGS_WITHOUT_MARK),
      ),
    TIMEOUT_MILLISECONDS,
  );

  test(
    `${name}: without rollback, it changes no other owner's thing either, and loses its own only in the listed ways`,
    async () =>
      playAll(
        { rollsBack: false, hasMark: true },
        Math.ceil(NAMED_LIFECYCLES / 4),
        new Tally('more without rollback', CEILINGS_WITHOUT_ROLLBACK),
      ),
    TIMEOUT_MILLISECONDS,
  );

  test(
    `${name}: moves and adoptions lose no live thing, and a forgotten line takes no other`,
    async () => {
      const tally = new Tally('more with moves', CEILINGS_OF_MOVES);
      const taken = new Set<string>();
      const property = fc.asyncProperty(aMoveStory, async (story) => {
        const moves = new Moves(story, language);
        const problem = await moves.play();
        if (problem !== undefined) throw new Error([problem, ...moves.trace].join('\n'));
        tally.add(moves.exceptions);
        moves.taken.forEach((how) => taken.add(how));
      });

      await fc.assert(property, { numRuns: Math.ceil(NAMED_LIFECYCLES / 2), seed: SEED, unbiased: true });
      tally.check();
      // A runtime that fails every move would lose nothing either.
      checkReach(new Set(['moves here', 'moves within', 'adopts'].filter((how) => !taken.has(how))));
    },
    TIMEOUT_MILLISECONDS,
  );
}
