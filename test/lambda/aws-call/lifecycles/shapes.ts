/** The calls that people write for `AwsCustomResource`, built from a few choices. */
import { PhysicalResourceId, PhysicalResourceIdReference } from 'aws-cdk-lib/custom-resources';
import type { AwsCallProps, AwsChangeCall } from '../../../../src';
import { sha256 } from '../../../../src/wire/hash';

/** One version of an app. */
export interface Shape {
  readonly family:
    | 'secret'
    | 'item'
    | 'policy'
    | 'user'
    | 'tags'
    | 'tenant'
    | 'row'
    | 'path'
    | 'record'
    | 'rule'
    | 'label';
  /** `upsert` sends the call of `onCreate` as `onUpdate`, too. `onUpdate` has only that. */
  readonly calls: 'onCreate' | 'onUpdate' | 'upsert' | 'create and update';
  readonly id:
    | 'constant'
    | 'name'
    | 'prefixed name'
    | 'part of the name'
    | 'name and setting'
    | 'setting'
    | 'hash of the name'
    | 'hash'
    | 'milliseconds'
    | 'ISO time'
    | 'name and time'
    | 'returned name'
    | 'returned version';
  /** With `onUpdate`, the ID of `onCreate` is a constant. */
  readonly idOn: 'onCreate' | 'onUpdate' | 'both';
  /** Undefined without `onDelete`. */
  readonly deletesBy?: 'name' | 'id';
  readonly ignoresMissing?: boolean;
  /** The creation ignores "already exists". */
  readonly adopts?: boolean;
  /** Only secrets can have one. */
  readonly region?: string;
  /** The ID of a rule's security group, or of a record's hosted zone. */
  readonly host?: string;
  /** Only tags use more than the first. */
  readonly names: readonly string[];
  readonly setting: string;
  /** The setting that `onDelete` sends, if its API takes one. */
  readonly settingOnDelete?: string;
  /** Changes only `onDelete`. */
  readonly option?: boolean;
  /** The version of the invoked function. */
  readonly version?: number;
  /** Counts the syntheses, for IDs that are a time. */
  readonly hour?: number;
  /** The parameter that a template from before 0.12.0 has listed in `thing`. */
  readonly listed?: string;
  /** Whether the names are in `identity`. */
  readonly isDeclared?: boolean;
  readonly constructId?: string;
  /** Replace the props that follow from the other members. */
  readonly props?: Partial<AwsCallProps>;
  readonly outputPaths?: readonly string[];
  /** `onDelete` has an unknown parameter, and synth has not noticed. */
  readonly hasTypo?: boolean;
}

/** The plainest shape: a secret that is created and deleted by its name, which is also the physical ID. */
export const SECRET: Shape = {
  family: 'secret',
  calls: 'onCreate',
  id: 'name',
  idOn: 'onCreate',
  deletesBy: 'name',
  names: ['blue'],
  setting: 'small',
};

/** What exists outside the stack and holds the things, such as a DynamoDB table, a role or a hosted zone. */
export const HOST = 'host';

/** The service rejects this setting. */
export const BAD_SETTING = 'invalid';

interface Values {
  readonly name: string;
  /** The name, or a reference to the physical ID. */
  readonly target: unknown;
  readonly shape: Shape;
}

interface Family {
  readonly service: string;
  /** Whether `create` may be sent again. */
  readonly isUpsert: boolean;
  /** Whether the name is inside a string, where no reference works. */
  readonly isOpaque?: boolean;
  /** The fields of the response that hold the name, and a value that is new in each call. */
  readonly fields?: { readonly name?: string; readonly version?: string };
  /** Returns the name as the service has it. */
  spell?(name: string): string;
  create(values: Values): [string, object];
  update(values: Values): [string, object];
  remove(values: Values): [string, object];
}

const invoke = (step: string, { name, shape }: Values, plan?: string, force?: boolean): [string, object] => [
  'invoke',
  { FunctionName: `tenants:${shape.version ?? 1}`, Payload: JSON.stringify({ step, tenant: name, plan, force }) },
];

const tag = ({ shape }: Values): [string, object] => [
  'tagResource',
  { SecretId: HOST, Tags: shape.names.map((Key) => ({ Key, Value: shape.setting })) },
];

const putPolicy = ({ name, shape }: Values): [string, object] => {
  const Statement = [{ Sid: shape.setting, Effect: 'Allow', Action: 's3:ListBucket', Resource: '*' }];
  const PolicyDocument = JSON.stringify({ Version: '2012-10-17', Statement });
  return ['putRolePolicy', { RoleName: HOST, PolicyName: name, PolicyDocument }];
};

