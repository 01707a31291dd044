/**
 * Creates resources through an emulator's CloudFormation, so that functions can find them there. Each resource gets its
 * own stack, named after the local stack and the logical ID.
 *
 * The requests are built by hand to avoid a dependency on the AWS SDK:
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/CommonParameters.html
 */
import { setTimeout as delay } from 'node:timers/promises';
import { describeMissingEmulator } from './emulator-url';
import { deleteWithManagedPolicies, IamThing } from './managed-policies';
import { ResourceRequest, Success } from './resource-provider';
import { sha256 } from '../../../src/wire/hash';
import { tryParseJson, toRecord } from '../../json';
import { Value } from '../template/value';

const POLL_MS = 100;
const API_VERSION = '2010-05-15';

/** The limit for stack names: https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_CreateStack.html */
const MAX_NAME_LENGTH = 128;
const HASH_LENGTH = 8;

/** Separates the members of a list attribute, because outputs must be strings. */
const SEPARATOR = '\n';

/** The emulator rejected a request. An emulator that cannot be reached causes a plain `Error` instead. */
export class EmulatorRejection extends Error {}

/** Identifies a resource's stack in the emulator. */
export interface EmulatedResource {
  readonly stack: Pick<ResourceRequest['stack'], 'stackName' | 'region'>;
  readonly logicalId: string;
}

type EmulatedThing = EmulatedResource & IamThing;

export class Emulator {
  /** Whether anything at the URL has responded so far. */
  public hasResponded = false;

  /** @param closing ends every wait */
  constructor(
    public readonly url: string,
    private readonly closing: AbortSignal,
  ) {}

  /**
   * Creates or updates the resource.
   *
   * @returns its physical ID, and the attributes that the emulator supports
   * @throws EmulatorRejection
   */
  async put(resource: ResourceRequest): Promise<Pick<Success, 'physicalId' | 'attributes'>> {
    const read = async (values: readonly Value[]) =>
      this.deploy(resource, values).catch((error: unknown) => {
        if (error instanceof EmulatorRejection) return undefined;
        throw error;
      });
    // One attribute that is a list, or that the emulator does not support, fails the whole stack. Each attribute is
    // then requested separately.
    const readOne = async (value: Value) => (await read([value]))?.outputs[0];
    const toGetAtt = (name: string) => ({ name, value: { 'Fn::GetAtt': ['Resource', name] } });
    const wanted = resource.attributesRead.map(toGetAtt);
    const whole = wanted.length === 0 ? undefined : await read(wanted.map(({ value }) => value));
    const { physicalId } = whole ?? (await this.deploy(resource, []));
    const attributes: Record<string, Value> = {};
    for (const [index, { name, value }] of wanted.entries()) {
      const scalar = whole === undefined ? await readOne(value) : (whole.outputs[index] ?? '');
      const found = scalar ?? (await readOne({ 'Fn::Join': [SEPARATOR, value] }))?.split(SEPARATOR);
      if (found !== undefined) attributes[name] = found;
    }
    return { physicalId, attributes };
  }

  private async deploy(
    request: ResourceRequest,
    values: readonly Value[],
  ): Promise<{ readonly physicalId: string; readonly outputs: readonly (string | undefined)[] }> {
    const {
      stack: { region },
      type,
      properties,
    } = request;
    const stackName = deriveStackName(request);
    const outputs = values.map((value, index) => [`Attribute${index}`, { Value: value }]);
    const template = {
      Resources: { Resource: { Type: type, Properties: properties } },
      Outputs: { Ref: { Value: { Ref: 'Resource' } }, ...Object.fromEntries(outputs) },
    };
    const parameters = {
      StackName: stackName,
      TemplateBody: JSON.stringify(template),
      'Capabilities.member.1': 'CAPABILITY_NAMED_IAM',
    };
    const created = await this.call('CreateStack', region, parameters);
    const changed = created.includes('AlreadyExistsException')
      ? await this.call('UpdateStack', region, parameters)
      : created;
    if (!changed.includes('No updates are to be performed')) throwIfRejected(changed);
    if (!/<(Create|Update)StackResponse|No updates/.test(changed))
      throw new EmulatorRejection('The emulator has failed for this resource, or does not emulate CloudFormation.');
    const found = parseOutputs(await this.waitForStack(stackName, region));
    return {
      physicalId: found.get('Ref') ?? stackName,
      outputs: values.map((_, index) => found.get(`Attribute${index}`)),
    };
  }

