/** Custom resources whose properties control what their function does. It uses none of this package's code. */
import type { Stack, StackEvent } from '@aws-sdk/client-cloudformation';
import type { Account } from './account';
import { allow, buildFunction, buildRoleAndLogs } from './templates';

/** What the function does for a resource. The values are strings, because CloudFormation sends only strings. */
export interface Thing {
  /** The start of the physical ID. After an Update, the ID also shows that of the request: `two after one`. */
  readonly Id?: string;
  /** An Update returns the ID of its request instead. */
  readonly KeepsId?: 'yes';
  /** The type of request that gets a `FAILED` response. */
  readonly Fails?: 'Create' | 'Update' | '';
  /** An Update responds without attributes. */
  readonly OmitsData?: 'yes';
  /** Responds with `NoEcho`. */
  readonly NoEcho?: 'yes';
  /** How many seconds to wait before responding. */
  readonly Seconds?: string;
  /** Responds with a conditional PUT, and repeats it after each of these pauses in seconds, such as `0 10`. */
  readonly Again?: string;
  /** Throws, so that Lambda sends the invocation record to a second function, which responds. */
  readonly Throws?: string;
  /** Any value. `probe` returns it as it arrived. */
  readonly Value?: unknown;
  /** Makes the request large. */
  readonly Filler?: unknown;
  /** Overrides the function's ARN, for example with that of an alias. */
  readonly ServiceToken?: unknown;
  readonly ServiceTimeout?: string;
  readonly DependsOn?: string;
  /** A policy retains nothing in the account, because a thing is only an ID. */
  readonly DeletionPolicy?: 'Retain';
  readonly UpdateReplacePolicy?: 'Retain';
}

/** By logical ID. */
export type Things = Readonly<Record<string, Thing>>;

/** A request to the resource `Thing`. */
export interface Received {
  readonly type: 'Create' | 'Update' | 'Delete';
  /** Its `PhysicalResourceId`. */
  readonly id?: string;
  /** The property `Id` in `OldResourceProperties`. */
  readonly from?: string;
  /** The property `Id` in `ResourceProperties`. */
  readonly to: string;
}

/** What the function reports in a response. */
interface Report {
  readonly Value?: unknown;
  /** S3's status for each conditional PUT of earlier requests. */
  readonly statuses: readonly number[];
  readonly received: readonly Received[];
  /** The `version` of the deployment that configured the function. */
  readonly version: string;
  /** The lifetime of the `ResponseURL`, if it is signed. The URL itself is a bearer secret, so it is never reported. */
  readonly urlSeconds?: number;
}

interface ProbeOptions {
  readonly rollback?: boolean;
  /** Another value updates the function. */
  readonly version?: string;
}

/**
 * The function's code. It is inlined in the template, so it may have at most 4,096 characters.
 *
 * In a signed URL, `X-Amz-Expires` is a duration, and the older `Expires` is a time since 1970. Both are in seconds.
 *
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/sigv4-query-string-auth.html
 * @see https://docs.aws.amazon.com/AmazonS3/latest/API/RESTAuthentication.html
 */
