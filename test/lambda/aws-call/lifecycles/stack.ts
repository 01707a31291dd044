/** A stack with one resource, whose function is aws-cdk-lib's real handler or ours, in this process. */
import { randomUUID } from 'node:crypto';
import https from 'node:https';
import * as path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Shape } from './shapes';
import { renderProperties, type Construct, type Properties } from './templates';
import { createHandler } from '../../../../lambda/router/handler';
import type { LambdaHandler } from '../../../../lambda/runtime';
import type { Clock } from '../../../../lambda/shared/clock';
import { SERVICE_TOKEN, toSentProperties } from '../../../../local/in-process/raw-events';
import { RuntimeNotes } from '../../../../local/in-process/runtime-notes';
import { stripIdSuffix } from '../../../../src/wire';
import { aContext, aRequestId, aSignedUrl } from '../../../support/requests';

const THEIR_HANDLER = path.join(
  require.resolve('aws-cdk-lib/package.json'),
  '../custom-resource-handlers/dist/custom-resources/aws-custom-resource-handler/index.js',
);

interface Response {
  readonly Status: string;
  readonly PhysicalResourceId: string;
  readonly Reason?: string;
  readonly Data?: Readonly<Record<string, unknown>>;
}

export interface Resource {
  readonly shape: Shape;
  readonly construct: Construct;
  readonly properties: Properties;
  readonly id: string;
}

export interface Result {
  /** `stuck` if a rollback or the deletion of the stack has failed. */
  readonly status: 'deployed' | 'rolled back' | 'stuck' | 'rejected by synth';
  /** Why the resource has failed. */
  readonly reason?: string;
}

/** What CloudFormation is to report: the stack's status, its template, and its list of resources. */
export const cloudFormation: { status: string; template: readonly Resource[]; listed: readonly Resource[] } = {
  status: '',
  template: [],
  listed: [],
};

/** How often the function has read the stack's status for the current request. */
export const statusReads = { count: 0 };

export const toLogicalId = ({ shape }: Pick<Resource, 'shape'>): string => shape.constructId ?? 'Call';

export const CLEANUP = 'UPDATE_COMPLETE_CLEANUP_IN_PROGRESS';
export const ROLLBACK_CLEANUP = 'UPDATE_ROLLBACK_COMPLETE_CLEANUP_IN_PROGRESS';

let response: Response | undefined;
let isCapturing = false;

/** Takes the responses and the logs of both handlers, for all tests of a file. Theirs responds on port 443 only. */
export function captureResponses(): void {
  const [{ request }, { log }, { write }, { timeout }] = [https, console, process.stdout, AbortSignal];
  const respond = (...args: unknown[]) => {
    const take = (body?: string): void => void (response = body === undefined ? response : JSON.parse(body));
    const put = {
      on: () => put,
      write: take,
      end: (body?: string) => {
        take(body);
        const onResponse = args.at(-1);
        if (typeof onResponse === 'function') onResponse({ statusCode: 200, destroy: () => {} });
      },
    };
    return put;
  };
  // Spies would keep every call of thousands of lifecycles.
  beforeEach(() => {
    isCapturing = true;
    Object.assign(https, { request: respond });
    console.log = () => {};
    process.stdout.write = () => true;
    // Nothing waits here, and the timers would pile up.
    AbortSignal.timeout = () => new AbortController().signal;
  });
  afterEach(() => {
    isCapturing = false;
    Object.assign(https, { request });
    console.log = log;
    process.stdout.write = write;
    AbortSignal.timeout = timeout;
  });
}

let slept = 0;
const CLOCK = { now: () => Date.now() + slept, sleep: async (ms: number) => void (slept += ms) };
const theirHandler = jest.requireActual(THEIR_HANDLER).handler;

/** The function of one stack. */
export class Provider {
  private readonly id = `arn:aws:cloudformation:us-east-1:123456789012:stack/shop/${randomUUID()}`;
  private handler: LambdaHandler;
  private notes = new RuntimeNotes();

  /**
   * @param isCold whether each request reaches a new execution environment
   * @param start starts an execution environment
   */
  constructor(
    private readonly isCold = false,
    private readonly start: (clock: Clock) => LambdaHandler = createHandler,
  ) {
    this.handler = start(CLOCK);
  }

