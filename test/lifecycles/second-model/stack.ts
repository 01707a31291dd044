/**
 * The model of CloudFormation, based on AWS's documentation alone.
 *
 * UG is https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide, and TR is …/latest/TemplateReference.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Exception } from './exceptions';
import { Provider, type Response } from './provider';
import {
  listKeys,
  toProperties,
  toWanted,
  STRANGER,
  type Fault,
  type Properties,
  type Thing,
  type Version,
  type Wanted,
  type World,
} from './world';
import { aCreate, aDelete, anUpdate, aRequestId, aSignedUrl } from '../../support/requests';

/** One deployment. Anything that is omitted does not happen. */
export interface Deployment {
  readonly version?: Version;
  /** The resources by logical ID. The letters of the ID are the type, so `User2` is a renamed `User`. */
  readonly template?: Readonly<Record<string, Partial<Wanted> & { readonly retain?: true }>>;
  /** The resource whose thing has been deleted outside the stack. */
  readonly drift?: string;
  /** The faults that affect the first request, the second one, and so on. */
  readonly faults?: Readonly<Record<number, Fault>>;
  /** An unrelated resource fails after all others have finished. */
  readonly siblingFails?: true;
  /** `cdk deploy --no-rollback` */
  readonly noRollback?: true;
}

/** Behavior that AWS's documentation leaves open. The runtime must handle every option. */
export interface Readings {
  /**
   * A finished replacement is rolled back by an Update, which names the new thing or the old one. By default
   * there is only a Delete for the new ID, as in https://github.com/aws/aws-cdk/issues/22670.
   */
  readonly reverseUpdate?: 'new' | 'old';
  /** Lambda starts a process for each request. */
  readonly isCold?: true;
}

/** A resource as the stack records it. */
interface Resource {
  readonly properties: Properties;
  readonly retain?: true;
  readonly physicalId: string;
  readonly hasFailed?: true;
  /** The thing as the last successful request left it. */
  readonly thing?: Thing;
}

interface Result extends Response {
  /** Whether a fault, or another owner's thing, explains a failure. */
  readonly hasCause: boolean;
}

/** An outcome that must never happen. */
export class Wrong extends Error {}

/** A thing that should have been kept was created again, and has lost its data. */
export class Recreated extends Wrong {}

/** The lifecycle has met a limit that the manual lists, and ends here. */
export class KnownLimit extends Error {}

/** A rollback has failed where docs/internals/runtime.md allows that. */
export class Stuck extends KnownLimit {}

const ORIGIN = 'https://cloudformation-custom-resource-response-euwest1.s3.eu-west-1.amazonaws.com';

/** These faults give a request no reason to fail. */
const HARMLESS: readonly (Fault | undefined)[] = [undefined, 'cancelled', 'twice', 'twice at once'];

export class Stack {
  readonly resources = new Map<string, Resource>();
  private readonly provider: Provider;
  private version: Version = {};
  /** The state after the last successful deployment. */
  private stable?: { readonly version: Version; readonly resources: Map<string, Resource> };
  private faults: (Fault | undefined)[] = [];
  /** A deployment without a rollback has failed. */
  private isPaused = false;
  /** docs/internals/planner.md: the note in `/tmp` does not show this rollback, as it follows a pause or new code. */
  private lacksNote = false;
  private hasChangedContract = false;
  private readonly requestIds = new Map<string, string>();
  /** For each physical ID, the `replaceOn` that applied when it first appeared in a response. */
  private readonly keysAtCreation = new Map<string, readonly string[]>();

  constructor(
    private readonly world: World,
    private readonly readings: Readings,
  ) {
    this.provider = new Provider(world, readings.isCold);
  }

  /** Whether AWS and the manual allow a deployment. exceptions.ts gives the reasons. */
  allows({ version = {}, template = {}, drift, noRollback }: Deployment): boolean {
    const { exceptions } = this.world;
    const isOther = this.resources.size > 0 && !isDeepStrictEqual(version, this.version);
    const isLost = [...this.resources.values()].some(({ thing, hasFailed }) => !thing && !hasFailed);
    if (exceptions.applyIf('contract-without-rollback', isOther && noRollback)) return false;
    if (exceptions.applyIf('contract-while-missing', isOther && (drift !== undefined || isLost))) return false;
    return [...this.resources].every(([name, { properties: before, physicalId }]) => {
      const declared = template[name];
      const after = declared && toProperties({ name: 'a', ...declared }, version, getType(name));
      const keys = listKeys(getType(name), version);
      if (!after) return true;
      const old = listKeys(getType(name), this.version);
      const leaving = old.filter((key) => !keys.includes(key));
      const isUndone =
        this.readings.reverseUpdate &&
        getType(name) === 'Database' &&
        !isDeepStrictEqual(keys, old) &&
        isDeepStrictEqual(keys, this.keysAtCreation.get(physicalId));
      const omitsKey = keys.some((key) => key in before && !(key in after));
      return !(
        exceptions.applyIf('replacement-without-rollback', noRollback && !areSame(old, before, after)) ||
        exceptions.applyIf('value-with-contract', !areSame(leaving, before, after)) ||
        exceptions.applyIf('value-omitted', omitsKey) ||
        exceptions.applyIf('reverse-default-id', isUndone && !areSame([...old, ...keys], before, after))
      );
    });
  }

