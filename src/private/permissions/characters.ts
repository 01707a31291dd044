/** Estimates how many characters a part of a policy has after CloudFormation has put in names and ARNs. */

/**
 * Longest values of pseudo parameters in any partition:
 * https://docs.aws.amazon.com/general/latest/gr/rande.html
 */
const PSEUDO_PARAMETERS: Readonly<Record<string, number>> = {
  'AWS::Partition': 'aws-us-gov'.length,
  'AWS::Region': 'us-isof-south-1'.length,
  'AWS::AccountId': '123456789012'.length,
  'AWS::URLSuffix': 'amazonaws.com.cn'.length,
};

/** Characters of a name that CloudFormation chose, and of an ARN with one. Longer ones are rare. */
const NAME = 64;
const ARN = 130;

/** Counts as IAM does, without white space. @param part resolved as far as it can be at synth */
export function charactersOf(part: unknown): number {
  if (typeof part !== 'object' || part === null) return JSON.stringify(part).length;
  if (Array.isArray(part)) return 2 + sum(part.map((element) => charactersOf(element) + 1));
  const entries = Object.entries(part);
  const [[name, argument] = ['', undefined]] = entries;
  if (entries.length === 1 && name === 'Ref') return PSEUDO_PARAMETERS[String(argument)] ?? NAME;
  if (entries.length === 1 && name === 'Fn::Join' && Array.isArray(argument) && Array.isArray(argument[1])) {
    return sum(argument[1].map(charactersOf));
  }
  if (entries.length === 1 && name.startsWith('Fn::')) return ARN;
  return 2 + sum(entries.map(([key, value]) => key.length + 4 + charactersOf(value)));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
