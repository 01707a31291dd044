/** Tables of named rules, with which the planners decide an Update. The first rule that applies decides. */

export interface Rule<Facts, Decision> {
  /** The Update logs it. */
  readonly name: string;
  /** @returns undefined if the rule does not apply */
  decide(facts: Facts): Decision | undefined;
}

export interface Table<Facts, Decision> {
  readonly rules: readonly Rule<Facts, Decision>[];
  /** Decides if no rule applies. */
  readonly otherwise: { readonly name: string; decide(facts: Facts): Decision };
}

export function applyFirst<Facts, Decision>(
  { rules, otherwise }: Table<Facts, Decision>,
  facts: Facts,
): { readonly decision: Decision; readonly rule: string } {
  for (const rule of rules) {
    const decision = rule.decide(facts);
    if (decision !== undefined) return { decision, rule: rule.name };
  }
  return { decision: otherwise.decide(facts), rule: otherwise.name };
}
