/** Corrects the known differences between emulators and CloudFormation. Measured with ministack 1.5 and moto 5.2. */
import { Declaration } from './emulator-stack';
import { isList, toMembers, ValueObject } from '../../template/value';

/** https://docs.aws.amazon.com/secretsmanager/latest/apireference/API_GetRandomPassword.html */
const DEFAULT_PASSWORD_LENGTH = 32;

interface Correction {
  /**
   * Returns what the emulator receives instead of the resource.
   *
   * @param generatedName is absent for a resource that an earlier version has created
   */
  readonly declare?: (resource: Declaration, generatedName: string | undefined) => Declaration;
  /** The attribute that has the value of `Ref`, according to the type's page in CloudFormation's reference. */
  readonly refAttribute?: string;
}

const CORRECTIONS: Readonly<Partial<Record<string, Correction>>> = {
  // moto skips this type, and ministack replaces an unnamed table in each update.
  'AWS::DynamoDB::GlobalTable': { declare: toPlainTable },
  // moto has no `Ref` for a bus.
  'AWS::Events::EventBus': { refAttribute: 'Name' },
  // moto cannot describe a key whose policy is an object.
  'AWS::KMS::Key': { declare: stringifyKeyPolicy },
  // ministack's `Ref` is the name. `secret.secretName` cuts the name out of the ARN, and expects one hyphen in it.
  // ministack also generates no value for an empty `GenerateSecretString`, which is the CDK's default.
  'AWS::SecretsManager::Secret': { declare: completeSecret, refAttribute: 'Id' },
  // moto fails without a name, and ministack's is a path, for which `parameter.parameterArn` is wrong.
  'AWS::SSM::Parameter': { declare: addName },
};

export function getCorrection(type: string): Correction {
  return CORRECTIONS[type] ?? {};
}

export function declare(Type: string, Properties: ValueObject, generatedName?: string): Declaration {
  return getCorrection(Type).declare?.({ Type, Properties }, generatedName) ?? { Type, Properties };
}

/**
 * Functions reach the emulator without TLS, so the statement of `enforceSSL` would deny each of their calls. It gets a
 * condition that no request meets, because a policy without statements is invalid.
 */
export function allowPlainHttp(resource: Declaration): Declaration {
  const json = JSON.stringify(resource);
  return JSON.parse(json.replace(/(?<="aws:SecureTransport":)(?:"false"|false)/g, '"ignored"'));
}

/**
 * Corrects an ID or an attribute of any type.
 *
 * @returns undefined if the emulator has no real value
 */
export function correctValue(value: string | undefined, emulatorUrl: string): string | undefined {
  // moto prints a Python object in place of a value that it lacks.
  if (value === undefined || /^<[\w.]+ object at 0x|^\{'Fn::GetAtt'/.test(value)) return undefined;
  // The AWS SDK for JavaScript sends a queue's requests to the host in its URL, and moto's is that of AWS.
  return value.replace(/^https:\/\/sqs\.[\w-]+\.amazonaws\.com(?=\/)/, new URL(emulatorUrl).origin);
}

/** Returns an on-demand table with the same keys, indexes and stream. An emulator has no use for replicas or capacity. */
function toPlainTable({ Properties: table }: Declaration): Declaration {
  const { GlobalSecondaryIndexes: given = [] } = table;
  const indexes = (isList(given) ? given : []).map((index) =>
    pick(toMembers(index), ['IndexName', 'KeySchema', 'Projection']),
  );

  const Properties = {
    ...pick(table, ['TableName', 'KeySchema', 'AttributeDefinitions', 'LocalSecondaryIndexes']),
    ...pick(table, ['SSESpecification', 'StreamSpecification', 'TimeToLiveSpecification']),
    ...(indexes.length > 0 && { GlobalSecondaryIndexes: indexes }),
    BillingMode: 'PAY_PER_REQUEST',
  };
  return { Type: 'AWS::DynamoDB::Table', Properties };
}

function addName({ Type, Properties }: Declaration, generatedName: string | undefined): Declaration {
  return { Type, Properties: { ...(generatedName && { Name: generatedName }), ...Properties } };
}

function completeSecret({ Type, Properties }: Declaration, generatedName: string | undefined): Declaration {
  const { GenerateSecretString: rules } = Properties;
  // Other rules would overwrite the value of an earlier version's secret.
  if (rules === undefined || generatedName === undefined) return addName({ Type, Properties }, generatedName);
  const GenerateSecretString = { PasswordLength: DEFAULT_PASSWORD_LENGTH, ...toMembers(rules) };
  return addName({ Type, Properties: { ...Properties, GenerateSecretString } }, generatedName);
}

function stringifyKeyPolicy({ Type, Properties }: Declaration): Declaration {
  const { KeyPolicy: policy } = Properties;
  if (typeof policy !== 'object') return { Type, Properties };
  return { Type, Properties: { ...Properties, KeyPolicy: JSON.stringify(policy) } };
}

function pick(from: ValueObject, names: readonly string[]): ValueObject {
  return Object.fromEntries(Object.entries(from).filter(([name]) => names.includes(name)));
}
