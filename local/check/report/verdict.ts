/**
 * Decides what a check has shown, for `checkHandler` and the CLI alike. The first row that fits counts.
 *
 * | the check has seen                                                              | verdict   | exit code |
 * |---------------------------------------------------------------------------------|-----------|-----------|
 * | a broken rule, whatever else is missing                                         | bug       | 1         |
 * | an obstacle, or an example that it could not create and delete                  | unchecked | 2         |
 * | a thing of its own that the handler's Delete has left, with that rule opted out | bug       | 1         |
 * | anything else, even with skipped rules                                          | no-bug    | 0         |
 *
 * play/attempt.ts decides what is an obstacle.
 */
import { CheckResult, Verdict } from '../model/result';

export function decideVerdict({ broken, obstacles, passed, leftovers }: Omit<CheckResult, 'verdict'>): Verdict {
  if (broken.length > 0) return 'bug';
  if (obstacles.length > 0 || !passed.includes('create')) return 'unchecked';
  return leftovers.length > 0 ? 'bug' : 'no-bug';
}
