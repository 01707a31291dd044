/** Parses the options that only the `check` command has. */
import { parsePairs } from './check-values';
import { ReadOptions } from './read-options';
import { findRequireProblem, findSkipProblem } from '../../check/run-check';
import { Variation } from '../../check/stack/stack-examples';
import { isRecord, tryParseJson } from '../../shared/json';
import { UsageError } from '../usage-error';

export function parseVariation(json: string, index: number): Variation {
  const variation = tryParseJson(json);
  if (!isRecord(variation)) {
    // The argument may contain a secret, so the error does not repeat it.
    const fix = `Quote it for the shell, as in --example '{"Name":"other"}'.`;
    throw new UsageError(`--example must be a JSON object, but number ${index + 1} is not. ${fix}`, 'check');
  }
  if ('ServiceToken' in variation) throw new UsageError('--example cannot change ServiceToken. Remove it.', 'check');
  return variation;
}

/** Parses the options that decide which rules must hold. */
export function parseRules(options: ReadOptions) {
  const [skip, required] = [parseSkip(options.values('skip')), options.values('require')];
  for (const rule of required) {
    const problem = findRequireProblem(rule, skip);
    if (problem !== undefined) throw new UsageError(`--require ${problem}.`, 'check');
  }
  return { skip, required };
}

function parseSkip(args: readonly string[]): Readonly<Record<string, string>> {
  const pairs = args.map((arg) => (arg.includes('=') ? arg : `${arg}=`));
  const skip = parsePairs('skip', pairs, /^[a-z-]+$/, 'lowercase letters and hyphens');
  for (const [rule, reason] of Object.entries(skip)) {
    const problem = findSkipProblem(rule, reason);
    if (problem !== undefined) throw new UsageError(`--skip ${problem}.`, 'check');
  }
  return skip;
}
