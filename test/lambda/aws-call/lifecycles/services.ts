/**
 * The services behind the shapes, in memory. `useFakeClients` replaces only the SDK's clients, so both handlers still
 * use its commands and models.
 */
import { BAD_SETTING } from './shapes';
import { cloudFormation, statusReads, toLogicalId } from './stack';
import { toMembers } from '../../../../src/contract/values';
import { findStaleStatus } from '../../../support/fakes/stale-status';

export interface Thing {
  readonly setting: string;
  /** Stands for the thing's data. A creation gives it a new value, also one that overwrites the thing. */
  readonly data: number;
}

export class Account {
  /** The account that the clients call. */
  static current = new Account();

  readonly things = new Map<string, Thing>();
  /** The names that a call has deleted. */
  readonly deleted: string[] = [];
  readonly calls: string[] = [];
  /** Makes the next call fail with the status 500, before or after it has taken effect. An outage fails every call. */
  fault?: 'error' | 'lost response' | 'outage';
  private versions = 0;

  /** @param isStale whether the first status that each request reads is the previous one */
  constructor(
    public access: 'granted' | 'denied' | 'unreachable' = 'granted',
    readonly isStale = false,
  ) {}

  generateName(): string {
    return String(1000 + this.versions);
  }

  /** Creates a thing, or overwrites it unless there is an `error` for that. */
  create(name: string, setting: string, error?: string): object {
    if (error !== undefined && this.things.has(name)) fail(error);
    return this.write(name, setting, this.versions);
  }

  /** Updates a thing, or creates it unless there is an `error` for that. */
  update(name: string, setting: string, error?: string): object {
    if (error !== undefined && !this.things.has(name)) fail(error);
    return this.write(name, setting, this.things.get(name)?.data ?? this.versions);
  }

  rename(name: string, newName: string, setting: string): object {
    const thing = this.things.get(name) ?? fail('NoSuchEntityException');
    if (newName !== name && this.things.has(newName)) fail('EntityAlreadyExistsException');
    const response = this.write(newName, setting, thing.data);
    if (newName !== name) this.things.delete(name);
    return response;
  }

  delete(name: string, error?: string): object {
    if (this.things.delete(name)) this.deleted.push(name);
    else if (error !== undefined) fail(error);
    return {};
  }

  private write(name: string, setting: string, data: number): object {
    if (setting === BAD_SETTING) fail('ValidationException');
    this.things.set(name, { setting, data });
    const version = `v${(this.versions += 1)}`;
    const [, region = 'us-east-1', ownName] = /^(?:([a-z]+-[a-z]+-\d)[/])?(.*)$/.exec(name) ?? [];
    const ARN = `arn:aws:secretsmanager:${region}:123456789012:secret:${ownName}-AbCdEf`;
    const Payload = new TextEncoder().encode(version);
    return { ARN, Name: ownName, VersionId: version, ChangeInfo: { Id: version }, Payload };
  }
}

function fail(name: string, httpStatusCode = 400): never {
  throw Object.assign(new Error(name), { name, $metadata: { httpStatusCode } });
}

const NOT_FOUND = 'ResourceNotFoundException';

const findRange = ({ IpPermissions }: any) => IpPermissions[0].IpRanges[0];