  /** @returns the resource's physical ID, or undefined if the emulator has not created it */
  async find(resource: EmulatedResource): Promise<string | undefined> {
    const description = await this.call('DescribeStacks', resource.stack.region, {
      StackName: deriveStackName(resource),
    });
    return readElement(description, 'StackStatus') === 'DELETE_COMPLETE'
      ? undefined
      : parseOutputs(description).get('Ref');
  }

  /** Whether the emulator has created the thing, and has not replaced it since. */
  async has(thing: EmulatedThing): Promise<boolean> {
    return (await this.find(thing)) === thing.physicalId;
  }

  /**
   * Deletes the thing, unless the emulator has already replaced it.
   *
   * @throws EmulatorRejection with the emulator's reason
   */
  async remove(thing: EmulatedThing): Promise<void> {
    if (!(await this.has(thing))) return;
    const { region } = thing.stack;
    const stackName = deriveStackName(thing);
    await deleteWithManagedPolicies(
      thing,
      async (parameters) => this.query('iam', region, parameters),
      async () => {
        throwIfRejected(await this.call('DeleteStack', region, { StackName: stackName }));
        await this.waitForStack(stackName, region);
      },
    );
  }

  /**
   * Waits until the stack has no operation in progress.
   *
   * @returns the stack's description, which is empty if the stack was deleted
   * @throws EmulatorRejection if the operation failed
   */
  private async waitForStack(stackName: string, region: string): Promise<string> {
    for (;;) {
      const description = await this.call('DescribeStacks', region, { StackName: stackName });
      const status = readElement(description, 'StackStatus') ?? 'DELETE_COMPLETE';
      if (!status.endsWith('_IN_PROGRESS')) {
        if (/^(CREATE|UPDATE|DELETE)_COMPLETE$/.test(status)) return description;
        const reason = await this.findFailureReason(stackName, region);
        // Nothing was created, and the failed stack would block the next attempt.
        if (/^(CREATE_FAILED|ROLLBACK_)/.test(status)) {
          await this.call('DeleteStack', region, { StackName: stackName });
          await this.waitForStack(stackName, region);
        }
        throw new EmulatorRejection(reason);
      }
      await delay(POLL_MS, undefined, { signal: this.closing });
    }
  }

  private async findFailureReason(stackName: string, region: string): Promise<string> {
    const events = (await this.call('DescribeStackEvents', region, { StackName: stackName })).split('<member>');
    const failed = events.filter((event) => /<ResourceStatus>\w+_FAILED</.test(event)).at(-1) ?? '';
    return readElement(failed, 'ResourceStatusReason') ?? 'The emulator gave no reason.';
  }

  /** @returns the account that owns the emulator's resources, or undefined if the emulator does not report it */
  async accountId(): Promise<string | undefined> {
    const body = new URLSearchParams({ Action: 'GetCallerIdentity', Version: '2011-06-15' });
    const response = await this.send({ service: 'sts', region: 'us-east-1', body }).catch(() => '');
    return /<Account>(\d{12})</.exec(response)?.[1];
  }

  /** Some emulators ignore the tags in a template, but functions use tags to decide what they may change. */
  async tag(arn: string, region: string, tags: Readonly<Record<string, string>>): Promise<void> {
    const request = { ResourceARNList: [arn], Tags: tags };
    await this.ask('tagging', region, 'ResourceGroupsTaggingAPI_20170126.TagResources', request);
  }

  /** A tag that stayed would let a `BucketEmptier` empty a bucket that the stack keeps. */
  async untag(arn: string, region: string, keys: readonly string[]): Promise<void> {
    const request = { ResourceARNList: [arn], TagKeys: keys };
    await this.ask('tagging', region, 'ResourceGroupsTaggingAPI_20170126.UntagResources', request);
  }

  /**
   * @param name the parameter's name, with or without a version
   * @returns undefined if the emulator has no such parameter
   */
  async ssmParameter(name: string, region: string): Promise<string | undefined> {
    const response = await this.ask('ssm', region, 'AmazonSSM.GetParameter', { Name: name });
    const { Value: value } = toRecord(toRecord(response).Parameter);
    return typeof value === 'string' ? value : undefined;
  }

