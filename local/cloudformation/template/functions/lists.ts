/** Functions around lists: `Fn::Select`, `Fn::Split`, `Fn::GetAZs`, `Fn::Cidr`, `Fn::Length`. */
import { argumentList, Intrinsic, listArgument, textArgument } from './intrinsic';
import { TemplateError } from '../value';

const select: Intrinsic = (argument, call) => {
  const words =
    'Template error: every Fn::Select object requires two parameters, the array index and the array to select from';
  const [index, list] = argumentList(argument, call, { words, lengths: [2] });
  const position = Number(textArgument(index, call, { words, at: '/0' }));
  const member = listArgument(list, call, { words, at: '/1' })[position];
  if (member === undefined)
    throw new TemplateError(
      call.path,
      `Template error: Fn::Select cannot select nonexistent value at index ${position}`,
    );
  return member;
};

const split: Intrinsic = (argument, call) => {
  const words =
    'Template error: every Fn::Split object requires two parameters, ' +
    '(1) a string delimiter and (2) a string to be split or a function that returns a string to be split.';
  const [delimiter, text] = argumentList(argument, call, { words, lengths: [2] });
  if (typeof delimiter !== 'string') throw new TemplateError(call.path, words);
  return textArgument(text, call, { words, at: '/1' }).split(delimiter);
};

/** Three zones in every region. https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference-getavailabilityzones.html */
const getAZs: Intrinsic = (argument, call) => {
  const region =
    textArgument(argument, call, {
      words: 'Template error: Fn::GetAZs requires the name of a region or an empty string',
    }) || call.scope.region;
  return ['a', 'b', 'c'].map((zone) => region + zone);
};

const cidr: Intrinsic = (argument, call) => {
  const words =
    'Template error: every Fn::Cidr object requires two or three parameters, an ipBlock, a count and cidrBits';
  const [block, count, bits] = argumentList(argument, call, { words, lengths: [2, 3] });
  const given = textArgument(block, call, { words, at: '/0' });
  const blocks = cidrBlocks(
    given,
    Number(textArgument(count, call, { words, at: '/1' })),
    bits === undefined ? undefined : Number(textArgument(bits, call, { words, at: '/2' })),
  );
  if (blocks === undefined)
    throw new TemplateError(call.path, `Template error: Fn::Cidr cannot cut these blocks from ${given}`);
  return blocks;
};

const length: Intrinsic = (argument, call) =>
  listArgument(argument, call, { words: 'Template error: Fn::Length requires a list' }).length;

export const listFunctions: readonly [string, Intrinsic][] = [
  ['Fn::Select', select],
  ['Fn::Split', split],
  ['Fn::GetAZs', getAZs],
  ['Fn::Cidr', cidr],
  ['Fn::Length', length],
];

const ADDRESS_BITS = 32;
/** Most blocks that one `Fn::Cidr` may ask for. */
const MAX_COUNT = 256;
/** Host bits of each block when the template does not say: /24. */
const DEFAULT_HOST_BITS = 8;

/** @returns the first `count` blocks with `hostBits` host bits; undefined = `block` holds not so many */
function cidrBlocks(block: string, count: number, hostBits = DEFAULT_HOST_BITS): string[] | undefined {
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
  return Array.from({ length: count }, (_, index) => dotted(first + index * size) + suffix);
}

function dotted(address: number): string {
  return [2 ** 24, 2 ** 16, 2 ** 8, 1].map((unit) => Math.floor(address / unit) % 256).join('.');
}
