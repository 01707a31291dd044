/** Corrects the known differences between emulators and CloudFormation. Measured with ministack 1.5 and moto 5.2. */
import { Declaration } from './emulator-stack';
import { isList, toMembers, ValueObject } from '../template/value';

interface Correction {
  /** Returns what the emulator receives instead of the resource. */
  readonly declare?: (resource: Declaration) => Declaration;
  /** Whether a resource without a `Name` gets a generated one. */
  readonly needsName?: true;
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
  'AWS::SecretsManager::Secret': { needsName: true, refAttribute: 'Id' },
  // moto fails without a name, and ministack's is a path, for which `parameter.parameterArn` is wrong.
  'AWS::SSM::Parameter': { needsName: true },
};

export function getCorrection(type: string): Correction {
  return CORRECTIONS[type] ?? {};
}

/** @param generatedName for a resource that has no `Name` */
export function declare(Type: string, properties: ValueObject, generatedName?: string): Declaration {
  const resource = { Type, Properties: { ...(generatedName && { Name: generatedName }), ...properties } };
  return getCorrection(Type).declare?.(resource) ?? resource;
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

function stringifyKeyPolicy({ Type, Properties }: Declaration): Declaration {
  const { KeyPolicy: policy } = Properties;
  if (typeof policy !== 'object') return { Type, Properties };
  return { Type, Properties: { ...Properties, KeyPolicy: JSON.stringify(policy) } };
}

function pick(from: ValueObject, names: readonly string[]): ValueObject {
  return Object.fromEntries(Object.entries(from).filter(([name]) => names.includes(name)));
}