/** `region` is a prefix for the names of things outside the stack's region. */
const ACTIONS: Record<string, (account: Account, input: any, region: string) => unknown> = {
  CreateSecret: (account, { Name = account.generateName(), Description }, region) =>
    account.create(region + Name, Description, 'ResourceExistsException'),
  UpdateSecret: (account, { SecretId, Description }, region) =>
    account.update(region + SecretId, Description, NOT_FOUND),
  DescribeSecret: (_account, { SecretId }) => ({ Name: SecretId }),
  ListSecrets: ({ things }) => ({
    SecretList: [...things].map(([Name, { setting }]) => ({ Name, Description: setting || undefined })),
  }),
  DeleteSecret: (account, { SecretId }, region) =>
    account.delete(region + SecretId.replace(/^arn:.*:(.*)-AbCdEf$/, '$1'), NOT_FOUND),
  TagResource: (account, { Tags }) => Tags.forEach(({ Key, Value }: any) => account.update(Key, Value)),
  UntagResource: (account, { TagKeys }) => TagKeys.forEach((key: string) => account.delete(key)),
  PutItem: (account, { Item }) => account.create(Item.id.S, Item.setting.S),
  UpdateItem: (account, input) => account.update(input.Key.id.S, input.ExpressionAttributeValues[':setting'].S),
  DeleteItem: (account, { Key }) => account.delete(Key.id.S),
  PutRolePolicy: (account, input) =>
    account.update(input.PolicyName, JSON.parse(input.PolicyDocument).Statement[0].Sid),
  DeleteRolePolicy: (account, { PolicyName }) => account.delete(PolicyName, 'NoSuchEntityException'),
  CreateUser: (account, { UserName, Path }) =>
    account.create(UserName, Path.slice(1, -1), 'EntityAlreadyExistsException'),
  UpdateUser: (account, { UserName, NewUserName = UserName, NewPath }) =>
    account.rename(UserName, NewUserName, NewPath.slice(1, -1)),
  AddUserToGroup: () => ({}),
  DeleteUser: (account, { UserName }) => account.delete(UserName, 'NoSuchEntityException'),
  ChangeResourceRecordSets: (account, { ChangeBatch }) => {
    const [{ Action, ResourceRecordSet: record }] = ChangeBatch.Changes;
    const [{ Value }] = record.ResourceRecords;
    if (Action === 'UPSERT') return account.update(record.Name, Value);
    return account.things.get(record.Name)?.setting === Value
      ? account.delete(record.Name)
      : fail('InvalidChangeBatch');
  },
  AuthorizeSecurityGroupIngress: (account, input) =>
    account.create(findRange(input).CidrIp, findRange(input).Description, 'InvalidPermission.Duplicate'),
  UpdateSecurityGroupRuleDescriptionsIngress: (account, input) =>
    account.update(findRange(input).CidrIp, findRange(input).Description, 'InvalidPermission.NotFound'),
  RevokeSecurityGroupIngress: (account, input) => account.delete(findRange(input).CidrIp, 'InvalidPermission.NotFound'),
  CreateTags: (account, { Tags: [{ Key, Value }] }) => account.update(Key, Value),
  DeleteTags: (account, { Tags: [{ Key, Value }] }) =>
    account.things.get(Key)?.setting === Value && account.delete(Key),
  Invoke: (account, { Payload }) => {
    const {
      command = [],
      step = command[0],
      tenant = command[1],
      plan = 'small',
    } = JSON.parse(Buffer.from(Payload).toString());
    return step === 'drop' ? account.delete(tenant) : account.update(tenant, plan);
  },
  ExecuteStatement: (account, { Statement }) => {
    const [first, second, , fourth] = Statement.match(/(?<=')\w+(?=')/g);
    if (Statement.startsWith('INSERT')) return account.create(second, fourth, 'DuplicateItemException');
    if (Statement.startsWith('UPDATE')) return account.update(second, first, 'ConditionalCheckFailedException');
    return account.delete(first);
  },
};

class FakeClient {
  readonly config = {
    region: async () => 'us-east-1',
    endpointProvider: ({ Region }: { Region: string }) => ({
      url: { host: Region === 'nowhere' ? fail('EndpointError') : Region },
    }),
  };

  constructor(private readonly options: { readonly region?: string }) {}

  async send(command: { readonly input: unknown; readonly schema: readonly unknown[] }): Promise<object> {
    const [action, { region }] = [String(command.schema[2]), this.options];
    const account = Account.current;
    const { fault } = account;
    account.calls.push(action);
    if (fault !== 'outage') account.fault = undefined;
    if (fault === 'error' || fault === 'outage') fail('InternalFailure', 500);
    const response = ACTIONS[action]?.(account, command.input, region ? `${region}/` : '');
    return fault === undefined ? { ...toMembers(response) } : fail('InternalFailure', 500);
  }

  async describeStacks(): Promise<object> {
    const { access, isStale } = Account.current;
    if (access !== 'granted') fail(access === 'denied' ? 'AccessDenied' : 'TimeoutError');
    const { status } = cloudFormation;
    statusReads.count += 1;
    return { Stacks: [{ StackStatus: isStale && statusReads.count === 1 ? findStaleStatus(status) : status }] };
  }

  async getTemplate(): Promise<object> {
    const resources = cloudFormation.template.map((one) => [toLogicalId(one), { Properties: one.properties }]);
    return { TemplateBody: JSON.stringify({ Resources: Object.fromEntries(resources) }) };
  }

  async listStackResources(): Promise<object> {
    const { listed } = cloudFormation;
    return {
      StackResourceSummaries: listed.map((one) => ({
        LogicalResourceId: toLogicalId(one),
        PhysicalResourceId: one.id,
      })),
    };
  }

  destroy(): void {}
}

const CLIENTS = {
  'secrets-manager': 'SecretsManagerClient',
  dynamodb: 'DynamoDBClient',
  iam: 'IAMClient',
  lambda: 'LambdaClient',
  ec2: 'EC2Client',
  'route-53': 'Route53Client',
};

export function useFakeClients(): void {
  for (const [service, client] of Object.entries(CLIENTS)) {
    const name = `@aws-sdk/client-${service}`;
    const isUsed = ([key]: [string, unknown]): boolean => key.replace(/Command$/, '') in ACTIONS;
    jest.doMock(name, () => ({
      ...Object.fromEntries(Object.entries(jest.requireActual<object>(name)).filter(isUsed)),
      [client]: FakeClient,
    }));
  }
  jest.doMock('@aws-sdk/client-cloudformation', () => ({ CloudFormation: FakeClient }));
}