  /** Deletes every version of every object. It ends early if the emulator does not delete them. */
  async emptyBucket(bucket: string, region: string): Promise<void> {
    for (let last = ''; ; ) {
      const listing = await this.callS3('GET', region, `${bucket}?versions`);
      const paths = listing
        .split(/<(?:Version|DeleteMarker)>/)
        .slice(1)
        .map((entry) => {
          const key = (readElement(entry, 'Key') ?? '').split('/').map(encodeURIComponent).join('/');
          const version = readElement(entry, 'VersionId') ?? 'null';
          return `${bucket}/${key}${version === 'null' ? '' : `?versionId=${encodeURIComponent(version)}`}`;
        });
      if (paths.join() === last) return;
      last = paths.join();
      for (const path of paths) await this.callS3('DELETE', region, path);
    }
  }

  /** @param path starts with the bucket's name */
  async callS3(method: string, region: string, path: string): Promise<string> {
    return this.send({ service: 's3', region, method, url: `${this.url.replace(/\/$/, '')}/${path}` });
  }

  /** Calls a service that uses the query protocol, and returns the body of the response even if it is an error. */
  async query(service: string, region: string, parameters: Readonly<Record<string, string>>): Promise<string> {
    return this.send({ service, region, body: new URLSearchParams(parameters) });
  }

  /** Calls a service that uses the JSON protocol. */
  async ask(service: string, region: string, target: string, request: object): Promise<unknown> {
    const headers = { 'Content-Type': 'application/x-amz-json-1.1', 'X-Amz-Target': target };
    return tryParseJson(await this.send({ service, region, headers, body: JSON.stringify(request) }));
  }

  /** Calls CloudFormation, and returns the body of the response even if it is an error. */
  private async call(action: string, region: string, parameters: Readonly<Record<string, string>>): Promise<string> {
    return this.query('cloudformation', region, { Action: action, Version: API_VERSION, ...parameters });
  }

  private async send({
    service,
    region,
    headers,
    body,
    method = 'POST',
    url = this.url,
  }: {
    readonly service: string;
    readonly region: string;
    readonly headers?: Readonly<Record<string, string>>;
    readonly body?: string | URLSearchParams;
    readonly method?: string;
    readonly url?: string;
  }): Promise<string> {
    const scope = `test/20260101/${region}/${service}/aws4_request`;
    const response = await fetch(url, {
      method,
      signal: this.closing,
      // Emulators read the service and the region from this header, and check no signature.
      headers: { ...headers, Authorization: `AWS4-HMAC-SHA256 Credential=${scope}, SignedHeaders=host, Signature=0` },
      body,
    }).catch((cause: unknown) => {
      throw new Error(describeMissingEmulator(this.url), { cause });
    });
    this.hasResponded = true;
    return response.text();
  }
}

export function deriveStackName({ stack, logicalId }: EmulatedResource): string {
  const name = `${stack.stackName}-${logicalId}`;
  if (name.length <= MAX_NAME_LENGTH) return name;
  return `${name.slice(0, MAX_NAME_LENGTH - HASH_LENGTH - 1)}-${sha256(name).slice(0, HASH_LENGTH)}`;
}

function throwIfRejected(response: string): void {
  if (response.includes('<ErrorResponse')) throw new EmulatorRejection(readElement(response, 'Message') ?? response);
}

function parseOutputs(description: string): ReadonlyMap<string, string> {
  return new Map(
    description.split('<member>').flatMap((member): [string, string][] => {
      const [name, value] = [readElement(member, 'OutputKey'), readElement(member, 'OutputValue')];
      return name === undefined || value === undefined ? [] : [[name, value]];
    }),
  );
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&apos;': "'",
  '&#x27;': "'",
  '&amp;': '&',
};

/** Returns the content of the first element with that name. */
function readElement(xml: string, element: string): string | undefined {
  return new RegExp(`<${element}>([^<]*)</${element}>`)
    .exec(xml)?.[1]
    ?.replace(/&[^;]+;/g, (entity) => ENTITIES[entity] ?? entity);
}
