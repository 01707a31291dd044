/** Short lifecycles with a known end. */
import { editShape } from './lifecycle';
import { Account } from './services';
import { SECRET, type Shape } from './shapes';
import { SmallStack } from './stack';
import type { AwsChangeCall } from '../../../../src';

export interface Story {
  /** The first version of the app, and the edits after it. */
  readonly versions: readonly Partial<Shape>[];
  readonly access?: Account['access'];
  /** Otherwise every request reaches a new execution environment. */
  readonly isWarm?: boolean;
  /** Changes the services before the last deployment. */
  readonly meanwhile?: (account: Account) => unknown;
  /** The status of the last deployment, its calls, and the things afterwards. */
  readonly ends: string;
  readonly endsWithout: string;
}

export const BLUE: Shape = { ...SECRET, id: 'constant' };
export const GREEN = { names: ['green'] };
export const LARGE = { setting: 'large' };
export const UPSERT = { calls: 'upsert', idOn: 'both' } as const;
export const UPDATES = { calls: 'create and update' } as const;

export const secret = (action: string, parameters: object, more: Partial<AwsChangeCall> = {}): AwsChangeCall => ({
  service: 'SecretsManager',
  action,
  parameters,
  ...more,
});

/** A gate whose `expect` the service meets only for the name `blue`. */
export function toGate(name: string): Partial<Shape> {
  const onUpdate = secret('describeSecret', { SecretId: 'blue' }, { expect: [{ path: 'Name', values: [name] }] });
  return { props: { onCreate: undefined, onUpdate, onDelete: undefined } };
}

export async function tell({ versions, access, isWarm, meanwhile, ends }: Omit<Story, 'endsWithout'>): Promise<string> {
  const account = (Account.current = new Account(access));
  const stack = new SmallStack(!isWarm);
  let [shape, status] = [BLUE, ''];
  for (const [index, version] of versions.entries()) {
    if (index === versions.length - 1) meanwhile?.(account);
    account.calls.length = 0;
    shape = editShape(shape, version);
    ({ status } = await stack.deploy(shape, 'AwsCall'));
  }
  const things = [...account.things].map(([name, { setting }]) => `${name}=${setting}`).sort();
  const outputs = (shape.outputPaths ?? []).map((name) => `${name}=${stack.outputs[name]}`);
  const id = ends.includes('| ID') ? [`ID ${stack.ref}`] : [];
  return [status, account.calls.join(' '), things.join(' '), ...outputs, ...id].join(' | ').replace(/ +/g, ' ').trim();
}

interface Table {
  readonly rules: readonly { readonly name: string }[];
}

/** Tests that each rule has a story that ends worse if the rule is taken out. */
export function testRules(tables: readonly Table[], stories: Readonly<Record<string, Story>>): void {
  const named = tables.flatMap((table) => table.rules.map(({ name }) => [name, table] as const));
  describe.each(named)('%s', (name, table) => {
    const { rules } = table;
    afterEach(() => Object.assign(table, { rules }));

    test('has a story that ends worse without it', async () => {
      const story = stories[name];
      if (story === undefined) throw new Error('Add a story for this rule.');

      const ends = await tell(story);
      Object.assign(table, { rules: rules.filter((rule) => rule.name !== name) });

      expect({ ends, endsWithout: await tell(story) }).toEqual({ ends: story.ends, endsWithout: story.endsWithout });
    });
  });
}
