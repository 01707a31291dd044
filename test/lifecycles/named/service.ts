/** A service with things in zones. It knows who has created each thing, whatever its mark, and protects none. */
import { clock } from './clock';
import type { Traits } from './story';
import { foldName } from '../scenarios/handlers';

export interface Place {
  readonly zone: string;
  readonly name: string;
}

export interface Thing extends Place {
  /** The spelling under which it was last marked. */
  name: string;
  readonly creator: string;
  mark: string;
  size: string;
}

/** A call of the handler. `put` creates or overwrites a thing. `value` is the mark, the size, or the type of the polled request. */
export interface Call extends Place {
  readonly action: 'find' | 'create' | 'put' | 'mark' | 'resize' | 'poll' | 'delete';
  readonly value?: string;
}

/** The thing's mark for `find`, and whether it is ready for `poll`. */
export type Reply = string | boolean | null;

export type Api = (call: Call) => Promise<Reply>;

/** A call that has changed or deleted the thing of another creator. */
export interface Trespass {
  readonly caller: string;
  readonly action: Call['action'];
  readonly thing: Thing;
}

export class Service {
  /** A thing leaves this set as soon as its deletion starts. */
  readonly things = new Set<Thing>();
  readonly trespasses: Trespass[] = [];
  /** The things that `put` has met, which the caller's `find` had therefore missed. */
  readonly overwritten = new Set<Thing>();

  /** Until when `find` misses a new thing, and until when a deleted one lingers. */
  readonly #showsAt = new Map<Thing, number>();
  readonly #goneAt = new Map<Thing, number>();

  constructor(private readonly traits: Traits) {}

  /** Whether it still hides a new thing, or shows a deleted one. */
  get isBehind(): boolean {
    return [...this.#showsAt.values(), ...this.#goneAt.values()].some(isAhead);
  }

  /** Lets just enough time pass for every deletion. */
  finishDeletions(): void {
    clock.wait(Math.max(clock.now(), ...this.#goneAt.values()) - clock.now());
  }

  find(place: Place): Thing | undefined {
    return [...this.things].find((thing) => this.isSamePlace(thing, place));
  }

  isSamePlace(one: Place, other: Place): boolean {
    const spell = this.traits.foldsNames ? foldName : String;
    return one.zone === other.zone && spell(one.name) === spell(other.name);
  }

  /** Does nothing if the name is taken. */
  add({ zone, name }: Place, creator: string, mark: string): void {
    if (this.#findHolder({ zone, name })) return;

    const thing = { zone, name, creator, mark, size: 'new' };
    this.things.add(thing);
    this.#showsAt.set(thing, clock.now() + this.traits.lagMs);
  }

  serve(caller: string, { action, value = '', ...place }: Call): Reply {
    const thing = this.#findHolder(place);
    if (action === 'find') return thing === undefined || isAhead(this.#showsAt.get(thing)) ? null : thing.mark;
    if (action === 'poll' && value === 'Delete') return thing === undefined || this.things.has(thing);
    if (action === 'poll' && thing) return true;

    if (action === 'create' && thing) throw new Error('The name already exists.');
    if (action === 'create' || (action === 'put' && !thing)) {
      this.add(place, caller, value);
      return null;
    }

    if (thing === undefined) throw new Error('There is no such thing.');
    if (thing.creator !== caller) this.trespasses.push({ caller, action, thing });
    if (action === 'put') this.overwritten.add(thing);
    if (action === 'mark') [thing.mark, thing.name] = [value, place.name];
    if (action === 'resize') thing.size = value;
    if (action === 'delete' && this.things.delete(thing)) this.#goneAt.set(thing, clock.now() + this.traits.deletionMs);
    return null;
  }

  #findHolder(place: Place): Thing | undefined {
    const dying = [...this.#goneAt].flatMap(([thing, time]) => (isAhead(time) ? [thing] : []));
    return [...this.things, ...dying].find((thing) => this.isSamePlace(thing, place));
  }
}

function isAhead(time = 0): boolean {
  return time > clock.now();
}
