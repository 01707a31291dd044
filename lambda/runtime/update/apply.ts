/** Carries out what the planner (plan.ts) decides for an Update. */
import type { Facts, Lookup, Observation } from './facts';
import { hasFailed, type UpdateNote } from './last-updates';
import { planUpdate } from './plan';
import { describeGeneratedId, describeMissingThing, describeSameId } from './reasons';
import { lookBeforeCreate, observe } from './retained';
import { isGenerated, judgeReturnedId } from './returned-id';
import { isDefaultId } from '../../../src/wire/default-id';
import { hasRoutineIdChanges } from '../../../src/wire/routine-ids';
import { DECIDES_IDS } from '../../shared/own-ids';
import type { Response } from '../../shared/protocol/response';
import { formatError, failWith, joinSentences } from '../../shared/reason';
import { isRecord } from '../../shared/values';
import { findEarlier, wasCreatedWith, isNamedBy, parsePhysicalId, type Thing } from '../things/thing';
import type { PhysicalResourceRequest } from '../types';
import type { ResolvedProperties, RequestContext } from '../work/context';
import { callCreate, type RecordId } from '../work/create';
import { nameCreateMethod } from '../work/definition';
import type { Outcome } from '../work/outcome';
import { findId, isPending } from '../work/result';

/** What `update` threw. It is wrapped because a method can throw `undefined`. */
interface Failure {
  readonly error: unknown;
}

export class Update {
  readonly #note: UpdateNote;
  readonly #observed: { [lookup in Lookup]?: Observation } = {};
  #hasNewValues: boolean | undefined;

  /** @param current the resource's thing; undefined after a failed Create */
  constructor(
    private readonly context: RequestContext,
    private readonly resolved: ResolvedProperties,
    private readonly outcome: Outcome,
    private readonly current: Thing | undefined,
  ) {
    this.#note = context.lastUpdates.begin(context.request);
  }

  async respond(): Promise<Response> {
    const { definition, signal } = this.context;
    const { reverses } = this.#note;
    if (reverses !== undefined && hasFailed(reverses)) definition.hook?.noteRollback();
    try {
      return await this.#run();
    } catch (error) {
      if (signal.aborted || !(await definition.hook?.acceptsFailure(this.resolved.methodRequest, error))) throw error;
      // Otherwise the retry of the deployment would seem to reverse a failure.
      this.#note.record('updated');
      return this.outcome.doneWithoutOutputs();
    }
  }