  async deploy({
    version = {},
    template = {},
    drift = '',
    faults = {},
    siblingFails,
    noRollback,
  }: Deployment): Promise<void> {
    this.lose(drift);
    // UG/stack-failure-options.html: a deployment that failed without a rollback is either continued in the same way,
    // or rolled back first.
    if (this.isPaused && !noRollback) await this.rollBack();
    this.faults = Array.from({ length: 10 }, (_, index) => faults[index]);
    // The same: a resource that could not be created is deleted by the next operation.
    for (const [name, resource] of this.resources) {
      if (resource.hasFailed && !this.stable?.resources.has(name)) await this.remove(name, resource);
    }
    this.run(version);
    const replaced: [string, Resource][] = [];
    for (const [name, { retain, ...wanted }] of Object.entries(template)) {
      const before = this.resources.get(name);
      const properties = toProperties({ name: 'a', ...wanted }, version, getType(name));
      const after = await this.provide(name, { properties, retain }, before);
      this.resources.set(name, after);
      if (after.hasFailed) return this.fail(noRollback, name, before);
      // TR/aws-resource-cloudformation-customresource.html: another ID is a replacement.
      if (before && before.physicalId !== after.physicalId) replaced.push([name, before]);
    }
    if (siblingFails) return this.fail(noRollback);
    // UG/using-cfn-updating-stacks-monitor-stack.html: old resources are deleted when all others are updated.
    for (const [name, resource] of replaced) await this.remove(name, resource);
    for (const [name, resource] of [...this.resources].reverse()) {
      if (!(name in template)) await this.remove(name, resource);
    }
    this.isPaused = false;
    this.stable = { version, resources: new Map(this.resources) };
  }

  async destroy(): Promise<void> {
    this.faults = [];
    for (const [name, resource] of [...this.resources].reverse()) await this.remove(name, resource);
  }

  /** UG/stack-failure-options.html: without a rollback, only the resource that failed to update is restored. */
  private async fail(noRollback?: true, name = '', before?: Resource): Promise<void> {
    this.isPaused = noRollback === true;
    if (!noRollback) await this.rollBack();
    else if (before) this.resources.set(name, { ...(await this.takeBack(name, before)), hasFailed: true });
  }

  /** UG/using-cfn-updating-stacks-monitor-stack.html: updated resources are restored, and new ones are deleted. */
  private async rollBack(): Promise<void> {
    this.lacksNote = this.isPaused || !isDeepStrictEqual(this.stable?.version, this.version);
    this.isPaused = false;
    if (this.stable) this.run(this.stable.version); // First, because the resources depend on it.
    const surplus: [string, Resource][] = [];
    for (const [name, now] of [...this.resources].reverse()) {
      const before = this.stable?.resources.get(name);
      const after = before && (await this.takeBack(name, before));
      if (after) this.resources.set(name, after);
      if (after?.physicalId !== now.physicalId) surplus.push([name, now]);
      // https://github.com/aws/aws-cdk/pull/19188: if the ID differs, the original is deleted too.
      const known = [now.physicalId, after?.physicalId];
      if (before && !known.includes(before.physicalId)) surplus.push([name, before]);
    }
    this.lacksNote = false;
    for (const [name, resource] of surplus) await this.remove(name, resource);
    // A rollback need not restore a thing that was deleted outside the stack before the deployment.
    for (const [name, resource] of this.resources) {
      const isGone = !this.stable?.resources.get(name)?.thing && !this.world.find(resource.physicalId);
      if (isGone) this.resources.set(name, { ...resource, thing: undefined });
    }
    if (this.stable) this.stable = { ...this.stable, resources: new Map(this.resources) };
  }

