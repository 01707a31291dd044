/**
 * Whatever fails, under every reading of what AWS does not document: a folder holds exactly the files that
 * the stack says.
 */
import * as fc from 'fast-check';
import { aLife, connect, Life } from './folder-life';
import { DEFAULT_VARIANTS, VARIANTS } from '../../../../local/cloudformation/protocol/variants';
import { TinyS3 } from '../../../fakes/tiny-s3';

/** `FOLDER_LIVES=1000` for a thorough run. */
const LIVES = Number(process.env.FOLDER_LIVES ?? 24);
/** The same lives every time; another number tries others. */
const SEED = Number(process.env.LIVES_SEED ?? 20_261_224);
/** Most of a life is waiting. */
const AT_ONCE = 16;
const TIMEOUT_MILLISECONDS = 1_200_000;

// The runtime listens for crashes of its process in each invocation, and here they share one.
const listeners = process.getMaxListeners();
beforeAll(() => void process.setMaxListeners(0));
afterAll(() => void process.setMaxListeners(listeners));

test(
  'random lives of folders',
  async () => {
    const s3 = await TinyS3.start();
    const client = connect(s3);
    const lives = [...fc.sample(aLife, { numRuns: LIVES, seed: SEED }).entries()];
    const problems: string[] = [];
    const worker = async (): Promise<void> => {
      for (let next = lives.pop(); next !== undefined && problems.length === 0; next = lives.pop()) {
        const [index, steps] = next;
        const problem = await new Life(s3, client, index, VARIANTS[index % VARIANTS.length] ?? DEFAULT_VARIANTS).play(
          steps,
        );
        if (problem !== undefined) problems.push(`life ${index}: ${problem}`);
      }
    };
    try {
      await Promise.all(Array.from({ length: AT_ONCE }, worker));
    } finally {
      await s3.close();
    }
    expect(problems.join('\n\n')).toBe('');
  },
  TIMEOUT_MILLISECONDS,
);
