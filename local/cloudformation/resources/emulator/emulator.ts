/**
 * The client of an emulator, whose CloudFormation creates resources so that functions can find them there.
 *
 * The requests are built by hand to avoid a dependency on the AWS SDK.
 */
import { deriveStackName, EmulatedResource, EmulatorRejection, EmulatorStack, findPhysicalId } from './emulator-stack';
import { describeMissingEmulator } from './emulator-url';
import { deleteWithManagedPolicies, IamThing } from './managed-policies';
import { readElement } from './xml';
import { tryParseJson, toRecord } from '../../../shared/json';

const API_VERSION = '2010-05-15';

type EmulatedThing = EmulatedResource & IamThing;

export class Emulator {
  /** Whether anything at the URL has responded so far. */
  public hasResponded = false;

  /** Whether this is ministack with `AUTH=true`. It is false until `detectEnforcement` has run. */
  public enforcesPermissions = false;

  /**
   * @param closing ends every wait
   * @param stateFile the path of the file that owns the resources that this client deploys
   */
  constructor(
    public readonly url: string,
    private readonly closing: AbortSignal,
    public readonly stateFile?: string,
  ) {}

  /** Returns the resource's stack, whether or not it exists. */
  getStack(resource: EmulatedResource): EmulatorStack {
    return this.getStackByName(resource.stack.region, deriveStackName(resource));
  }

  /** Lists every stack, which may include deleted ones. */
  async listStacks(region: string): Promise<readonly EmulatorStack[]> {
    const names = new Set<string>();
    let NextToken: string | undefined;
    do {
      const page = await this.call(region, 'ListStacks', NextToken === undefined ? {} : { NextToken });
      for (const name of page.match(/(?<=<StackName>)[^<]+/g) ?? []) names.add(name);
      NextToken = readElement(page, 'NextToken');
    } while (NextToken);
    return [...names].map((name) => this.getStackByName(region, name));
  }

  /** @returns the resource's physical ID, or undefined if the emulator has not created it */
  async find(resource: EmulatedResource): Promise<string | undefined> {
    return findPhysicalId(await this.getStack(resource).read());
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
    const stack = this.getStack(thing);
    const outputs = await stack.read();
    if (findPhysicalId(outputs) !== thing.physicalId) return;
    if (outputs?.Ref === undefined) {
      await stack.delete();
      throw new EmulatorRejection('It lost track of the resource in an update that it skipped.');
    }

    await deleteWithManagedPolicies(
      thing,
      async (parameters) => this.query('iam', thing.stack.region, parameters),
      async () => stack.delete(),
    );
  }

  /** @returns the account that owns the emulator's resources, or undefined if the emulator does not report it */
  async accountId(): Promise<string | undefined> {
    const body = new URLSearchParams({ Action: 'GetCallerIdentity', Version: '2011-06-15' });
    const response = await this.send({ service: 'sts', region: 'us-east-1', body }).catch(() => '');
    return /<Account>(\d{12})</.exec(response)?.[1];
  }

  /** Other emulators respond to this path with an error. */
  async detectEnforcement(): Promise<void> {
    const health = await this.callS3('GET', 'us-east-1', '_ministack/health').catch(() => '');
    this.enforcesPermissions = toRecord(tryParseJson(health)).auth === 'enabled';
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

  /** Reads from a service that uses a REST protocol, and returns the body of the response even if it is an error. */
  async get(service: string, region: string, path: string): Promise<string> {
    return this.send({ service, region, method: 'GET', url: `${this.url.replace(/\/$/, '')}/${path}` });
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

  private getStackByName(region: string, name: string): EmulatorStack {
    return new EmulatorStack(name, async (...args) => this.call(region, ...args), this.closing);
  }

  /** Calls CloudFormation, and returns the body of the response even if it is an error. */
  private async call(region: string, action: string, parameters: Readonly<Record<string, string>>): Promise<string> {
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