  /** Plans and acts until there is a response. */
  async #run(failure?: Failure): Promise<Response> {
    const { log, request, definition } = this.context;
    const { step, rules } = planUpdate(this.#collectFacts(failure));
    if (step.action === 'read') {
      await this.#observe(step.lookup, failure);
      return this.#run(failure);
    }
    if (step.action === 'ask') {
      this.#hasNewValues = await definition.hook?.hasNewValues(this.resolved.methodRequest);
      return this.#run();
    }
    log.info(`plan: ${step.action}`, { rules });
    if (failure && this.#observed.current?.exists === false) this.#note.record('untouched');
    switch (step.action) {
      case 'update':
        return this.#change(parsePhysicalId(request.PhysicalResourceId));
      case 'reuse':
        log.warn(`Using "${step.thing.id}" again, which this resource created earlier.`);
        return this.#change(step.thing);
      case 'create':
        return this.#replace(step.goneId);
      case 'recreate':
        return this.#recreate(step.allowsNewId, failure);
      case 'skip':
        log.warn(
          `"${this.current?.id}" seems to be gone, so there is nothing to roll back. ` +
            'The resource has no outputs until its next Update.',
          { ...failure },
        );
        return this.outcome.doneWithoutOutputs();
      case 'fail':
        if (step.reason === undefined) throw failure?.error;
        return failWith(failure ? joinSentences([formatError(failure.error), step.reason]) : step.reason);
    }
  }

  #collectFacts(failure: Failure | undefined): Facts {
    const {
      wanted,
      before,
      differences,
      validationError,
      methodRequest: { properties },
    } = this.resolved;
    const { handlers, hook } = this.context.definition;
    const { read, recreateIfMissing = false } = handlers;
    return {
      current: this.current,
      wanted,
      before,
      differences,
      properties,
      validationError,
      reverses: this.#note.reverses,
      handler: { hasRead: read !== undefined, recreateIfMissing },
      hook: hook && { hasNewValues: this.#hasNewValues },
      observed: this.#observed,
      hasUpdateFailed: failure !== undefined,
    };
  }

  async #observe(lookup: Lookup, failure?: Failure): Promise<void> {
    const { methodRequest, wanted } = this.resolved;
    const ids = {
      current: this.current?.id,
      currentAsOld: this.current?.id,
      previous: findEarlier(this.current, wanted)?.id,
      defaultId: wanted.defaultId,
      unusedId: `${methodRequest.logicalResourceId}-${'0'.repeat(16)}`,
    };
    const properties = lookup === 'currentAsOld' ? methodRequest.oldProperties : methodRequest.properties;
    try {
      const request = { ...methodRequest, properties, physicalResourceId: ids[lookup] ?? '' };
      this.#observed[lookup] = await observe(request, async (watched) => this.#read(watched, failure));
    } catch (error) {
      // The error of `update` is the one that the user needs to see.
      if (failure) this.context.log.warn(`read failed, too: ${formatError(error)}`, { error });
      if (lookup !== 'unusedId') throw failure ? failure.error : error;
      // The error may be a passing one, so it does not show that `read` uses the ID.
      const fix = 'It must return undefined for an ID that does not exist, also if the ID is malformed';
      throw new Error(`read threw for the unused ID "${ids.unusedId}". ${fix}`, { cause: error });
    }
  }

