/**
 * Keeps the check away from things that existed before it. The cleanup deletes only the things of cleared examples.
 *
 * `observe` and `read` need an ID, which is known only after the Create. So the check looks under an unused ID, which
 * finds a thing by its properties, and under each property value, which finds a thing whose ID is its name.
 *
 * | after an example's first Create                                  | its thing                                  |
 * |------------------------------------------------------------------|--------------------------------------------|
 * | a look that found nothing before finds it now                    | is cleared                                 |
 * | the Create has failed, or `observe` finds nothing                | is not deleted                             |
 * | the check cannot see things                                      | is cleared, and the report has a caveat    |
 * | its ID is a default ID, which no earlier stack can have          | is cleared                                 |
 * | a Create in another stack fails, or returns another ID           | is cleared, as the handler adopts nothing  |
 * | that Create returns the same ID                                  | is not deleted                             |
 */
import { isSecretName, listScalars } from './findings';
import { CommandFailure } from './observe-command';
import { Inconclusive, Violation } from './rule-book';
import { inOtherStack, Result, Scenario, Setting } from './scenario';
import { Example, isThing, quote, ReadRequest, Resource } from './subject';
import { stripIdSuffix } from '../../src/wire';
import { isDefaultId } from '../../src/wire/default-id';
import { isRecord } from '../json';

/** Each costs a call of `observe`, which may be a slow command. */
const MAX_CANDIDATES = 8;
/** A property such as `SecretName` names a secret, but does not hold one. */
const IDENTIFIER_NAME = /(?:[nN]ame|[._]id|Id|[aA]rn)$/;
const ADDRESS_NAME = /host|url|endpoint/i;

/** One way to look for an example's thing. */
interface Finder {
  /** Whether it also finds a thing without an ownership mark. */
  readonly isComplete: boolean;
  /** @returns undefined if the look has failed, which does not show that the ID is free */
  finds(id: string): Promise<boolean | undefined>;
}

/** What the check has seen of an example before its first request. */
export interface Look extends Finder {
  /** The IDs that name the example's thing, or probably do, and exist. */
  readonly taken: readonly string[];
  /** The values that exist, but seem to refer to other things, such as a role that a user is a member of. */
  readonly referenced: readonly string[];
  readonly free: readonly string[];
}

export class ExistingThings {
  /** @throws if the thing of an example exists */
  static async expectNone(setting: Setting, examples: readonly Example[]): Promise<ExistingThings> {
    const looks = new Map<Example, Look>();
    // A setting always exists, and its author has declared that the check may change it.
    const isSetting = setting.subject.neverDeletes || setting.findings.isDecided('delete');
    for (const example of isSetting ? [] : examples) {
      const finder = setting.observe ? findByObserve(setting.observe, example) : await findByRead(setting, example);
      if (finder === undefined) continue;
      const look = await lookFor(example, setting.subject.resource, finder);
      const [id] = look.taken;
      const name = id === getUnusedId(setting.subject.resource) ? '' : ` ${JSON.stringify(id)}`;
      if (id !== undefined) throw new Error(describeExisting(setting, example, name, 'Nothing was changed.'));
      looks.set(example, look);
    }
    return new ExistingThings(setting, looks);
  }

  private adoptsNothing = false;

  private constructor(
    private readonly setting: Setting,
    private readonly looks: ReadonlyMap<Example, Look>,
  ) {}

  /** Follows the table at the top of this file. */
  async claim(scenario: Scenario, created: Result): Promise<void> {
    const { cleared } = this.setting;
    if (!cleared.has(created.example) && (await this.isOurs(scenario, created))) cleared.add(created.example);
  }

  private async isOurs(scenario: Scenario, created: Result): Promise<boolean> {
    const { setting } = this;
    const look = this.looks.get(created.example);
    if (look === undefined) return created.ok;
    const id = stripIdSuffix(created.physicalId);
    if (look.referenced.includes(id)) {
      const outcome = 'It has received a Create, but no Delete.';
      throw new Error(describeExisting(setting, created.example, ` ${quote(created)}`, outcome));
    }
    if (await hasAppeared(look, id)) return true;
    if (!created.ok) return false;
    if (this.adoptsNothing) return true;
    const how = setting.observe ? 'observe' : 'read';
    const isSeen = await scenario.look(created, how).then(
      (found) => found !== undefined,
      (error: unknown) => (how === 'read' ? false : Promise.reject(error)),
    );
    if (!isSeen) return how === 'read';
    if (isDefaultId(id)) return true;
    await this.expectNoAdoption(scenario, created);
    this.adoptsNothing = true;
    return true;
  }

  /** @throws Inconclusive if the handler adopts things. Opting out of `ownership` does not make them the check's own */
  private async expectNoAdoption(scenario: Scenario, created: Result): Promise<void> {
    const { findings, subject } = this.setting;
    const shown = scenario.steps.length;
    const second = await scenario.create(created.example, 'in another stack', inOtherStack(scenario.resource, 'Third'));
    const isAdopted = second.ok && stripIdSuffix(second.physicalId) === stripIdSuffix(created.physicalId);
    const doubt = `The check cannot know whether ${quote(created)} existed before it.`;
    const remedy = `let ${subject.nameOption('observe')} find the thing by its properties instead of its ID`;
    if (isAdopted) {
      const problem = `Both resources have the thing ${quote(created)}, and the Delete of either one removes it.`;
      findings.addViolation('ownership', new Violation('second-owner', problem, [...scenario.steps]));
      throw new Inconclusive(doubt, remedy);
    }
    if (second.ok) await scenario.delete(second);
    scenario.steps.length = shown;
  }
}

