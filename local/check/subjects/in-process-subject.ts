/** Sends the check's requests to a handler in this process. */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { copyConsole } from './copy-console';
import { hasEmptyBody, takesNoArgument } from './method-source';
import { INSPECT, Inspectable, InspectedDefinition } from '../../../lambda/shared/inspect';
import { stripBoilerplate } from '../../cloudformation/protocol/messages';
import { CustomResourceRequest, readResponse, UnsentRequest } from '../../cloudformation/protocol/request';
import { reorder } from '../../cloudformation/protocol/second-delivery';
import { Outcome } from '../../cloudformation/resources/resource-provider';
import { LambdaFunction } from '../../in-process/call-handler';
import { InProcessFunction } from '../../in-process/in-process-function';
import { LocalResourceOptions } from '../../in-process/options';
import { SERVICE_TOKEN } from '../../in-process/raw-events';
import { adviseResourceType } from '../../in-process/resource-type';
import { Activity } from '../../lambda/activity';
import { toRecord } from '../../shared/json';
import { ENDED_WITHOUT_RESPONSE } from '../../shared/phrases';
import { HandlerApi } from '../model/advice';
import { ReadRequest, Reply, Resource, Subject, Thing } from '../model/subject';

/**
 * Each poll waits this much longer than the one before. A fake service that counts polls then costs almost no time,
 * and one that needs real time gets about a minute before the request runs out of polls.
 */
const POLL_STEP_MS = 20;

export class InProcessSubject implements Subject {
  public readonly resource: Resource;
  public readonly lacksDelete: boolean;
  public readonly neverDeletes: boolean;
  public readonly api: HandlerApi;
  public readonly warning?: string;
  public readonly secretOutputs?: readonly string[];
  public readonly failsIfExists?: boolean;
  public readonly read?: Subject['read'];
  private readonly function: InProcessFunction;
  /** The function that receives the current request. */
  private target: LambdaFunction;
  private last: CustomResourceRequest | undefined;

  constructor(
    private readonly handler: LambdaFunction,
    options: LocalResourceOptions & { readonly resourceType: string },
    onAwsCall?: (error: Error) => void,
  ) {
    // Under the name that `LocalResource` uses, an ownership mark would let the handler adopt another test's thing.
    const { resourceType, stackName = 'CheckStack', logicalResourceId = 'Resource' } = options;
    this.resource = {
      ServiceToken: SERVICE_TOKEN,
      ResourceType: resourceType,
      StackId: `arn:aws:cloudformation:us-east-1:123456789012:stack/${stackName}/${randomUUID()}`,
      LogicalResourceId: logicalResourceId,
    };

    this.target = handler;
    const callTarget: LambdaFunction = (event, context, callback) => {
      const { Attempt } = toRecord(toRecord(event).Poll);
      const call = (): unknown => this.target(event, context, callback);
      return typeof Attempt === 'number' ? delay((Attempt - 1) * POLL_STEP_MS).then(call) : call();
    };
    this.function = new InProcessFunction(callTarget, options, onAwsCall);

    const inspection = isInspectable(handler) ? handler[INSPECT] : undefined;
    const definition = inspection?.lookUp(resourceType);
    const form = definition?.named ? 'defineNamedHandler' : 'defineHandler';
    this.api = inspection === undefined ? 'plain' : form;
    this.warning = definition?.warning;
    this.secretOutputs = definition?.contract?.secretOutputs;
    this.failsIfExists = definition?.contract?.failsIfExists;
    // A `delete` that does not take the request cannot know which thing to delete.
    this.lacksDelete = definition?.lacksDelete === true || takesNoArgument(definition?.handlers.delete);
    this.neverDeletes = definition?.lacksDelete === true || hasEmptyBody(definition?.handlers.delete);
    if (inspection && definition?.handlers.read) {
      this.read = async (thing, adjust) => this.callRead(thing, inspection, definition, adjust);
    }
  }

  nameOption(name: string): string {
    return `the option "${name}"`;
  }

  formatSkip(rule: string): string {
    return `skip: { '${rule}': 'the reason' }`;
  }

  formatRequire(rule: string): string {
    return `require: ['${rule}']`;
  }

  async send(unsent: UnsentRequest): Promise<Reply> {
    const { url } = await this.function.open();
    this.last = { ...unsent, RequestId: randomUUID(), ResponseURL: url };
    return this.invoke(this.last);
  }

  async redeliver(): Promise<Reply | string> {
    if (this.last === undefined) return 'No request has been sent.';
    await this.function.open(this.last.ResponseURL);
    return this.invoke(reorder(this.last));
  }

  /** Sends a Delete to a runtime that calls `read` instead of `delete`, so that `read` gets a real request. */
  private async callRead(
    { resource, example, physicalId }: Thing,
    { serve }: Inspectable[typeof INSPECT],
    definition: InspectedDefinition,
    adjust = (request: ReadRequest) => request,
  ): Promise<unknown> {
    let found: unknown;
    const remove = async (request: object): Promise<void> => {
      const asked = { ...adjust(request), requestType: 'Update' };
      // The `read` that the runtime gives a named handler hides a thing without this resource's mark.
      found = await (definition.named?.isNameTaken(asked) ?? definition.handlers.read?.(asked));
    };

    const handlers = Object.create(definition.handlers, { delete: { value: remove } });
    this.target = serve(() => ({ ...definition, handlers }));

    try {
      const request = { RequestType: 'Delete', PhysicalResourceId: physicalId } as const;
      const { outcome } = await this.send({ ...resource, ...request, ResourceProperties: example.sent });
      if (!outcome.ok) throw new Error(stripBoilerplate(outcome.reason));
      return found;
    } finally {
      this.target = this.handler;
    }
  }

  private async invoke(request: CustomResourceRequest): Promise<Reply> {
    let outcome: Outcome | undefined;
    const call = async (): Promise<unknown> =>
      this.function.invoke(request, (reason) => {
        outcome = { ok: false, reason: `${ENDED_WITHOUT_RESPONSE}: ${reason}` };
      });

    // Nothing else keeps the process alive while a handler waits for a promise that never settles.
    const printed = await copyConsole(async () => new Activity().track(call));

    const { returned, pending, logs } = this.function.invocation(request);
    outcome ??= readResponse((returned ?? pending.puts[0])?.body ?? '', request);
    return { outcome: adviseResourceType(outcome, request.ResourceType), logs: [...logs, ...printed] };
  }
}

function isInspectable(handler: object): handler is Inspectable {
  return Reflect.get(handler, INSPECT) !== undefined;
}
