/** Picks the values of an example that may name its thing. */
import { isSecretName, listScalars } from './shown-values';
import { Example } from '../model/subject';

/** A property such as `SecretName` names a secret, but does not hold one. */
const IDENTIFIER_NAME = /(?:[nN]ame|[._]id|Id|[aA]rn)$/;
const ADDRESS_NAME = /host|url|endpoint|region|\bport$/i;
/** Such a property holds what a thing contains, which may be secret. */
const CONTENT_NAME = /(?:value|content|text|body|data|string)$/i;

/** Each costs a call of `observe`, which may be a slow command. */
const MAX_CANDIDATES = 24;

const MAX_SHOWN_VALUES = 4;
const MAX_SHOWN_LENGTH = 120;

export interface Candidate {
  /** The property's dotted path. */
  readonly path: string;
  readonly value: string;
  /** Whether the property is called `name`, or else ends in `name`. */
  readonly isName: boolean;
  /** Whether a handler may connect to it, so that a changed value would send a request elsewhere. */
  readonly isAddress: boolean;
}

/** Lists the values that may be the thing's ID, names first. Secrets and sentences are omitted. */
export function listCandidates(properties: object): readonly Candidate[] {
  const scalars = listScalars(properties).filter(
    ([path, value]) =>
      (/name$/i.test(path) ? /^.{1,1024}$/ : /^\S{1,1024}$|^[\w -]{1,256}$/).test(value) &&
      (IDENTIFIER_NAME.test(path) || !isSecretName(path)),
  );

  const name = [/^\.name$/i, /^\.\w*name$/i].find((pattern) => scalars.some(([path]) => pattern.test(path)));
  const candidates = scalars.map(([path, value]) => ({
    path: path.slice(1),
    value,
    isName: name?.test(path) === true,
    isAddress: ADDRESS_NAME.test(path) || value.includes('://'),
  }));
  return candidates.sort((one, other) => Number(other.isName) - Number(one.isName));
}

export function listPossibleIds(
  { properties }: Pick<Example, 'properties'>,
  unusedId: string,
  ownIds: readonly string[] = [],
): readonly string[] {
  const candidates = listCandidates(properties).filter(({ value, isName }) => isName || !ownIds.includes(value));
  return [...new Set([unusedId, ...candidates.map(({ value }) => value)])].slice(0, MAX_CANDIDATES + 1);
}

/** Names an example with the values by which a user can find its thing, such as `examples[0] (name "orders")`. */
export function describeExample({ label, properties }: Pick<Example, 'label' | 'properties'>): string {
  const shown = listCandidates(properties)
    .filter(({ path, value }) => !CONTENT_NAME.test(path) && value.length <= MAX_SHOWN_LENGTH)
    .map(({ path, value }) => `${path} ${JSON.stringify(shortenUrl(value))}`);
  const more = shown.length > MAX_SHOWN_VALUES ? ', ...' : '';
  return shown.length === 0 ? label : `${label} (${shown.slice(0, MAX_SHOWN_VALUES).join(', ')}${more})`;
}

/** Everything but the host may carry a password or a token. */
function shortenUrl(value: string): string {
  if (!value.includes('://')) return value;
  return URL.canParse(value) ? `${new URL(value).protocol}//${new URL(value).host}/...` : '...';
}