const CODE = `
const statuses = [];
const received = [];
const pause = (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1000));

function readUrlSeconds(url) {
  const query = new URL(url).searchParams;
  if (query.has('X-Amz-Expires')) return Number(query.get('X-Amz-Expires'));
  if (query.has('Expires')) return Math.round(Number(query.get('Expires')) - Date.now() / 1000);
}

exports.handler = async (event) => {
  const { requestPayload: request = event } = event;
  const { RequestType, RequestId, StackId, LogicalResourceId, PhysicalResourceId: old } = request;
  const { Id = 'thing', KeepsId, Fails, OmitsData, NoEcho, Seconds = 0, Again, Throws, Value } = request.ResourceProperties;
  const isDelete = RequestType === 'Delete';
  const hasData = !isDelete && !(OmitsData && RequestType === 'Update');
  const from = request.OldResourceProperties?.Id;
  const urlSeconds = readUrlSeconds(request.ResponseURL);
  if (LogicalResourceId === 'Thing') received.push({ type: RequestType, id: old, from, to: Id });
  if (Throws && !isDelete && request === event) throw new Error('as requested');
  if (!isDelete) await pause(Seconds);

  const put = async (headers) => {
    const body = JSON.stringify({
      Status: Fails === RequestType ? 'FAILED' : 'SUCCESS',
      Reason: JSON.stringify({ RequestId }),
      PhysicalResourceId: old === undefined ? Id : isDelete || KeepsId ? old : Id + ' after ' + old,
      RequestId, StackId, LogicalResourceId,
      NoEcho: NoEcho && hasData,
      Data: hasData ? { Report: JSON.stringify({ Value, statuses, received, version: process.env.VERSION, urlSeconds }) } : undefined,
    });
    return (await fetch(request.ResponseURL, { method: 'PUT', headers, body: Buffer.from(body) })).status;
  };
  if (Again === undefined || isDelete) return put({});
  const onCondition = { 'if-none-match': '*' };
  statuses.push(await put(onCondition));
  if (statuses.at(-1) >= 300) await put({});
  for (const seconds of Again.split(' ')) {
    await pause(seconds);
    statuses.push(await put(onCondition));
  }
};`;

/** In seconds. No function takes longer than 20 seconds to respond. */
const SERVICE_TIMEOUT = 30;

/** The size in bytes of the parameter that `filler` repeats. */
const BLOCK = 4000;

/** Builds a string of this size, while the template stays small. */
export function filler(kilobytes: number): unknown {
  const blocks = Math.ceil((kilobytes * 1024) / BLOCK);
  return { 'Fn::Join': ['', Array.from({ length: blocks }, () => ({ Ref: 'Block' }))] };
}

/** The stack in which one question is asked. */
export class ProbeStack {
  readonly name: string;

  /** @param run also names the run's bucket */
  constructor(
    readonly account: Account,
    readonly run: string,
    private readonly id: string,
    private readonly express = false,
  ) {
    this.name = `${run}-${id}`;
  }

  /** The same stack, with every deployment in express mode. */
  async inExpressMode(): Promise<ProbeStack> {
    if (!(await this.account.hasExpressMode(this.run))) throw new Error('The endpoint ignores express mode.');
    return new ProbeStack(this.account, this.run, this.id, true);
  }

  /** Creates or updates it with these things. */
  async deploy(things: Things, { rollback, version = 'first' }: ProbeOptions = {}): Promise<Stack> {
    return this.account.deploy(this.name, buildTemplate(things, version), { rollback, express: this.express });
  }

  /** Creates or updates it with any template. @returns its outputs */
  async deployTemplate(
    template: object,
    { rollback }: Pick<ProbeOptions, 'rollback'> = {},
  ): Promise<Readonly<Partial<Record<string, string>>>> {
    const options = { rollback, express: this.express };
    const { StackStatus, Outputs = [] } = await this.account.deploy(this.name, JSON.stringify(template), options);
    if (StackStatus !== 'CREATE_COMPLETE' && StackStatus !== 'UPDATE_COMPLETE') {
      throw new Error(await this.firstFailure());
    }
    return Object.fromEntries(Outputs.map(({ OutputKey, OutputValue }) => [OutputKey, OutputValue]));
  }

  /** Deploys one thing, and returns what its function reports. */
  async probe(thing: Thing, options?: ProbeOptions): Promise<Report> {
    return this.read('Thing', { Thing: thing }, options);
  }

  /**
   * The requests that `Thing` has received, which events do not show. A new resource asks the function.
   *
   * @param things what the stack holds now, so that no further request is sent
   */
  async received(things: Things): Promise<readonly Received[]> {
    const { received } = await this.read('Witness', { ...things, Witness: {} });
    if (received[0]?.type !== 'Create') throw new Error('Lambda used a second execution environment. Try again.');
    return received;
  }