  /** Restores a resource. If its ID has not changed, that takes another Update with the properties swapped. */
  private async takeBack(name: string, before: Resource): Promise<Resource> {
    const now = this.resources.get(name) ?? before;
    const { reverseUpdate } = this.readings;
    if (now.physicalId !== before.physicalId && reverseUpdate === undefined) return before;
    const physicalId = reverseUpdate === 'old' ? before.physicalId : now.physicalId;
    const { exceptions } = this.world;
    const isOlder = now.thing && before.thing && now.thing.born < before.thing.born;
    const thing = isOlder ? undefined : before.thing;
    for (;;) {
      const after = await this.provide(name, before, { ...now, physicalId, thing }, 'rollback');
      if (exceptions.applyIf('stuck-during-fault', after.hasFailed)) continue;
      const isSameThing = after.thing?.born === before.thing?.born;
      if (exceptions.applyIf('reverse-other-id', isOlder && isSameThing && after.physicalId !== before.physicalId)) {
        throw new KnownLimit();
      }
      exceptions.applyIf('reverse-recreated', isOlder && !isSameThing);
      return after;
    }
  }

  /** Creates or updates. */
  private async provide(
    name: string,
    { properties, retain }: Pick<Resource, 'properties' | 'retain'>,
    before?: Resource,
    phase?: 'rollback',
  ): Promise<Resource> {
    // UG/crpg-ref-requesttypes-update.html: an Update is sent when properties have changed.
    const isSame = before && !before.hasFailed && isDeepStrictEqual(before.properties, properties);
    if (isSame) return { ...before, retain };
    const { world, readings } = this;
    const { exceptions } = world;
    const {
      Status,
      PhysicalResourceId: physicalId,
      hasCause,
    } = before
      ? await this.ask(
          name,
          anUpdate,
          {
            PhysicalResourceId: before.physicalId,
            ResourceProperties: properties,
            OldResourceProperties: before.properties,
          },
          phase,
        )
      : await this.ask(name, aCreate, { ResourceProperties: properties });
    const isMissing = before !== undefined && !world.find(before.physicalId);
    if (Status === 'FAILED' && !hasCause) {
      const wasReplaced = before?.physicalId !== this.stable?.resources.get(name)?.physicalId;
      if (phase && exceptions.applyIf('stuck-missing', isMissing && (readings.isCold || this.lacksNote))) {
        throw new Stuck();
      }
      if (phase && exceptions.applyIf('stuck-reverse', wasReplaced)) throw new Stuck();
      // Only a thing whose ID cannot be predicted is not created again. A default ID depends on `replaceOn`.
      const keys = listKeys(getType(name), this.version);
      const isPredictable =
        getType(name) === 'Database' &&
        isDeepStrictEqual(keys, this.keysAtCreation.get(before?.physicalId ?? '') ?? keys);
      const isKnown =
        !phase &&
        (exceptions.applyIf('fails-missing', isMissing && !isPredictable) ||
          exceptions.applyIf('fails-ambiguous', this.hasChangedContract && world.mayBeOrphaned.size > 0));
      if (!isKnown) throw new Wrong(`${name} failed without a cause.`);
    }
    if (Status === 'SUCCESS' && phase && !before?.thing && !world.find(physicalId)) {
      exceptions.add('nothing-to-restore');
      return { properties, retain, physicalId };
    }
    if (Status === 'FAILED') {
      if (before && physicalId !== before.physicalId) {
        throw new Wrong(`A failed Update gave ${name} another ID: ${physicalId}`);
      }
      return { properties, retain, physicalId, hasFailed: true, thing: before?.thing };
    }
    const thing = this.world.find(physicalId);
    const { size = thing?.size, ...wanted } = toWanted(properties);
    if (!thing || !isDeepStrictEqual({ ...thing, ...wanted, size }, thing)) {
      throw new Wrong(`The request succeeded, but ${name} is ${JSON.stringify(thing)}`);
    }
    const mustBeSame =
      phase === 'rollback' || areSame(listKeys(getType(name), this.version), before?.properties ?? {}, properties);
    if (before?.thing && mustBeSame && thing.born !== before.thing.born) {
      throw new Recreated(`${name} was created again: ${JSON.stringify(before.thing)}`);
    }
    const keys = listKeys(getType(name), this.version);
    if (!this.keysAtCreation.has(physicalId)) this.keysAtCreation.set(physicalId, keys);
    // The manual's limits: a retained thing that is adopted belongs to the stack again.
    if (thing.mark !== STRANGER) this.world.kept.delete(thing.id);
    return { properties, retain, physicalId, thing };
  }