  /** @returns a falsy value if the thing does not exist, or if the handler has no `read` */
  async #read(request: PhysicalResourceRequest, failure?: Failure): Promise<unknown> {
    const { handlers, hook } = this.context.definition;
    this.context.signal.throwIfAborted();
    if (hook && failure) return !(await hook.isMissing(request));
    const found = await handlers.read?.(request);
    // This usually comes from a lookup that found nothing, but a wrong guess could lose the thing.
    if (isRecord(found) && 'outputs' in found && found.outputs === undefined) {
      failWith('read returned { outputs: undefined }. Return undefined if the thing does not exist, else {}.');
    }
    return found;
  }

  /** Calls `update` for the current thing, or for one that is reused. */
  async #change(thing: Thing): Promise<Response> {
    const {
      current,
      resolved,
      outcome,
      context: {
        definition: { handlers },
        log,
        signal,
      },
    } = this;
    const { methodRequest, differences, before, validationError } = resolved;
    const isCurrent = thing.physicalId === current?.physicalId;
    // The old properties are those of a replacement that never took the current thing's place.
    const abandonedPhysicalResourceId = isCurrent && differences.length > 0 ? before.defaultId : undefined;
    let announcedId: string | undefined;
    const setPhysicalResourceId = (id: string): void => {
      announcedId = id;
    };
    const ids = { physicalResourceId: thing.id, abandonedPhysicalResourceId, setPhysicalResourceId };
    const request = { ...methodRequest, ...ids };
    if (validationError !== undefined) log.warn(validationError);
    if (isCurrent) this.#note.record('updating');
    let returned: unknown;
    try {
      // With 'replace', the thing already has these properties, and only its outputs are needed.
      returned = await (handlers.update === 'replace' ? this.#readResult(request) : handlers.update(request));
    } catch (error) {
      if (announcedId && announcedId !== thing.id) log.warn(`"${announcedId}" may be orphaned.`);
      if (!isCurrent || signal.aborted) throw error;
      return this.#run({ error });
    }
    const id = this.#chooseId(request, findId(returned) ?? announcedId ?? thing.id);
    const existing = [thing, current].find((known) => known?.id === id);
    if (existing === undefined) {
      // The runtime never deletes this thing after a failure, because `update` may only have renamed it.
      const warning = `update returned the new ID "${id}", so CloudFormation will delete "${current?.id}".`;
      const isHarmless = this.context.definition.lacksDelete || hasRoutineIdChanges(this.context.request.ResourceType);
      if (!isHarmless) log.warn(warning);
      return outcome.done(outcome.buildPhysicalId(id, resolved, { replaced: current }), returned);
    }
    const response = outcome.done(existing.physicalId, returned);
    this.#note.record(isCurrent ? 'updated' : 'replaced', existing.physicalId);
    const { hook, lacksDelete } = this.context.definition;
    if (hook && (hook.isRejected || lacksDelete)) return response;
    if (abandonedPhysicalResourceId !== undefined) await this.#cleanUpAbandoned(abandonedPhysicalResourceId);
    // The app does not know the properties of a ready-made resource, which has warnings of its own.
    else if (isCurrent && hook === undefined) this.#warnOfRenameInPlace(thing);
    return response;
  }

  /** @returns the handler's ID of the thing after an `update` that has returned `id` */
  #chooseId(request: PhysicalResourceRequest, id: string): string {
    const { definition, log } = this.context;
    if (DECIDES_IDS in definition.handlers) return id;
    if (id === request.physicalResourceId) {
      const isMove = request.changed.length === 0 && isGenerated(this.current?.physicalId ?? '');
      if (isMove && !definition.lacksDelete) log.warn(describeGeneratedId(id));
      return id;
    }
    // The old properties of a rollback are those of the failed Update. The thing has the new `replaceOn` values,
    // or `update` would not have been called for it.
    const { reverses } = this.#note;
    const settled = Object.fromEntries(this.resolved.differences.map(({ name, now }) => [name, now]));
    const undoesFailure = reverses !== undefined && hasFailed(reverses);
    const oldProperties = undoesFailure ? request.properties : { ...request.oldProperties, ...settled };
    const verdict = judgeReturnedId({ ...request, oldProperties }, id, definition);
    if (verdict.action === 'take') return id;
    if (verdict.action === 'fail') failWith(verdict.reason);
    log.warn(verdict.warning);
    return request.physicalResourceId;
  }

  /** What `read` returns, without the thing's properties. */
  async #readResult(request: PhysicalResourceRequest): Promise<unknown> {
    const found = await this.#read(request);
    if (this.context.definition.handlers.read && !found) failWith(`read found no "${request.physicalResourceId}"`);
    if (!isRecord(found)) return found;
    const { properties, ...result } = found;
    return result;
  }

  #warnOfRenameInPlace({ id }: Thing): void {
    const { changed, oldProperties } = this.resolved.methodRequest;
    const name = changed.find((changedName) => oldProperties[changedName] === id);
    if (name === undefined) return;
    this.context.log.warn(
      `${name} has changed, but the physical ID keeps its old value. If it names the thing, ` +
        'change it back and deploy, add it to replaceOn and deploy, then change it again.',
    );
  }

  async #replace(goneId: string | undefined): Promise<Response> {
    const { current, resolved, outcome, context } = this;
    const isNewByLookup = await lookBeforeCreate(context, resolved, { current, goneId, observed: this.#observed });
    // The rollback may delete what an interrupted `create` has left. If that could be an unmarked thing that it has
    // adopted, the stage waits for a checkpoint.
    const mayAdopt = this.#observed.defaultId?.hasCalledOwns === true;
    const recordId: RecordId = (id, isNew) => {
      if (mayAdopt && isNew && !context.signal.aborted) this.#note.record('creating');
      if (current?.id !== id)
        return outcome.record(id, resolved, { replaced: current, goneId, isNew: isNewByLookup(id) ?? isNew });
      // Another library's ID, such as `app-7`, may not depend on the properties. Then `create` has changed
      // the thing in place.
      const dependsOnProperties =
        current.fingerprint !== undefined ||
        wasCreatedWith(current, resolved.before) ||
        isNamedBy(current, resolved.before);
      if (!dependsOnProperties) return current.physicalId;
      failWith(describeSameId(id, resolved.differences, context.definition));
    };
    if (!mayAdopt) this.#note.record('creating');
    try {
      const response = await callCreate(context, resolved, outcome, recordId);
      // If the ID stays, `create` has changed the thing in place, and has to do so again in a rollback.
      if (response.PhysicalResourceId === current?.physicalId) context.lastUpdates.forget(context.request);
      else if (!context.signal.aborted) this.#note.record('replaced', response.PhysicalResourceId);
      return response;
    } catch (error) {
      if (!context.signal.aborted) this.#note.record('create-failed');
      throw error;
    }
  }

  async #recreate(allowsNewId: boolean, failure: Failure | undefined): Promise<Response> {
    const { current, resolved, outcome, context } = this;
    if (resolved.validationError !== undefined) failWith(resolved.validationError);
    let hasSameId = false;
    const recordId: RecordId = (id, isNew) => {
      hasSameId = current?.id === id;
      if (current && hasSameId) return current.physicalId;
      if (allowsNewId) return outcome.record(id, resolved, { isNew });
      // It is not deleted: a `delete` that goes by name could hit the original, if that still exists.
      const method = nameCreateMethod(context.definition);
      failWith(`${describeMissingThing(current)} ${method} returned another ID, "${id}", which may be orphaned.`);
    };
    const response = await callCreate(context, resolved, outcome, recordId).catch((error: unknown) => {
      if (!hasSameId) throw error;
      // Not even a checkpoint deletes it, because `read` may have been wrong, and this the original thing.
      const fix = 'If it is, delete it before you deploy again';
      throw new Error(`"${current?.id}" was missing, and may now be half created. ${fix}`, { cause: error });
    });
    this.#note.record('updating');
    // If `read` does not find the new thing either, the old one was never missing, and `update` has failed.
    const physicalResourceId = parsePhysicalId(response.PhysicalResourceId).id;
    const isDone = response.Status === 'SUCCESS';
    if (isDone && !(await this.#read({ ...resolved.methodRequest, physicalResourceId }, failure))) throw failure?.error;
    this.#note.record('updated');
    context.log.warn(`"${current?.id}" was gone, and has been created again.`, { ...failure });
    return response;
  }

  /**
   * In the rollback of an interrupted replacement, does what `deleteUnknown: 'delete'` does after an
   * interrupted Create. CloudFormation never learned the new thing's ID, so it sends no Delete for it.
   *
   * A `deleteUnknown` function is not called: a search by ownership mark would find the current thing.
   */
  async #cleanUpAbandoned(physicalResourceId: string): Promise<void> {
    const {
      current,
      resolved: { methodRequest },
      context: {
        definition: { handlers },
        log,
      },
    } = this;
    if (this.#note.reverses === 'create-failed') return;
    const orphaned = 'If this rolls back an interrupted replacement, the new thing may be orphaned.';
    // The planner calls `create` for a default ID only if no thing has it, so this is no retained thing.
    const isNew = this.#note.reverses === 'creating' && isDefaultId(current?.physicalId ?? '');
    if (!isNew || handlers.deleteUnknown !== 'delete') return log.warn(orphaned);
    const request = { ...methodRequest, properties: methodRequest.oldProperties, physicalResourceId };
    try {
      await this.#observe('unusedId');
      if (this.#observed.unusedId?.exists || !(await this.#read(request))) return log.warn(orphaned);
      const returned = await handlers.delete({ ...request, defaultPhysicalResourceId: physicalResourceId });
      if (isPending(returned)) log.warn(`"${physicalResourceId}" is still being deleted.`);
    } catch (error) {
      log.warn(`"${physicalResourceId}" could not be deleted, and may be orphaned.`, { error });
    }
  }
}
