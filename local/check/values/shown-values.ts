/** Words values for the report, and learns from examples, outputs and things which of them are secret. */
import { Difference, Snapshot } from './compare';
import { isFlag, ReportSecrets } from './report-secrets';
import { shorten, shortenPair } from './shorten';
import { Example } from '../model/subject';

/** The names of properties, outputs and fields whose values the report does not show. */
const SECRET_NAME = /secret|passw|pwd|passphrase|token|credential|(api|access|private|signing).?key/i;

/** The last part of a path such as `outputs.accessKeyId`. It identifies a key, and the stack's events show it. */
const KEY_ID = /[^.]*key[_-]?id$/i;

export class ShownValues {
  private readonly secrets = new ReportSecrets();
  private readonly propertyValues = new Set<string>();
  private hasSecretOutputs = false;

  constructor(examples: readonly Example[]) {
    for (const { properties } of examples) {
      this.hideSecretsIn(properties);
      for (const [, value] of listScalars(properties)) this.propertyValues.add(value);
    }
  }

  hideSecretsIn(value: unknown): void {
    this.secrets.addValues(listScalars(value).flatMap(([path, scalar]) => (isSecretName(path) ? [scalar] : [])));
  }

  /** The ID and the properties are visible in the stack even with `NoEcho`, and the report is useless without them. */
  hideOutputs({ outputs, noEcho }: NonNullable<Snapshot['response']>, id: string): void {
    this.hideSecretsIn(outputs);
    if (!noEcho) return;
    this.hasSecretOutputs = true;
    const values = listScalars(outputs).map(([, value]) => value);
    this.secrets.addValues(values.filter((value) => value !== id && !this.propertyValues.has(value)));
  }

  describe({ path, expected, actual, isPartial }: Difference, instead: string): string {
    const name = path.join('.');
    if (actual === undefined && path[0] === 'outputs') return `${name} is missing.`;
    const hasOnlyFlags = [expected, actual].every((value) => value === undefined || isFlag(value));
    const isSecret = (soundsSecret(name) && !hasOnlyFlags) || (this.hasSecretOutputs && path[0] === 'outputs');
    if (isSecret) return `${name} differs from its value ${instead}.`;

    const [extra, lacking] = [actual, expected].map((members) => (Array.isArray(members) ? members.length : 0));
    if (isPartial && lacking === 0) return `${name} has ${this.show(actual)}, which it does not have ${instead}.`;
    if (isPartial && extra === 0) return `${name} lacks ${this.show(expected)}, which it has ${instead}.`;

    const [shown, wanted] = shortenPair(this.toJson(actual), this.toJson(expected));
    return `${name} ${isPartial ? 'has' : 'is'} ${shown}, but ${wanted} ${instead}.`;
  }

  mask(message: string): string {
    return this.secrets.mask(message);
  }

  private show(value: unknown): string {
    return shorten(this.toJson(value));
  }

  /** Masks before it escapes and before anything is shortened, because a secret is no longer recognized afterwards. */
  private toJson(value: unknown): string {
    if (value === undefined) return 'missing';
    return JSON.stringify(value, (key, member: unknown) => {
      if (soundsSecret(key) && !isFlag(member)) return '***';
      return typeof member === 'string' ? this.mask(member) : member;
    });
  }
}

/** `SecretName` names a secret, but does not hold one. `SecretUsername` may hold one. */
export function isSecretName(path: string): boolean {
  return soundsSecret(path.replace(/[^.]*(?<!user_?)name$/i, ''));
}

function soundsSecret(path: string): boolean {
  return SECRET_NAME.test(path.replace(KEY_ID, ''));
}

/** Lists the strings and numbers in a value, each with its dotted path. */
export function listScalars(value: unknown, path = ''): (readonly [string, string])[] {
  if (typeof value === 'string' || typeof value === 'number') return [[path, String(value)]];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) => listScalars(member, `${path}.${key}`));
}