  private async remove(name: string, resource: Resource): Promise<void> {
    if (this.resources.get(name) === resource) this.resources.delete(name);
    const { physicalId, properties, retain, thing } = resource;
    // TR/aws-attribute-deletionpolicy.html, TR/aws-attribute-updatereplacepolicy.html
    if (retain) {
      this.world.words.push(`${name}: DELETE_SKIPPED ${physicalId}`);
      this.#letGo(physicalId, 'retained');
      if (thing && thing === this.world.find(physicalId)) this.world.kept.set(thing.id, thing);
      return;
    }
    if (name === 'BucketObject' && /^shop-|::unknown$/.test(physicalId)) {
      for (const kept of this.world.kept.values()) {
        const isOwn = new RegExp(`/${name}( |$)`).test(kept.mark);
        if (!isOwn || kept.name !== toWanted(properties).name) continue;
        this.world.kept.delete(kept.id);
        this.world.exceptions.add('retained-object');
      }
    }
    // https://repost.aws/knowledge-center/cloudformation-stack-cleanup-stuck: it is skipped after three attempts.
    for (let tries = 0; tries < 3; tries += 1) {
      const about = { PhysicalResourceId: physicalId, ResourceProperties: properties };
      const { Status, hasCause } = await this.ask(name, aDelete, about);
      if (Status === 'SUCCESS') return;
      if (!hasCause) throw new Wrong(`The Delete of ${name} failed without a cause.`);
    }
    this.world.words.push(`${name}: DELETE_FAILED ${physicalId}`);
    this.#letGo(physicalId, 'orphan-delete-failed');
  }

  /** CloudFormation no longer manages a thing, and its events show that. */
  #letGo(physicalId: string, cause: Exception | 'retained'): void {
    const thing = this.world.find(physicalId);
    if (thing) this.world.mayBeOrphaned.set(thing.born, cause);
  }

  /** Deletes a thing outside the stack, so it is no longer expected to exist. */
  private lose(name: string): void {
    for (const resources of [this.resources, this.stable?.resources]) {
      const resource = resources?.get(name);
      if (resource?.thing) this.world.things.delete(resource.thing.id);
      if (resource) resources?.set(name, { ...resource, thing: undefined });
    }
  }

  private run(version: Version): void {
    this.hasChangedContract ||= this.resources.size > 0 && !isDeepStrictEqual(version, this.version);
    if (!isDeepStrictEqual(version, this.version) || this.resources.size === 0) this.provider.deploy(version);
    this.version = version;
  }

  private async ask(name: string, request: typeof aCreate, fields: object, phase = ''): Promise<Result> {
    const { world } = this;
    const fault = this.faults.shift();
    Object.assign(world, { fault, hasConflict: false });
    // https://github.com/aws/aws-cdk/issues/35957: a retried deployment repeats its request IDs.
    const RequestId = (this.isPaused && this.requestIds.get(name + request.name)) || aRequestId();
    this.requestIds.set(name + request.name, RequestId);
    const about = {
      RequestId,
      ResponseURL: aSignedUrl(ORIGIN),
      LogicalResourceId: name,
      ResourceType: `Custom::${getType(name)}`,
    };
    const event = request({ ...about, ...fields });
    const bornBefore = world.words.length;
    const response = await this.provider.respondTo(event, fault);
    const isInterrupted = fault !== undefined && fault !== 'rejected' && !fault.startsWith('twice');
    const wasMissing = event.RequestType === 'Update' && !world.find(String(event.PhysicalResourceId));
    const isSplit = phase !== '' && fault === 'twice at once';
    for (const { born } of world.things.values()) {
      if (born <= bornBefore) continue;
      if (isInterrupted) world.mayBeOrphaned.set(born, 'orphan-interrupted');
      else if (wasMissing && isSplit) world.mayBeOrphaned.set(born, 'orphan-split-rollback');
    }

    const { Status, PhysicalResourceId, Reason = '' } = response;
    const what = [phase, event.RequestType, JSON.stringify(fields), fault].filter(Boolean).join(' ');
    const reason = Reason.replace(/ \(log group .*/, '');
    world.words.push(`${name}: ${what} → ${Status} ${PhysicalResourceId} ${reason}`);
    const hasCause = !HARMLESS.includes(fault) || (!phase && world.hasConflict);
    const isCancelled = fault === 'cancelled' && !phase && event.RequestType !== 'Delete';
    if (!isCancelled) return { ...response, hasCause };
    // CloudFormation generates an ID for a resource that has not responded:
    // https://github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/1814
    const id = String(event.PhysicalResourceId ?? `shop-${name}-1ABCDEFGHIJK`);
    return { Status: 'FAILED', PhysicalResourceId: id, hasCause: true };
  }
}

/** `User2` is a user. */
function getType(name: string): string {
  return name.replace(/\d/, '');
}

const ROLES: { readonly [key in keyof Properties]?: keyof Wanted } = { size: 'size', limit: 'size', region: 'region' };

function areSame(keys: readonly (keyof Properties)[], one: Properties, other: Properties): boolean {
  return keys.every((key) => {
    const name = ROLES[key] ?? 'name';
    return toWanted(one)[name] === toWanted(other)[name];
  });
}