const canRename = ({ family, id, idOn }: Shape): boolean => family === 'user' && id === 'name' && idOn !== 'onUpdate';

const changeRecord = (Action: string, { name, shape }: Values): [string, object] => {
  const ResourceRecordSet = { Name: name, Type: 'CNAME', TTL: 60, ResourceRecords: [{ Value: shape.setting }] };
  return [
    'changeResourceRecordSets',
    { HostedZoneId: shape.host ?? HOST, ChangeBatch: { Changes: [{ Action, ResourceRecordSet }] } },
  ];
};

const toRule = ({ name: CidrIp, shape }: Values, Description?: string): object => ({
  GroupId: shape.host ?? HOST,
  IpPermissions: [{ IpProtocol: 'tcp', FromPort: 443, ToPort: 443, IpRanges: [{ CidrIp, Description }] }],
});

const CIDRS: Record<string, string> = { blue: '10.0.0.0/24', green: '10.0.1.0/24', blue2: '10.0.0.0/25' };

const toLabel = ({ name, shape }: Values): object => ({
  Resources: [HOST],
  Tags: [{ Key: name, Value: shape.setting }],
});

const SECRETS: Family = {
  service: 'SecretsManager',
  isUpsert: false,
  fields: { name: 'Name', version: 'VersionId' },
  create: ({ name, shape }) => ['createSecret', { Name: name, Description: shape.setting }],
  update: ({ target, shape }) => ['updateSecret', { SecretId: target, Description: shape.setting }],
  remove: ({ target, shape }) => [
    'deleteSecret',
    { SecretId: target, ...(shape.option ? { RecoveryWindowInDays: 7 } : { ForceDeleteWithoutRecovery: true }) },
  ],
};

export const FAMILIES: Record<Shape['family'], Family> = {
  secret: SECRETS,
  // `onCreate` seeds it, and would overwrite what the application has added since.
  item: {
    service: 'DynamoDB',
    isUpsert: true,
    create: ({ name, shape }) => [
      'putItem',
      { TableName: HOST, Item: { id: { S: name }, setting: { S: shape.setting } } },
    ],
    update: ({ target, shape }) => [
      'updateItem',
      {
        TableName: HOST,
        Key: { id: { S: target } },
        UpdateExpression: 'SET setting = :setting',
        ExpressionAttributeValues: { ':setting': { S: shape.setting } },
      },
    ],
    remove: ({ target, shape }) => [
      'deleteItem',
      { TableName: HOST, Key: { id: { S: target } }, ReturnValues: shape.option ? 'NONE' : undefined },
    ],
  },
  policy: {
    service: 'IAM',
    isUpsert: true,
    create: putPolicy,
    update: putPolicy,
    remove: ({ target }) => ['deleteRolePolicy', { RoleName: HOST, PolicyName: target }],
  },
  // `onUpdate` can rename it.
  user: {
    service: 'IAM',
    isUpsert: false,
    create: ({ name, shape }) => ['createUser', { UserName: name, Path: `/${shape.setting}/` }],
    update: ({ name, shape }) => [
      'updateUser',
      {
        UserName: canRename(shape) ? new PhysicalResourceIdReference() : name,
        NewUserName: canRename(shape) ? name : undefined,
        NewPath: `/${shape.setting}/`,
      },
    ],
    remove: ({ target }) => ['deleteUser', { UserName: target }],
  },
  tags: {
    service: 'SecretsManager',
    isUpsert: true,
    create: tag,
    update: tag,
    remove: ({ shape }) => ['untagResource', { SecretId: HOST, TagKeys: shape.names }],
  },
  tenant: {
    service: 'Lambda',
    isUpsert: true,
    isOpaque: true,
    fields: { version: 'Payload' },
    create: (values) => invoke('ensure', values, values.shape.setting),
    update: (values) => invoke('change', values, values.shape.setting),
    remove: (values) => invoke('drop', values, values.shape.settingOnDelete, values.shape.option),
  },
  row: {
    service: 'DynamoDB',
    isUpsert: false,
    isOpaque: true,
    create: ({ name, shape }) => [
      'executeStatement',
      { Statement: `INSERT INTO ${HOST} VALUE {'id': '${name}', 'setting': '${shape.setting}'}` },
    ],
    update: ({ name, shape }) => [
      'executeStatement',
      { Statement: `UPDATE ${HOST} SET setting = '${shape.setting}' WHERE id = '${name}'` },
    ],
    remove: ({ name }) => ['executeStatement', { Statement: `DELETE FROM ${HOST} WHERE id = '${name}'` }],
  },
  // Named like a parameter of Systems Manager.
  path: { ...SECRETS, spell: (name) => `/app/${name}` },
  // The name is deep inside the call, and a deletion must repeat the setting.
  record: {
    service: 'Route53',
    isUpsert: true,
    isOpaque: true,
    fields: { version: 'ChangeInfo.Id' },
    spell: (name) => `${name}.example.com`,
    create: (values) => changeRecord('UPSERT', values),
    update: (values) => changeRecord('UPSERT', values),
    remove: (values) => changeRecord('DELETE', values),
  },
  // The name has no letters, and no parameter that sounds like a name.
  rule: {
    service: 'EC2',
    isUpsert: false,
    isOpaque: true,
    spell: (name) => CIDRS[name] ?? '192.168.0.0/16',
    create: (values) => ['authorizeSecurityGroupIngress', toRule(values, values.shape.setting)],
    update: (values) => ['updateSecurityGroupRuleDescriptionsIngress', toRule(values, values.shape.setting)],
    remove: (values) => ['revokeSecurityGroupIngress', toRule(values, values.shape.settingOnDelete)],
  },
  // A tag whose removal repeats its value, and does nothing if that differs.
  label: {
    service: 'EC2',
    isUpsert: true,
    isOpaque: true,
    create: (values) => ['createTags', toLabel(values)],
    update: (values) => ['createTags', toLabel(values)],
    remove: (values) => ['deleteTags', toLabel(values)],
  },
};

