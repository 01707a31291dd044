/** The list functions: `Fn::Select`, `Fn::Split`, `Fn::GetAZs`, `Fn::Cidr` and `Fn::Length`. */
import { parseArguments, Intrinsic, evaluateList, evaluateString } from './intrinsic';
import { TemplateError } from '../value';

const select: Intrinsic = (argument, call) => {
  const message =
    'Template error: every Fn::Select object requires two parameters, the array index and the array to select from';
  const [index, list] = parseArguments(argument, call, { message, lengths: [2] });

  const position = Number(evaluateString(index, call, { message, at: '/0' }));
  const member = evaluateList(list, call, { message, at: '/1' })[position];
  if (member === undefined) {
    throw new TemplateError(
      call.path,
      `Template error: Fn::Select cannot select nonexistent value at index ${position}`,
    );
  }
  return member;
};

const split: Intrinsic = (argument, call) => {
  const message =
    'Template error: every Fn::Split object requires two parameters, ' +
    '(1) a string delimiter and (2) a string to be split or a function that returns a string to be split.';
  const [delimiter, source] = parseArguments(argument, call, { message, lengths: [2] });
  if (typeof delimiter !== 'string') throw new TemplateError(call.path, message);
  return evaluateString(source, call, { message, at: '/1' }).split(delimiter);
};

/**
 * Returns three zones for every region.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-getavailabilityzones.html
 */
const getAZs: Intrinsic = (argument, call) => {
  const region =
    evaluateString(argument, call, {
      message: 'Template error: Fn::GetAZs requires the name of a region or an empty string',
    }) || call.scope.region;
  return ['a', 'b', 'c'].map((zone) => region + zone);
};

const cidr: Intrinsic = (argument, call) => {
  const message =
    'Template error: every Fn::Cidr object requires two or three parameters, an ipBlock, a count and cidrBits';
  const [block, count, bits] = parseArguments(argument, call, { message, lengths: [2, 3] });

  const given = evaluateString(block, call, { message, at: '/0' });
  const blocks = allocateBlocks(
    given,
    Number(evaluateString(count, call, { message, at: '/1' })),
    bits === undefined ? undefined : Number(evaluateString(bits, call, { message, at: '/2' })),
  );
  if (blocks === undefined) {
    throw new TemplateError(call.path, `Template error: Fn::Cidr cannot allocate the requested blocks from ${given}`);
  }
  return blocks;
};

const length: Intrinsic = (argument, call) =>
  evaluateList(argument, call, { message: 'Template error: Fn::Length requires a list' }).length;

export const listFunctions: readonly [string, Intrinsic][] = [
  ['Fn::Select', select],
  ['Fn::Split', split],
  ['Fn::GetAZs', getAZs],
  ['Fn::Cidr', cidr],
  ['Fn::Length', length],
];

const ADDRESS_BITS = 32;
/** The maximum number of blocks that one `Fn::Cidr` may request. */
const MAX_COUNT = 256;
/** The number of host bits in each block if the template omits it, which gives /24 blocks. */
const DEFAULT_HOST_BITS = 8;

/** @returns the first `count` blocks with `hostBits` host bits, or undefined if they do not fit in `block` */
function allocateBlocks(block: string, count: number, hostBits = DEFAULT_HOST_BITS): string[] | undefined {
  const match = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})\/(\d{1,2})$/.exec(block);
  const numbers = match?.slice(1).map(Number) ?? [];
  const prefix = numbers[4];
  const octets = numbers.slice(0, 4);
  if (prefix === undefined || prefix > ADDRESS_BITS || octets.some((octet) => octet > 255)) return undefined;
  if (!Number.isInteger(count) || count < 1 || count > MAX_COUNT) return undefined;
  if (!Number.isInteger(hostBits) || hostBits < 1 || hostBits > ADDRESS_BITS - prefix) return undefined;

  const size = 2 ** hostBits;
  const capacity = 2 ** (ADDRESS_BITS - prefix) / size;
  if (count > capacity) return undefined;

  const address = octets.reduce((sum, octet) => sum * 256 + octet, 0);
  const first = address - (address % 2 ** (ADDRESS_BITS - prefix));
  const suffix = `/${ADDRESS_BITS - hostBits}`;
  return Array.from({ length: count }, (_, index) => formatAddress(first + index * size) + suffix);
}

function formatAddress(address: number): string {
  return [2 ** 24, 2 ** 16, 2 ** 8, 1].map((unit) => Math.floor(address / unit) % 256).join('.');
}
