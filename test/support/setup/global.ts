/** Runs once, before all test files. */
import { SEED } from '../fuzz';
import useOwnTemporaryFolder from '../temporary-folder';

export default function setUp(): void {
  useOwnTemporaryFolder();
  process.stderr.write(`\nFuzzers use FUZZ_SEED=${SEED}. Set another seed to play other cases.\n`);
}
