/**
 * Recognizes secret outputs that a result has not declared. `NoEcho` covers all outputs of a resource, so a harmless
 * one must not count. python/custom_resource_kit/_secret_outputs.py has the same rules.
 */
import type { Data } from './flatten';
import { isSecretName } from '../../../src/wire/secret-names';
import { isPlain, parseJson } from '../values';

/** A shorter string would occur in harmless outputs. */
const MIN_LENGTH = 4;

const PUBLIC_VALUE = /^(?:arn:|true$|false$|$)/;
const HOST = /^[a-z\d-]+(?:\.[a-z\d-]+)+(?::\d+)?$/;

/** @param masked what `listSecretStrings` has found in the values that were passed to `mask` */
export function hasSecretOutput(data: Data = {}, masked: readonly string[] = []): boolean {
  return Object.entries(data).some(([name, values]) => [values].flat().some((value) => isSecret(name, value, masked)));
}

/**
 * | the output                                   | is secret |
 * |----------------------------------------------|-----------|
 * | is an ARN, a boolean or empty                | no        |
 * | has a secret's name, or is a masked string   | yes       |
 * | is a host                                    | no        |
 * | contains a masked string, also as a URL does | yes       |
 */
function isSecret(name: string, value: string, masked: readonly string[]): boolean {
  if (PUBLIC_VALUE.test(value)) return false;
  if (isSecretName(name) || masked.includes(value)) return true;
  if (HOST.test(value)) return false;

  const decoded = value.replace(/(?:%[\da-f]{2})+/gi, (bytes) =>
    Buffer.from(bytes.replaceAll('%', ''), 'hex').toString(),
  );
  return masked.some((secret) => value.includes(secret) || decoded.includes(secret));
}

/** Lists a masked string itself, and the members with a secret's name. Those of a database's secret include its host. */
export function listSecretStrings(secret: unknown): readonly string[] {
  const parsed = typeof secret === 'string' ? parseJson(secret) : secret;
  const members = Object.entries(isPlain(parsed) ? parsed : {}).filter(([name]) => isSecretName(name));
  const strings = [secret, ...members.map(([, member]) => member)].filter((value) => typeof value === 'string');
  return strings.map((value) => value.trim()).filter((value) => value.length >= MIN_LENGTH);
}
