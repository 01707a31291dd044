/**
 * Resolves `{{resolve:secretsmanager:secret-id:SecretString:json-key:version-stage:version-id}}` in an emulator.
 *
 * No error contains a secret's value, or the emulator's message, which could quote it.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/dynamic-references-secretsmanager.html
 */
import { Emulator } from './emulator';
import { toRecord, tryParseJson } from '../../../shared/json';

const REFERENCE = /\{\{resolve:secretsmanager:(.*?)\}\}/g;

/** `arn:PARTITION:secretsmanager:REGION:ACCOUNT:secret:NAME` */
const ARN_SEGMENTS = 7;

interface SecretReference {
  readonly secretId: string;
  /** Only an ARN has one. */
  readonly region?: string;
  readonly jsonKey?: string;
  readonly versionStage?: string;
  readonly versionId?: string;
}

export function hasSecretReference(value: string): boolean {
  return value.search(REFERENCE) >= 0;
}

/**
 * Replaces each reference in a string.
 *
 * @param region where a secret's name is looked up
 * @throws if a secret cannot be read
 */
export async function resolveSecretReferences(value: string, region: string, emulator: Emulator): Promise<string> {
  const secrets = new Map<string, string>();
  for (const [reference, segments = ''] of value.matchAll(REFERENCE)) {
    secrets.set(reference, await readSecret(parseReference(segments), region, emulator));
  }

  // With a function, `$` in a secret has no special meaning.
  return value.replace(REFERENCE, (reference) => secrets.get(reference) ?? reference);
}

/** An empty segment is the same as an omitted one. */
function parseReference(reference: string): SecretReference {
  const segments = reference.split(':');
  const idSegments = segments.splice(0, reference.startsWith('arn:') ? ARN_SEGMENTS : 1);
  const [field = 'SecretString', jsonKey, versionStage, versionId] = segments.map((segment) => segment || undefined);
  if (field !== 'SecretString') throw new Error(`Only SecretString can follow the secret's ID, got "${field}".`);

  return { secretId: idSegments.join(':'), region: idSegments[3], jsonKey, versionStage, versionId };
}

async function readSecret(reference: SecretReference, defaultRegion: string, emulator: Emulator): Promise<string> {
  const { secretId, region = defaultRegion, jsonKey, versionStage, versionId } = reference;
  const request = { SecretId: secretId, VersionStage: versionStage, VersionId: versionId };
  const response = await emulator.ask('secretsmanager', region, 'secretsmanager.GetSecretValue', request);

  const { SecretString: secret } = toRecord(response);
  if (typeof secret !== 'string') {
    const version = versionId ?? versionStage ?? 'AWSCURRENT';
    throw new Error(`The emulator has no secret "${secretId}" with a string in the version ${version}.`);
  }
  if (jsonKey === undefined) return secret;

  const member = new Map(Object.entries(toRecord(tryParseJson(secret)))).get(jsonKey);
  if (member === undefined) throw new Error(`The secret "${secretId}" has no JSON key "${jsonKey}".`);
  return typeof member === 'string' ? member : JSON.stringify(member);
}