const toTime = ({ hour = 0 }: Shape): Date => new Date(Date.UTC(2025, 0, 1, hour));
const spell = (shape: Shape, name: string): string => findFamily(shape).spell?.(name) ?? name;
export const toName = (shape: Shape): string => shape.names.map((name) => spell(shape, name)).join(',');
const { of, fromResponse } = PhysicalResourceId;

export const IDS: Record<Shape['id'], (shape: Shape) => PhysicalResourceId> = {
  constant: () => of('resource'),
  name: (shape) => of(toName(shape)),
  'prefixed name': (shape) => of(`${shape.family}-${toName(shape)}`),
  'part of the name': ({ names }) => of(`zone-${names.join(',')}`),
  'name and setting': (shape) => of(`${toName(shape)}-${shape.setting}`),
  setting: ({ setting }) => of(setting),
  'hash of the name': (shape) => of(sha256(toName(shape)).slice(0, 12)),
  hash: (shape) => of(sha256(toName(shape) + shape.setting)),
  milliseconds: (shape) => of(String(toTime(shape).getTime())),
  'ISO time': (shape) => of(toTime(shape).toISOString()),
  'name and time': (shape) => of(`${toName(shape)} ${toTime(shape).toUTCString()}`),
  'returned name': (shape) => fromResponse(findFamily(shape).fields?.name ?? ''),
  'returned version': (shape) => fromResponse(findFamily(shape).fields?.version ?? ''),
};

export const findFamily = ({ family }: Pick<Shape, 'family'>): Family => FAMILIES[family];

/** The names of the things that the shape declares. */
export const listDeclared = (shape: Shape): readonly string[] =>
  shape.names
    .slice(0, shape.family === 'tags' ? undefined : 1)
    .map((name) => (shape.region ? `${shape.region}/` : '') + spell(shape, name));

export type Calls = Pick<AwsCallProps, 'onCreate' | 'onUpdate' | 'onDelete'>;

export function buildCalls(shape: Shape): Calls {
  const { service, create, update, remove } = findFamily(shape);
  const name = spell(shape, shape.names[0] ?? '');
  const values = { name, shape, target: shape.deletesBy === 'id' ? new PhysicalResourceIdReference() : name };
  const toCall = ([action, parameters]: [string, object], more: Partial<AwsChangeCall>): AwsChangeCall => ({
    service,
    action,
    parameters,
    region: shape.region,
    ...more,
  });
  const id = IDS[shape.id](shape);
  const isAlone = shape.calls === 'onCreate' || shape.calls === 'onUpdate';
  const creation = toCall(create(values), {
    physicalResourceId: shape.idOn === 'onUpdate' && !isAlone ? IDS.constant(shape) : id,
    ignoreErrorCodesMatching: shape.adopts ? 'Exists|Duplicate' : undefined,
  });
  const change = toCall((shape.calls === 'upsert' ? create : update)(values), {
    physicalResourceId: shape.idOn === 'onCreate' ? undefined : id,
  });
  const ignoreErrorCodesMatching = shape.ignoresMissing ? 'NotFound|NoSuch' : undefined;
  return {
    onCreate: shape.calls === 'onUpdate' ? undefined : creation,
    onUpdate: shape.calls === 'onUpdate' ? creation : isAlone ? undefined : change,
    onDelete: shape.deletesBy && toCall(remove(values), { ignoreErrorCodesMatching }),
  };
}