  /** @param code the construct whose code the function has */
  async send(type: string, resource: Resource, old?: Resource, code = resource.construct): Promise<Response> {
    // A test that has timed out must not go on, because its responses would leave the process.
    if (!isCapturing) throw new Error('No test is capturing the responses.');
    const toSent = ({ construct, properties }: Resource): object =>
      construct === 'AwsCustomResource' ? { ...properties } : toSentProperties(properties, SERVICE_TOKEN);
    const event = {
      RequestId: aRequestId(),
      ResponseURL: aSignedUrl('https://responses.invalid'),
      RequestType: type,
      StackId: this.id,
      ResourceType: resource.construct === 'AwsCall' ? 'Custom::AwsCall' : 'Custom::AWS',
      LogicalResourceId: toLogicalId(resource),
      ResourceProperties: toSent(resource),
      ...(type !== 'Create' && { PhysicalResourceId: resource.id }),
      ...(old && { OldResourceProperties: toSent(old) }),
    };
    if (this.isCold) [this.handler, this.notes] = [this.start(CLOCK), new RuntimeNotes()];
    [response, slept, statusReads.count] = [undefined, 0, 0];
    const context = aContext(900_000);
    if (code === 'AwsCustomResource') await theirHandler(event, context);
    // @ts-expect-error the compiler cannot tell that the members suit the request's type
    else await this.notes.provide(event, async () => this.handler(event, context));
    return takeResponse();
  }
}

export class SmallStack {
  /** The outputs in the last response to a Create or an Update. */
  outputs: Readonly<Record<string, unknown>> = {};
  private resource?: Resource;
  private readonly provider: Provider;

  constructor(...options: ConstructorParameters<typeof Provider>) {
    this.provider = new Provider(...options);
  }

  /** The version of the app that the stack has. */
  get shape(): Shape | undefined {
    return this.resource?.shape;
  }

  get ref(): string {
    return stripIdSuffix(this.resource?.id ?? '');
  }

  get construct(): Construct | undefined {
    return this.resource?.construct;
  }

  /** Follows docs/operate/rollbacks.md: a resource that has a new physical ID is rolled back by a Delete for that. */
  async deploy(shape: Shape, construct: Construct, siblingFails = false): Promise<Result> {
    let properties: Properties;
    try {
      properties = renderProperties(shape, construct);
    } catch (error) {
      return { status: 'rejected by synth', reason: String(error) };
    }
    const old = this.resource;
    const current = old?.shape.constructId === shape.constructId ? old : undefined;
    const wanted = { shape, construct, properties, id: current?.id ?? '' };
    if (current && isDeepStrictEqual(current.properties, properties)) {
      if (!siblingFails) this.resource = wanted;
      return { status: siblingFails ? 'rolled back' : 'deployed' };
    }

    cloudFormation.status = old ? 'UPDATE_IN_PROGRESS' : 'CREATE_IN_PROGRESS';
    const { Status, PhysicalResourceId: id, Reason } = await this.send(current ? 'Update' : 'Create', wanted, current);
    const next = { ...wanted, id };
    if (Status === 'SUCCESS' && !siblingFails) {
      this.resource = next;
      cloudFormation.status = CLEANUP;
      // The function has the new code by now.
      if (old && id !== current?.id) await this.send('Delete', old, undefined, construct);
      return { status: 'deployed' };
    }

    const reason = Status === 'SUCCESS' ? undefined : Reason;
    cloudFormation.status = old ? 'UPDATE_ROLLBACK_IN_PROGRESS' : 'ROLLBACK_IN_PROGRESS';
    if (id !== current?.id) {
      if (old) cloudFormation.status = ROLLBACK_CLEANUP;
      const deleted = await this.send('Delete', next, undefined, old?.construct);
      return { status: old || deleted.Status === 'SUCCESS' ? 'rolled back' : 'stuck', reason };
    }
    return { reason, ...(await this.restore(current, next)) };
  }

  /** Sends the Update with which aws-cdk-lib's code gets its resource back when a migration is rolled back. */
  async repeatUpdate(): Promise<Result> {
    const { resource } = this;
    if (resource === undefined) return { status: 'rolled back' };
    return this.restore(resource, resource);
  }

  async destroy(): Promise<Result> {
    cloudFormation.status = 'DELETE_IN_PROGRESS';
    const deleted = this.resource && (await this.send('Delete', this.resource));
    return deleted?.Status === 'FAILED' ? { status: 'stuck', reason: deleted.Reason } : { status: 'deployed' };
  }

  private async restore(original: Resource, failed: Resource): Promise<Result> {
    const { Status, PhysicalResourceId: id, Reason } = await this.send('Update', original, failed);
    if (Status !== 'SUCCESS') return { status: 'stuck', reason: Reason };
    this.resource = { ...original, id };
    cloudFormation.status = ROLLBACK_CLEANUP;
    if (id !== failed.id) await this.send('Delete', failed, undefined, original.construct);
    return { status: 'rolled back' };
  }

  private async send(type: string, resource: Resource, old?: Resource, code?: Construct): Promise<Response> {
    cloudFormation.template = cloudFormation.listed = this.resource ? [this.resource] : [];
    const taken = await this.provider.send(type, resource, old, code);
    if (type !== 'Delete') this.outputs = taken.Data ?? {};
    return taken;
  }
}

/** CloudFormation fails a resource whose response has no physical ID. */
function takeResponse(): Response {
  if (response === undefined) throw new Error('The handler has not responded.');
  if (response.PhysicalResourceId !== undefined) return response;
  return { Status: 'FAILED', PhysicalResourceId: 'unknown', Reason: 'Invalid PhysicalResourceId' };
}
