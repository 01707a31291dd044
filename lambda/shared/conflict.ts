/** Recognizes an error which reports that a thing is in the way. python/custom_resource_kit/_named_confirm.py has the same words. */

/** The words of AWS's services, HTTP, databases, file systems and ownership checks. MySQL only says `CREATE USER failed`. */
export const CONFLICT_WORDS = [
  'already|exists|EEXIST|taken|in.?use(?!r)|for deletion',
  'conflict|duplicate|unique|concurrent(?!exec)|(?<!wait)condition|CREATE \\w+ failed|\\b(?:409|412)\\b',
  'belongs to(?! a different)|owned by|another owner|not (?:the |its )?own',
].join('|');

/** This is a guess, so it may only prevent a deletion, or choose advice. */
export function reportsConflict(message: string): boolean {
  return new RegExp(CONFLICT_WORDS, 'i').test(message);
}
