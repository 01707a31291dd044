/** Plays a story under the simulator's CloudFormation, and has each deployment judged. */
import { clock } from './clock';
import { BESIDE, Deployment, US, type Provider } from './deployment';
import type { Exception } from './exceptions';
import type { Language } from './handlers';
import { judge, type Held, type Played } from './judge';
import { meddle } from './meddling';
import { recover, SUCCEEDED, USER_PAUSE_MS } from './recovery';
import { Service, type Place, type Thing } from './service';
import type { Design, Step, Story } from './story';
import { aResource, InProcessStack, RETAIN, type Code } from '../../docs/readme/in-process-stack';
import { Exceptions } from '../../support/tally';
import { SERVICE_TIMEOUT_SECONDS } from '../scenarios/invocations';

export const PLAIN_STEP: Step = { name: 'bob', zone: 'east', size: '1', faults: [], resumes: 'after the rollback' };

export class Lifecycle {
  readonly exceptions = new Exceptions<Exception>();
  /** The steps, requests and calls so far. */
  readonly trace: string[] = [];

  readonly #service: Service;
  readonly #stack: InProcessStack;
  #deployment: Deployment;
  /** The code and the resource of the last successful deployment. */
  #design: Design;
  #held: Held | undefined;
  #earlier: readonly Step[] = [];
  #attempts: readonly Step[] = [];
  /** The places that successful deployments have declared. */
  readonly #places: Place[] = [];
  /** The code of the last deployment, as JSON. */
  #lastDesign: string;
  #hasEditedReplaceOn = false;
  #revision = 0;

  constructor(
    private readonly story: Story,
    private readonly language: Language,
  ) {
    this.#service = new Service(story);
    this.#deployment = new Deployment(story, PLAIN_STEP, this.#service, this.trace);
    this.#design = story.design;
    this.#lastDesign = JSON.stringify(story.design);
    this.#stack = new InProcessStack(this.#buildCode(story.design), story.variants);
  }

  /** @returns the problems of the first step that has any */
  async play(): Promise<readonly string[]> {
    const { design, hasRetainedAnn, steps } = this.story;
    const earlierNames = design.handWrittenId ? [...(hasRetainedAnn ? ['ann'] : []), 'bob'] : [];
    for (const name of earlierNames) await this.#playStep({ ...PLAIN_STEP, name, retains: true }, design);

    for (const step of steps) {
      const edited = this.#editDesign(step);
      const played = await this.#playStep(this.#restrict(step, edited), edited);
      const problems = judge(played, this.exceptions);

      // After these, the user has to find out which thing the stack holds.
      const isLost = [...this.exceptions].some((name) => name.startsWith('lost-'));
      const mayHoldAnother = played.deployment.hasSucceeded || !this.story.rollsBack;
      const needsRepair = isLost || played.isStillStuck || (played.wasSkipped && mayHoldAnother);
      if (problems.length > 0 || needsRepair) return problems;
    }
    return [];
  }

  #editDesign({ editsReplaceOn, removes }: Step): Design {
    const named = { ...this.#design, handWrittenId: undefined };
    if (!editsReplaceOn || removes) return named;

    this.#hasEditedReplaceOn = true;
    return { ...named, replaceOn: named.replaceOn.includes('zone') ? ['name'] : ['zone', 'name'] };
  }

  /** Keeps a zone that is not in `replaceOn`, and spares a reverse Update the replacements that it cannot take back. */
  #restrict(drawn: Step, { replaceOn }: Design): Step {
    const { story, exceptions } = this;
    const held = this.#held;
    const step = replaceOn.includes('zone') ? drawn : { ...drawn, zone: held?.zone ?? 'east' };

    const isNamed = ({ zone, name }: Place): boolean => zone === step.zone && name === step.name;
    const faults = step.faults.filter(({ kind }) => kind !== 'cancel');
    // Without rollback, CloudFormation cancels nothing.
    if (!story.rollsBack) return { ...step, faults };

    const mayBeReversed =
      story.variants.rollbackPhysicalId === 'new' && (step.siblingFails || faults.length < step.faults.length);
    if (!mayBeReversed || step.removes || !held || isNamed(held)) return step;