/** Looks under each ID that the example's thing may have. */
export async function lookFor(
  { properties }: Pick<Example, 'properties'>,
  resource: Pick<Resource, 'LogicalResourceId'>,
  finder: Finder,
): Promise<Look> {
  const { likely, others } = listCandidates(properties);
  const ids = [...new Set([getUnusedId(resource), ...likely, ...others])].slice(0, MAX_CANDIDATES + 1);
  const exists = new Map<string, boolean | undefined>();
  for (const id of ids) exists.set(id, await finder.finds(id));
  const found = ids.filter((id) => exists.get(id) === true);
  const referenced = found.filter((id) => others.includes(id) && !likely.includes(id));
  const taken = found.filter((id) => !referenced.includes(id)).reverse();
  // If every ID finds something, the thing is found by its properties, and no ID is its name.
  const byProperties = taken.filter((id) => id === getUnusedId(resource));
  const free = ids.filter((id) => exists.get(id) === false);
  return { ...finder, taken: byProperties.length > 0 ? byProperties : taken, referenced, free };
}

/** Whether a look that found nothing now finds a thing, which proves that the check has created it. */
export async function hasAppeared({ free, finds, isComplete }: Look, id: string): Promise<boolean> {
  if (!isComplete) return false;
  for (const candidate of free.includes(id) ? [id] : free) if (await finds(candidate)) return true;
  return false;
}

export function findByObserve(observe: NonNullable<Setting['observe']>, example: Pick<Example, 'properties'>): Finder {
  const finds = async (id: string): Promise<boolean | undefined> => {
    try {
      return isThing(await Reflect.apply(observe, undefined, [id, example.properties]));
    } catch (error) {
      if (error instanceof CommandFailure) throw error;
      // A service may reject an ID that does not have its format.
      return undefined;
    }
  };
  return { isComplete: true, finds };
}

/**
 * `read` hides the things of other owners, so its `owns` is replaced. One that accepts anything is best, but makes
 * `owns(await findMark(name))` true for a thing that does not exist.
 *
 * @returns undefined if there is no `read`, or if it finds anything because it only supplies outputs
 */
async function findByRead({ subject }: Setting, example: Example): Promise<Finder | undefined> {
  const { read } = subject;
  if (read === undefined) return undefined;
  const resource = inOtherStack(subject.resource, 'Looking');
  const unusedId = getUnusedId(resource);
  const { likely } = listCandidates(example.properties);
  for (const isComplete of [true, false]) {
    const owns = (mark: unknown): boolean => isComplete || Boolean(mark);
    const tryRead = async (physicalId: string, names: readonly string[] = []): Promise<boolean | undefined> => {
      const adjust = (request: ReadRequest) => ({ ...request, owns, properties: rename(request.properties, names) });
      return read({ resource, example, physicalId }, adjust).then(isThing, () => undefined);
    };
    // A `read` that throws for another name goes by the name, too.
    const findsAnything = (await tryRead(unusedId)) === true && (await tryRead(unusedId, likely)) === true;
    if (!findsAnything) return { isComplete, finds: async (id) => tryRead(id) };
  }
  return undefined;
}

/** Lists the property values that may be the thing's ID. If a property is called a name, the others are unlikely. */
function listCandidates(properties: object): Record<'likely' | 'others', readonly string[]> {
  const scalars = listScalars(properties).filter(
    ([path, value]) =>
      /^\S{1,1024}$|^[\w -]{1,256}$/.test(value) && (IDENTIFIER_NAME.test(path) || !isSecretName(path)),
  );
  const [likely = []] = [/^\.name$/i, /^\.\w*name$/i, /^/]
    .map((name) => scalars.filter(([path]) => name.test(path)))
    .filter((matches) => matches.length > 0);
  // `findByRead` changes the likely values, and must not send a request to another address.
  const isAddress = ([path, value]: readonly [string, string]) => ADDRESS_NAME.test(path) || value.includes('://');
  return {
    likely: likely.filter((scalar) => !isAddress(scalar)).map(([, value]) => value),
    others: scalars.map(([, value]) => value),
  };
}

/** Replaces these names with ones that no thing has. */
function rename(value: unknown, names: readonly string[]): unknown {
  if (names.length === 0) return value;
  if (typeof value === 'string') return names.includes(value) ? `${value}unused` : value;
  if (Array.isArray(value)) return value.map((member) => rename(member, names));
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, rename(member, names)]));
}

function describeExisting({ subject, observe }: Setting, { label }: Example, name: string, outcome: string): string {
  const how = observe ? 'observe' : 'read';
  return [
    `The thing${name} of ${label} already exists, and the check would change and delete it. ${outcome}`,
    `Use another name or an empty test service. If the thing does not exist, ${how} must report nothing.`,
    `If it is a setting that always exists, ${subject.formatSkip('delete')} lets the check change it and send it Deletes.`,
  ].join('\n');
}

export function getUnusedId({ LogicalResourceId }: Pick<Resource, 'LogicalResourceId'>): string {
  return `${LogicalResourceId}-${'0'.repeat(16)}`;
}
