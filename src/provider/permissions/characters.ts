/** Estimates the length of part of a policy after CloudFormation has substituted names and ARNs. */

/**
 * The longest value of each pseudo parameter in any partition.
 *
 * @see https://docs.aws.amazon.com/general/latest/gr/rande.html
 */
const PSEUDO_PARAMETERS: Readonly<Record<string, number>> = {
  'AWS::Partition': 'aws-us-gov'.length,
  'AWS::Region': 'us-isof-south-1'.length,
  'AWS::AccountId': '123456789012'.length,
  'AWS::URLSuffix': 'amazonaws.com.cn'.length,
};

/** The assumed lengths of a name that CloudFormation generates, and of an ARN with one. Longer values are rare. */
const NAME = 64;
const ARN = 130;

/**
 * Counts characters as IAM does, without white space.
 *
 * @param part resolved as far as is possible during synthesis
 */
export function estimateCharacters(part: unknown): number {
  if (typeof part !== 'object' || part === null) return JSON.stringify(part).length;
  if (Array.isArray(part)) return 2 + sum(part.map((element) => estimateCharacters(element) + 1));

  const entries = Object.entries(part);
  const [[name, argument] = ['', undefined]] = entries;
  if (entries.length === 1 && name === 'Ref') return PSEUDO_PARAMETERS[String(argument)] ?? NAME;
  if (entries.length === 1 && name === 'Fn::Join' && Array.isArray(argument) && Array.isArray(argument[1])) {
    return sum(argument[1].map(estimateCharacters));
  }
  if (entries.length === 1 && name.startsWith('Fn::')) return ARN;
  return 2 + sum(entries.map(([key, value]) => key.length + 4 + estimateCharacters(value)));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