  private async read(logicalId: string, things: Things, options?: ProbeOptions): Promise<Report> {
    const { Outputs = [] } = await this.deploy(things, options);
    const output = Outputs.find(({ OutputKey }) => OutputKey === logicalId);
    if (output?.OutputValue === undefined) throw new Error(await this.firstFailure());
    return JSON.parse(output.OutputValue);
  }

  async events(): Promise<readonly StackEvent[]> {
    return this.account.events(this.name);
  }

  /** Whether this resource was created, also if the stack was rolled back afterwards. */
  async hasCreated(id: string): Promise<boolean> {
    const events = (await this.events()).filter(({ LogicalResourceId }) => LogicalResourceId === id);
    return events.some(({ ResourceStatus }) => ResourceStatus === 'CREATE_COMPLETE');
  }

  async firstFailure(): Promise<string> {
    const failed = (await this.events()).find(({ ResourceStatus }) => ResourceStatus?.endsWith('_FAILED'));
    return `${failed?.LogicalResourceId ?? this.name}: ${failed?.ResourceStatusReason ?? 'no reason'}`;
  }
}

function buildTemplate(things: Things, version: string): string {
  const common = { ServiceToken: { 'Fn::GetAtt': ['Function', 'Arn'] }, ServiceTimeout: SERVICE_TIMEOUT };
  const needsRecords = Object.values(things).some(({ Throws }) => Throws !== undefined);
  const resources = Object.entries(things).map(
    ([id, { DependsOn = [], DeletionPolicy, UpdateReplacePolicy, ...properties }]) => [
      id,
      {
        Type: 'Custom::Probe',
        DependsOn: [needsRecords ? 'Destination' : [], DependsOn].flat(),
        DeletionPolicy,
        UpdateReplacePolicy,
        Properties: { ...common, ...properties },
      },
    ],
  );
  const outputs = Object.keys(things).map((id) => [id, { Value: { 'Fn::GetAtt': [id, 'Report'] } }]);
  return JSON.stringify({
    Parameters: { Block: { Type: 'String', Default: 'x'.repeat(BLOCK) } },
    Resources: {
      ...buildFunctionResources(version),
      ...(needsRecords ? buildDestination(version) : {}),
      ...Object.fromEntries(resources),
    },
    Outputs: Object.fromEntries(outputs),
  });
}

function buildFunctionResources(version: string) {
  return {
    ...buildRoleAndLogs(),
    Function: buildProbeFunction(version),
    Alias: buildSubresource('Alias', { FunctionVersion: '$LATEST', Name: 'latest' }),
  };
}

/** As in a provider, the configuration is created right after the policy that it needs. */
function buildDestination(version: string) {
  const responder = { 'Fn::GetAtt': ['Responder', 'Arn'] };
  const DestinationConfig = { OnFailure: { Destination: responder } };
  const settings = { Qualifier: '$LATEST', MaximumRetryAttempts: 0, DestinationConfig };
  const PolicyDocument = allow({ Action: 'lambda:InvokeFunction', Resource: responder });
  return {
    Responder: buildProbeFunction(version),
    Policy: {
      Type: 'AWS::IAM::Policy',
      Properties: { PolicyName: 'Destination', PolicyDocument, Roles: [{ Ref: 'Role' }] },
    },
    Destination: { ...buildSubresource('EventInvokeConfig', settings), DependsOn: 'Policy' },
  };
}

function buildProbeFunction(version: string) {
  return buildFunction({ Code: { ZipFile: CODE }, Environment: { Variables: { VERSION: version } } });
}

function buildSubresource(type: string, properties: object) {
  return { Type: `AWS::Lambda::${type}`, Properties: { FunctionName: { Ref: 'Function' }, ...properties } };
}