    const isBeyondReverseUpdate =
      exceptions.applyIf('reverse-return', this.#places.some(isNamed)) ||
      exceptions.applyIf('reverse-after-edit', this.#hasEditedReplaceOn || story.design.handWrittenId !== undefined);
    return isBeyondReverseUpdate ? { ...step, faults, siblingFails: undefined } : step;
  }

  async #playStep(step: Step, design: Design): Promise<Played> {
    const [story, service, { cloud }] = [this.story, this.#service, this.#stack];
    this.trace.push(JSON.stringify({ ...step, replaceOn: design.replaceOn }));

    const start = () => this.language({ ...design, overwrites: false });
    const world = { service, zone: step.zone, current: this.#held?.thing, hasMark: design.hasMark, start };
    if (step.meddling) await meddle(step.meddling, world);
    if (!step.isQuick) clock.wait(USER_PAUSE_MS);
    const isGone = step.meddling?.kind === 'deleted by hand' || step.meddling?.kind === 'replaced by a stranger';
    if (isGone) this.#held &&= { ...this.#held, thing: undefined };

    const outset = {
      held: this.#held,
      earlier: this.#earlier,
      attempts: this.#attempts,
      before: new Map([...service.things].map((thing) => [thing, thing.mark])),
      wasBehind: service.isBehind,
      wasRetained: cloud.stacks[0]?.resources.get('User')?.deletionPolicy === 'Retain',
      hasEditedReplaceOn: this.#hasEditedReplaceOn,
    };
    const firstEvent = cloud.events.length;

    const deployment = (this.#deployment = new Deployment(story, step, service, this.trace));
    const status = await this.#deploy(step, design);
    await deployment.resume();
    deployment.endFaults();

    const recovery = await recover(cloud, status, step, this.trace);
    const hasSucceeded = SUCCEEDED.includes(status) || (status === 'DELETE_FAILED' && !recovery.isStillStuck);
    if (hasSucceeded) clock.wait(USER_PAUSE_MS);
    this.#settle(step, design, hasSucceeded);
    this.#attempts = [...this.#attempts, step];
    if (hasSucceeded || step.isRolledBackLater) {
      this.#earlier = [...this.#earlier, ...this.#attempts];
      this.#attempts = [];
    }

    const events = cloud.events.slice(firstEvent);
    const hasFailedDelete = events.some((event) => event.logicalId === 'User' && event.status === 'DELETE_FAILED');
    return { story, step, service, deployment, ...outset, ...recovery, now: this.#held, hasSucceeded, hasFailedDelete };
  }

  async #deploy({ zone, name, size, retains, removes, siblingFails, faults }: Step, design: Design): Promise<string> {
    const { cloud } = this.#stack;
    if (removes === 'stack') return cloud.stacks.length === 0 ? 'DELETE_COMPLETE' : (await cloud.destroy()).status;

    // The resource beside it waits for its request, so a property must change.
    const revision = faults.some(({ kind }) => kind === 'cancel') ? String((this.#revision += 1)) : undefined;
    const properties = { zone, name, size, revision, ServiceTimeout: String(SERVICE_TIMEOUT_SECONDS) };
    const beside = revision && { [`${BESIDE}${revision}`]: aResource({}) };
    const resources = removes ? {} : { User: aResource(properties, retains ? RETAIN : {}), ...beside };

    const code = JSON.stringify(design) === this.#lastDesign ? undefined : this.#buildCode(design);
    this.#lastDesign = JSON.stringify(design);
    return this.#stack.deploy(resources, { code, siblingFails, noRollback: !this.story.rollsBack });
  }

  #settle({ zone, name, removes }: Step, design: Design, hasSucceeded: boolean): void {
    const findOwn = (place: Place): Thing | undefined => [this.#service.find(place)].find((one) => one?.creator === US);

    if (hasSucceeded && removes !== 'stack') this.#design = design;
    if (hasSucceeded && removes) this.#held = undefined;
    // Without a request, an unchanged resource has not taken the thing under its name.
    const isChanged = this.#deployment.hasSucceeded || this.#held?.name !== name || this.#held.zone !== zone;
    if (hasSucceeded && !removes && isChanged) this.#held = { zone, name, thing: findOwn({ zone, name }) };
    if (this.#held === undefined) return;

    // A rollback may have created a missing thing again.
    const found = findOwn(this.#held);
    if (!this.#held.thing && found?.name === this.#held.name) this.#held = { ...this.#held, thing: found };
    this.#places.push(this.#held);
  }

  #buildCode(design: Design): Code {
    return {
      startEnvironment: () => {
        const provider: Provider = { start: () => this.language(design) };
        return async (request) => this.#deployment.handle(provider, request);
      },
    };
  }
}
