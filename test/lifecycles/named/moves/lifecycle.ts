/**
 * Plays a story of moves, and judges each deployment by what the service knows. A thing is *live* while a resource uses
 * it, or if it is another owner's and no deployment has adopted it.
 */
import { declareResource, formatAddress, formatOutputNames, type Resource, type Side } from './resource';
import { STACKS, type MoveStep, type MoveStory } from './story';
import { aResource, InProcessStack, RETAIN } from '../../../docs/readme/in-process-stack';
import { Exceptions } from '../../../support/tally';
import { asStack, SERVICE_TIMEOUT_SECONDS } from '../../scenarios/invocations';
import { clock } from '../clock';
import { BESIDE, Deployment, STRANGER, US, type Provider } from '../deployment';
import type { CEILINGS_OF_MOVES } from '../exceptions';
import type { Language } from '../handlers';
import { PLAIN_STEP } from '../lifecycle';
import { meddle } from '../meddling';
import { recover, SUCCEEDED, USER_PAUSE_MS } from '../recovery';
import { Service, type Thing } from '../service';

type Stack = Side & { readonly stack: InProcessStack };

const FIRST_STEP: MoveStep = { ...PLAIN_STEP, stack: 'Demo', edit: 'removes its lines' };

export class Moves {
  readonly exceptions = new Exceptions<keyof typeof CEILINGS_OF_MOVES>();
  /** The edits with which a resource has taken an existing thing. */
  readonly taken = new Set<MoveStep['edit']>();
  readonly trace: string[] = [];

  readonly #service: Service;
  readonly #stacks: readonly [Stack, Stack];
  /** The strangers' things that a deployment has tried to adopt, and those that a resource has used since. */
  readonly #offered = new Set<Thing>();
  readonly #adopted = new Set<Thing>();
  /** The things whose mark a cancelled Update that adds `movedFrom` may have shared after its rollback. */
  readonly #sharedLate = new Set<Thing | undefined>();
  #deployment: Deployment;
  #revision = 0;
  #isOver = false;

  constructor(
    private readonly story: MoveStory,
    private readonly language: Language,
  ) {
    this.#service = new Service(story);
    this.#deployment = new Deployment(story, FIRST_STEP, this.#service, this.trace);
    this.#stacks = [this.#openStack(STACKS[0]), this.#openStack(STACKS[1])];
  }

