/** A stack with its account, and what each deployment does to the things there. */
import { Account, type Thing } from './services';
import { listDeclared } from './shapes';
import { SmallStack, type Result } from './stack';

export interface Surroundings {
  /** Whether the function can ask CloudFormation. */
  readonly access?: Account['access'];
  readonly isCold?: boolean;
  readonly isStale?: Account['isStale'];
}

/** What one deployment has done. */
export interface Outcome extends Result {
  /** The declared things that have kept their data. */
  readonly kept: readonly string[];
  /** The things that existed and are still declared, but were deleted or overwritten. */
  readonly lost: readonly string[];
  readonly deleted: readonly string[];
  /** Whether exactly the declared things exist, with the declared setting. */
  readonly isExact: boolean;
}

export class Side {
  readonly account: Account;
  readonly stack: SmallStack;

  constructor({ access, isCold, isStale }: Surroundings, start?: ConstructorParameters<typeof SmallStack>[1]) {
    this.account = new Account(access, isStale);
    this.stack = new SmallStack(isCold, start);
  }

  async observe(deploy: (stack: SmallStack) => Promise<Result>): Promise<Outcome> {
    const { account, stack } = this;
    Account.current = account;
    account.deleted.length = 0;
    const before = this.listDeclaredThings();
    const result = await deploy(stack);
    const after = this.listDeclaredThings();
    const data = [...before.values()].map((thing) => thing?.data);
    const kept = [...after].filter(([, thing]) => thing && data.includes(thing.data)).map(([name]) => name);
    // An `onUpdate` that is an upsert declares the whole thing, so it has no data of its own to overwrite.
    const isSeeded = stack.shape?.calls !== 'upsert' && stack.shape?.calls !== 'onUpdate';
    const isLost = (name: string): boolean => (isSeeded ? !kept.includes(name) : account.deleted.includes(name));
    const lost = [...after.keys()].filter((name) => before.get(name) !== undefined && isLost(name));
    const isExact =
      account.things.size === after.size && [...after.values()].every((one) => one?.setting === stack.shape?.setting);
    return { ...result, kept, lost, deleted: lost.filter((name) => account.deleted.includes(name)), isExact };
  }

  async destroy(): Promise<Result> {
    Account.current = this.account;
    return this.stack.destroy();
  }

  private listDeclaredThings(): Map<string, Thing | undefined> {
    const { shape } = this.stack;
    return new Map((shape ? listDeclared(shape) : []).map((name) => [name, this.account.things.get(name)]));
  }
}
