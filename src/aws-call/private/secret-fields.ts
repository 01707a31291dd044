/** Warns of a field that looks like a secret, and that the stack's events would show. */
import { Construct } from 'constructs';
import { spellName } from '../../private/checks';
import { addWarning } from '../../private/warnings';
import { SentCall, SentCalls } from '../../wire/aws-call';

const endingWith = (...names: readonly string[]): RegExp => new RegExp(`(?:${names.join('|')})$`, 'i');

/** How AWS and jobs name the fields that hold a secret. */
const SECRET_NAME = endingWith(
  'Password|Passphrase|Token|Plaintext',
  'Secret(?:AccessKey|Binary|Code|Key|String|Value)?',
  '(?:Api|Auth|Stream)Key|PrivateKey\\w*|KeyMaterial',
  'ActivationCode|Base32StringSeed|BasicAuthCredentials|CustomerGatewayConfiguration',
  '(?:Connection|Database)Ur[il]|ConnectionString',
);

/** Such a field only names a secret, as `privateKeySecretArn` does. */
const REFERENCE_NAME = /(?:Arn|ARN|Id|ID|Name|[_-](?:arn|id|name))$/;

/** Of those: cursors, tokens that order requests, and values that are published or encrypted. */
const PUBLIC_NAME = endingWith(
  '(?:Next\\w*|Continuation|Page|Pagination)Token',
  '(?:Change|Client|Conditional|Creation|Idempotency|Lock|Request|Sequence|Update|Version)Token',
  'VerificationToken|PublicKeyMaterial|CiphertextBlob',
);

/**
 * API keys whose names do not show it, by service, action and path.
 *
 * @see https://docs.aws.amazon.com/apigateway/latest/api/API_ApiKey.html
 * @see https://docs.aws.amazon.com/appsync/latest/APIReference/API_ApiKey.html
 */
const API_KEYS = [
  /^api-gateway \w+(?:Api|UsagePlan)Keys? (?:items\.[^.]+\.)?value$/i,
  /^appsync \w+ApiKeys? (?:apiKey|apiKeys\.[^.]+)\.id$/i,
  /^(?:grafana|location) \w+ (?:serviceAccountToken\.)?key$/i,
  /^ivs \w+ streamKeys?\.(?:[^.]+\.)?value$/i,
];

/** A field of a call's response, or of a job's result. */
export interface Field {
  readonly path: string;
  readonly call?: SentCall;
}

/** @param message what shows the field, and the fix */
export function warnIfSecret(scope: Construct, { path, call }: Field, message: string): void {
  // A job in Python returns `api_key`.
  const name = path.replace(/[_-]/g, '');
  const isApiKey = API_KEYS.some((pattern) => pattern.test(`${call?.service} ${call?.action} ${path}`));
  const isDecrypted = call?.service === 'ssm' && call.parameters?.WithDecryption === true && path.endsWith('.Value');
  const hasSecretName = SECRET_NAME.test(name) && !REFERENCE_NAME.test(path);
  if (!isApiKey && !isDecrypted && !hasSecretName) return;
  addWarning(scope, 'unmaskedOutput', message, { isHarmless: PUBLIC_NAME.test(name) });
}

/** `NoEcho` does not mask a physical ID. */
export function warnOfSecretIds(scope: Construct, { create, update }: SentCalls): void {
  for (const call of [create, update]) {
    const path = call?.physicalResourceIdPath;
    if (path === undefined) continue;

    const message =
      `${spellName('physicalResourceId')} is the field "${path}", and the stack's events show the ID. If it is ` +
      'secret, use another field. If a later call needs this one, write a handler that looks it up. If it is ' +
      'deployed, rotate it.';
    warnIfSecret(scope, { path, call }, message);
  }
}