  /** @returns the first problem */
  async play(): Promise<string | undefined> {
    const { design, steps } = this.story;
    for (const step of [{ ...FIRST_STEP, retains: design.hasMark ? undefined : (true as const) }, ...steps]) {
      const [first, second] = this.#stacks;
      const problem = await (step.stack === first.name
        ? this.#playStep(step, first, second)
        : this.#playStep(step, second, first));
      if (problem !== undefined || this.#isOver) return problem;
    }
    return undefined;
  }

  async #playStep(drawn: MoveStep, own: Stack, other: Stack): Promise<string | undefined> {
    const [story, service, old] = [this.story, this.#service, own.resource];
    await this.#meddle(drawn, own);

    const wanted = drawn.removes ? undefined : declareResource(drawn, own, other, story.design.hasMark);
    const isNew = wanted?.logicalId !== old?.logicalId;
    const addsAdopt = wanted?.adopts === true && (isNew || !old?.adopts);
    const existing = wanted && service.find(wanted);
    const thingsBefore = new Set(service.things);
    if (addsAdopt && this.exceptions.applyIf('adopts-live-thing', this.#mayAdoptFrom(other, own, existing))) return;

    const step = this.#restrict(drawn, own, wanted);
    this.trace.push(JSON.stringify({ ...step, wanted }));
    const deployment = (this.#deployment = new Deployment(story, step, service, this.trace));
    const status = await this.#deploy(step, own, wanted);
    await deployment.resume();
    deployment.endFaults();
    const recovery = await recover(own.stack.cloud, status, step, this.trace, own.logicalId);
    const hasSucceeded = SUCCEEDED.includes(status) || (status === 'DELETE_FAILED' && !recovery.isStillStuck);
    if (hasSucceeded) clock.wait(USER_PAUSE_MS);
    // The user has to find out which thing the stack holds.
    this.#isOver = recovery.wasSkipped || recovery.isStillStuck;

    const target = wanted && service.find(wanted);
    const addsMove = !isNew && wanted?.from !== undefined && wanted.from !== old?.from;
    if (addsMove && deployment.struck.some(({ kind }) => kind === 'cancel')) this.#sharedLate.add(target);
    if (addsAdopt && target?.creator === STRANGER) this.#offered.add(target);
    // The predecessor would delete the real thing, or the cleanup would skip it.
    const isMoving = (wanted?.from ?? (isNew ? undefined : old?.from)) !== undefined;
    const needsOtherThing = isNew || wanted?.name !== old?.name;
    if (isMoving && needsOtherThing && target && !thingsBefore.has(target)) {
      return 'a resource with movedFrom has created a thing';
    }

    const problem =
      this.#findTrespass(old, wanted) ?? (recovery.wasStuck ? this.#judgeStuckStack(own, wanted) : undefined);

    // Without `movedFrom`, the resource claims the thing for itself. A rollback shares it again.
    const isClaimed = hasSucceeded && old?.from !== undefined && wanted !== undefined && wanted.from !== old.from;
    if (isClaimed && other.thing === service.find(old)) other.thing = undefined;
    if (hasSucceeded) this.#settle(own, other, wanted);
    if (hasSucceeded && existing && existing === own.thing && (isNew || addsAdopt)) this.taken.add(step.edit);

    if (hasSucceeded && wanted && deployment.hasSucceeded && !own.thing) return 'the new thing is missing';
    const loser = this.#stacks.find(({ thing }) => thing && !service.things.has(thing));
    return loser ? `the thing of ${formatAddress(loser)} was deleted` : problem;
  }

  /** Without a mark, the other stories play a name that is reused. */
  async #meddle({ meddling, zone, isQuick }: MoveStep, { thing: current }: Side): Promise<void> {
    const [service, { design }] = [this.#service, this.story];
    const world = { service, zone, current, hasMark: design.hasMark, start: () => this.language(design) };
    if (meddling && (design.hasMark || meddling.kind === 'taken without a mark')) await meddle(meddling, world);
    if (!isQuick) clock.wait(USER_PAUSE_MS);

    for (const side of this.#stacks) if (side.thing && !service.things.has(side.thing)) side.thing = undefined;
  }

  /** A shared mark is the predecessor's own. */
  #mayAdoptFrom(other: Side, own: Side, thing: Thing | undefined): boolean {
    const isSuccessor = other.resource?.from === formatAddress(own);
    const isUnfinished = thing?.mark === '' && ![US, STRANGER].includes(thing.creator);
    if (isUnfinished) return true;
    return thing !== undefined && thing === other.thing && (thing.mark === '' || isSuccessor);
  }

  /** Spares a reverse Update the replacements that it cannot take back. */
  #restrict(step: MoveStep, { resource, names }: Side, wanted: Resource | undefined): MoveStep {
    const faults = step.faults.filter(({ kind }) => kind !== 'cancel');
    const mayBeReversed =
      this.story.variants.rollbackPhysicalId === 'new' && (step.siblingFails || faults.length < step.faults.length);
    const isReturn = resource && wanted && wanted.name !== resource.name && names.has(wanted.name);
    const isSpared = this.exceptions.applyIf('reverse-return', mayBeReversed && isReturn);
    return isSpared ? { ...step, faults, siblingFails: undefined } : step;
  }

  async #deploy({ size, removes, siblingFails, faults }: MoveStep, { stack }: Stack, wanted: Resource | undefined) {
    const { cloud } = stack;
    if (removes === 'stack') return cloud.stacks.length === 0 ? 'DELETE_COMPLETE' : (await cloud.destroy()).status;
    if (wanted === undefined) return stack.deploy({}, { siblingFails });

    // The resource beside it waits for its request, so a property must change.
    const revision = faults.some(({ kind }) => kind === 'cancel') ? String((this.#revision += 1)) : undefined;
    const beside = revision && { [`${BESIDE}${revision}`]: aResource({}) };
    const { logicalId, zone, name, retains } = wanted;
    const OutputNames = formatOutputNames(wanted, this.story.design.hasMark);
    const properties = { zone, name, size, revision, OutputNames, ServiceTimeout: String(SERVICE_TIMEOUT_SECONDS) };
    return stack.deploy({ [logicalId]: aResource(properties, retains ? RETAIN : {}), ...beside }, { siblingFails });
  }

  /** Only `adopt` may change a stranger's thing, and nothing deletes one before a resource has used it. */
  #findTrespass(old: Resource | undefined, wanted: Resource | undefined): string | undefined {
    const service = this.#service;
    const inPlace = old?.logicalId === wanted?.logicalId ? old && service.find(old) : undefined;
    const hasLine = [old, wanted].some((one) => one?.adopts || one?.from);
    // The rollback of an adoption in place is the same request as the removal of `adopt`.
    if (inPlace && this.#offered.has(inPlace) && hasLine) this.#adopted.add(inPlace);

    for (const { caller, action, thing } of service.trespasses.splice(0)) {
      const mayChange = caller === US && action !== 'delete' && thing.creator === STRANGER;
      if (this.#adopted.has(thing) || (mayChange && hasLine && this.#offered.has(thing))) continue;

      const removesAdopt = mayChange && thing === inPlace && old?.adopts && !wanted?.adopts;
      if (this.exceptions.applyIf('adopted-in-rollback', removesAdopt)) this.#adopted.add(thing);
      else return `${caller} called ${action} for the ${thing.name} of ${thing.creator}`;
    }
    return undefined;
  }

  #judgeStuckStack({ resource, thing }: Side, wanted: Resource | undefined): string | undefined {
    const { story, exceptions } = this;
    const { struck, hasLateMiss, hasSucceeded } = this.#deployment;
    const inPlace = resource && this.#service.find(resource);
    const isRespelled = wanted?.adopts && inPlace?.name !== resource?.name;
    const isReversed = story.variants.rollbackPhysicalId === 'new' && wanted?.name !== resource?.name && hasSucceeded;

    const isAccepted =
      exceptions.applyIf('stuck-during-fault', hasLateMiss || struck.some(({ isFirst }) => !isFirst)) ||
      exceptions.applyIf('stuck-reverse-update', !story.design.hasMark && isReversed) ||
      exceptions.applyIf(
        'stuck-without-mark',
        story.design.hasMark &&
          inPlace &&
          (inPlace !== thing || inPlace.mark === '' || isRespelled || this.#sharedLate.has(inPlace)),
      );
    return isAccepted ? undefined : 'the stack was stuck';
  }

  #settle(own: Side, other: Side, wanted: Resource | undefined): void {
    const found = wanted && this.#service.find(wanted);
    // Without a request, an unchanged resource has not taken the thing under its name.
    if (wanted === undefined || this.#deployment.hasSucceeded) own.thing = found;
    if (own.thing && this.#offered.has(own.thing)) this.#adopted.add(own.thing);

    own.resource = wanted;
    own.isPredecessor &&= wanted !== undefined;
    if (wanted === undefined) return;
    own.logicalId = wanted.logicalId;
    own.names.add(wanted.name);
    other.isPredecessor ||= wanted.from !== undefined;
  }

  #openStack(name: MoveStep['stack']): Stack {
    const startEnvironment = () => {
      const provider: Provider = { start: () => this.language(this.story.design) };
      return asStack(name, async (request) => this.#deployment.handle(provider, request));
    };
    const stack = new InProcessStack({ startEnvironment }, this.story.variants);
    return { name, logicalId: 'User', names: new Set(), stack };
  }
}
