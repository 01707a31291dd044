/**
 * `Custom::Name` and `AWS::CloudFormation::CustomResource`: what CloudFormation does around a provider.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/template-custom-resources.html
 */
import {
  Outcome,
  Phase,
  refused,
  ResourceDeletion,
  ResourceProvider,
  ResourceRequest,
  ResourceUpdate,
} from './resource-provider';
import { RELAY_ALIAS_PREFIX } from '../../../src/wire';
import { restoredProperties } from '../../../src/wire/property-types';
import { exchange, Exchanged, ExchangeSettings } from '../protocol/exchange';
import { CustomResourceRequest, serviceTimeoutSeconds, UnsentRequest } from '../protocol/request';
import { missingAttributeText, ownWords, SERVICE_TOKEN_CHANGED } from '../protocol/texts';
import { ResourceState } from '../stack/stack-state';
import { StackIdentity } from '../stack/template-scope';
import { stringifyObject } from '../template/stringify';
import { UnavailableValueError, ValueObject } from '../template/value';

/** Where Lambda lays layers: https://docs.aws.amazon.com/lambda/latest/dg/packaging-layers.html */
const IN_A_LAYER = /\bNo such file or directory: '\/opt\/|\bENOENT\b.* \/opt\//;

/** A request to a provider, and what CloudFormation makes of the answer: a physical id is known always. */
export interface Settled extends Exchanged {
  readonly phase: Phase;
}

export interface CustomResourceSettings extends ExchangeSettings {
  /** ARNs of functions that have layers in AWS. */
  readonly layered?: ReadonlySet<string>;
  /** Waits until the provider's function has no running invocation, but at most so long. */
  waitWhileBusy?(serviceToken: string, mostMs: number): Promise<void>;
  /** Told of every request, in the order in which they are settled. */
  onSettled?(settled: Settled): void;
}

/**
 * On AWS, seconds pass between a response and its rollback, so the invocation that responded has ended and
 * its execution environment is free again. Here the rollback would come sooner, and start a new one.
 */
const LONGEST_PAUSE_BEFORE_ROLLBACK_MS = 2_000;

export class CustomResourceProvider implements ResourceProvider {
  public readonly updatesBackFromReplacement: boolean;
  /** Request that each thing's attributes came from, for the text about a missing one. */
  private readonly lastRequests = new Map<string, string>();
  /** Resources whose last request has got a response. */
  private readonly responded = new Set<string>();

  constructor(private readonly settings: CustomResourceSettings) {
    this.updatesBackFromReplacement = settings.variants.rollbackPhysicalId !== 'none';
  }

  async create(request: ResourceRequest): Promise<Outcome> {
    return this.send(request, { ...common(request), RequestType: 'Create' });
  }

  async update(request: ResourceUpdate): Promise<Outcome> {
    const { physicalId, oldProperties, properties } = request;
    if (oldProperties.ServiceToken !== properties.ServiceToken) return refused(SERVICE_TOKEN_CHANGED);
    if (request.phase === 'rollback' && this.responded.has(`${request.stack.stackId}|${request.logicalId}`)) {
      await this.settings.waitWhileBusy?.(String(properties.ServiceToken), LONGEST_PAUSE_BEFORE_ROLLBACK_MS);
    }
    const outcome = await this.send(request, {
      ...common(request),
      RequestType: 'Update',
      PhysicalResourceId: physicalId,
      OldResourceProperties: stringifyObject(oldProperties),
    });
    return outcome.ok || this.settings.variants.failedUpdatePhysicalId === 'answered'
      ? outcome
      : { ...outcome, physicalId };
  }

  async delete(request: ResourceDeletion): Promise<Outcome> {
    const { physicalId } = request;
    const outcome = await this.send(request, {
      ...common(request),
      RequestType: 'Delete',
      PhysicalResourceId: physicalId,
    });
    return { ...outcome, physicalId };
  }

  missingAttribute({ logicalId }: ResourceState, name: string, { stackId }: StackIdentity): never {
    const requestId = this.lastRequests.get(`${stackId}|${logicalId}`) ?? '';
    throw new UnavailableValueError(missingAttributeText({ name, stackId, logicalId, requestId }));
  }

  private async send(request: ResourceRequest, unsent: UnsentRequest): Promise<Outcome> {
    const { stack, logicalId, phase, properties } = request;
    const timeoutSeconds = serviceTimeoutSeconds(properties);
    if (timeoutSeconds === undefined) {
      const got = String(properties.ServiceTimeout);
      return refused(`ServiceTimeout must be a whole number of seconds from 1 to 3600, got "${got}"`);
    }
    for (const name of relayedAsFalse(unsent)) {
      request.tell?.(`the function gets ${name} as the string "false", which counts as true in a plain if`);
    }
    const cancelled = this.settings.variants.requestsInFlight === 'cancel' ? request.cancelled : undefined;
    const { request: sent, outcome: answered } = await exchange(
      unsent,
      { timeoutSeconds, cancelled, tell: request.tell },
      this.settings,
    );
    this.lastRequests.set(`${stack.stackId}|${logicalId}`, sent.RequestId);
    this.responded[answered.physicalId === undefined ? 'delete' : 'add'](`${stack.stackId}|${logicalId}`);
    const outcome = { ...answered, physicalId: answered.physicalId ?? this.knownId(sent, stack) };
    this.settings.onSettled?.({ request: sent, phase, outcome });
    const lacksLayer =
      this.settings.layered?.has(sent.ServiceToken) === true && !outcome.ok && IN_A_LAYER.test(outcome.reason);
    if (!lacksLayer || this.settings.strict === true) return outcome;
    const attributes = Object.fromEntries(
      request.attributesRead.map((name) => [name, `${outcome.physicalId}-${name}`]),
    );
    const standIn = `its function needs a layer, and functions have none here: ${ownWords(outcome.reason)}`;
    return { ok: true, physicalId: outcome.physicalId, attributes, noEcho: false, standIn };
  }

  /**
   * Without an answer that counts, CloudFormation makes up the id that the Delete of a failed Create names: stack, resource, and 12 letters or digits.
   *
   * https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/1814,
   * https://github.com/aws-samples/serverless-webapp-mono-repo-ci-cd-java/issues/166
   */
  private knownId(request: CustomResourceRequest, { stackName }: StackIdentity): string {
    return request.RequestType === 'Create'
      ? `${stackName}-${request.LogicalResourceId}-${this.settings.ids.suffix()}`
      : request.PhysicalResourceId;
  }
}

/** A relayed function has no runtime of this package, which would restore the booleans. */
function relayedAsFalse({ RequestType, ServiceToken, ResourceProperties }: UnsentRequest): readonly string[] {
  if (RequestType === 'Delete' || !ServiceToken.includes(RELAY_ALIAS_PREFIX)) return [];
  const properties = restoredProperties(ResourceProperties);
  return Object.keys(properties).filter((name) => properties[name] === false);
}

function common({
  stack,
  logicalId,
  type,
  properties,
}: ResourceRequest): Omit<UnsentRequest, 'RequestType'> & { ResourceProperties: ValueObject } {
  return {
    ServiceToken: typeof properties.ServiceToken === 'string' ? properties.ServiceToken : '',
    StackId: stack.stackId,
    ResourceType: type,
    LogicalResourceId: logicalId,
    ResourceProperties: stringifyObject(properties),
  };
}
