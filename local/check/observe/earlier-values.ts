/**
 * Compares a setting after each scenario with what `observe` showed before the first Create.
 *
 * A *setting* is a thing that exists before the check, whose author has opted out of `delete`. A Delete may leave it
 * changed on purpose, so that is only a warning.
 */
import { stripIdSuffix } from '../../../src/wire';
import { Example, isThing, Observe, Thing } from '../model/subject';
import { Findings } from '../report/findings';
import { copyAsJson, listDifferences, Snapshot } from '../values/compare';
import { listPossibleIds } from '../values/example-values';

const FIX = 'To restore it, save its earlier value before the first change, as docs/recipes/restored-setting.md shows.';

/** What `observe` shows under one ID. */
interface Lookup extends Snapshot {
  readonly example: Example;
}

/** A setting after the Deletes of a scenario. */
interface FinalLookup extends Lookup {
  readonly steps: readonly string[];
}

/** What the check has seen by its end. */
interface Seen {
  readonly baselines: ReadonlyMap<Example, readonly Snapshot[]>;
  readonly findings: Findings;
}

export class EarlierValues {
  /** Looks at the thing of each example. Call it before the first request. */
  static async record(observe: Observe, examples: readonly Example[], unusedId: string): Promise<EarlierValues> {
    const looks: Lookup[] = [];
    for (const example of examples) {
      for (const id of listPossibleIds(example, unusedId)) {
        const look = await tryLook(observe, example, id);
        if (look?.state !== undefined) looks.push(look);
        // `observe` goes by the properties, so every ID shows the same.
        if (look?.state !== undefined && id === unusedId) break;
      }
    }

    return new EarlierValues(observe, looks, unusedId);
  }

  private readonly finalLookups: FinalLookup[] = [];
  private hasFailedLook = false;

  private constructor(
    private readonly observe: Observe,
    private readonly earlier: readonly Lookup[],
    private readonly unusedId: string,
  ) {}

  isSetting(thing: Thing): boolean {
    return this.findEarlier(thing.example, stripIdSuffix(thing.physicalId)) !== undefined;
  }

  /** @param things those of a scenario, after their Deletes */
  async lookAgain(things: readonly Thing[], steps: readonly string[]): Promise<void> {
    const looks = things.flatMap(
      ({ example, physicalId }) => this.findEarlier(example, stripIdSuffix(physicalId)) ?? [],
    );
    for (const { example, id } of new Set(looks)) {
      const look = await tryLook(this.observe, example, id);
      if (look === undefined) this.hasFailedLook = true;
      else this.finalLookups.push({ ...look, steps });
    }
  }

  /**
   * Warns of the first scenario that has left a setting changed.
   *
   * @returns the report's line, if the examples have visibly changed it, and each scenario has restored it
   */
  judge({ baselines, findings }: Seen, ignore: readonly string[]): string | undefined {
    const listChanges = ({ example, id, state }: Lookup): readonly string[] => {
      const earlier = this.findEarlier(example, id);
      return earlier && baselines.has(example) ? listChangedFields(earlier.state, state, ignore) : [];
    };

    // What differs between two Creates, such as a version number, may be impossible to restore.
    const varying = [...baselines.values()].flatMap(([one, other]) => listChangedFields(one?.state, other?.state));
    const listSteadyChanges = (look: Lookup): string[] => listChanges(look).filter((field) => !varying.includes(field));

    const changed = this.finalLookups.find((finalLookup) => listSteadyChanges(finalLookup).length > 0);
    if (changed !== undefined) {
      const steps = changed.steps.map((step, index) => `${index + 1}. ${step}`);
      // The check has not written the earlier value, so it cannot know whether that is secret.
      const differences = listSteadyChanges(changed).map((field) => `${field} differs from its earlier value.`);
      findings.warn(['The Delete does not restore the setting.', ...steps, ...differences, FIX].join('\n'));
      return undefined;
    }

    const created = [...baselines].flatMap(([example, direct]) => direct.map((snapshot) => ({ ...snapshot, example })));
    if (this.hasFailedLook || !created.some((look) => listSteadyChanges(look).length > 0)) return undefined;

    const unrestored = [...new Set(this.finalLookups.flatMap(listChanges))];
    if (unrestored.length === 0) return 'Each Delete restored the setting, as far as observe shows it.';
    return `Each Delete restored the setting, except for what differs after each Create: ${unrestored.join(', ')}.`;
  }

  /** A property's value may also find another thing, which the example only refers to. */
  private findEarlier(example: Example, id: string): Lookup | undefined {
    return this.earlier.find((look) => look.example === example && [id, this.unusedId].includes(look.id));
  }
}

function listChangedFields(before: unknown, after: unknown, ignore: readonly string[] = []): string[] {
  const differences = listDifferences([{ id: '', state: before }], { id: '', state: after }, false, ignore);
  return differences.map(({ path }) => path.join('.'));
}

/** @returns undefined if the look has failed. A service may reject an ID that does not have its format */
async function tryLook(observe: Observe, example: Example, id: string): Promise<Lookup | undefined> {
  try {
    const found: unknown = await Reflect.apply(observe, undefined, [id, example.properties]);
    return { example, id, state: isThing(found) ? copyAsJson(found) : undefined };
  } catch {
    return undefined;
  }
}
