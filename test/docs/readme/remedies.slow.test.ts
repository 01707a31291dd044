/**
 * Follows the guide's remedies against lost data and stuck stacks. Where it can, a test also ignores the advice, to
 * show that it is needed. The other remedies-*.test.ts have those for buckets, accounts and parallel writes.
 */
import assert from 'node:assert/strict';
import * as path from 'node:path';
import { Duration, Stack } from 'aws-cdk-lib';
import { Annotations, Match, Template } from 'aws-cdk-lib/assertions';
import * as v from 'valibot';
import { parseCodeBlocks } from './code-blocks';
import { aResource, InProcessStack, loadSample, readPage, RETAIN } from './in-process-stack';
import { defineHandler, defineHandlers, type LambdaHandler } from '../../../lambda/runtime';
import type { Handlers, PlainHandlers } from '../../../lambda/runtime/types/handlers';
import { toRecord } from '../../../lambda/shared/values';
import { LocalResource, succeeded } from '../../../local';
import {
  AwsCall,
  ProviderHandler,
  ProviderTransport,
  ResourceProvider,
  Things,
  TypedCustomResource,
} from '../../../src';
import { defineResource } from '../../../src/contract';
import { aTemplate, aThing, ScriptedCloud } from '../../local/support/scripted-cloud';
import { aFolder, aHandler, anApp, aStack, removeTemporaryFolders } from '../../src/support';
import { aCreate, aDelete, aSignedUrl, STACK_ID } from '../../support/requests';
import { aRuntime } from '../../support/runtime';

// `defineHandler` warns of the handlers that ignore the advice.
beforeAll(() => void jest.spyOn(console, 'warn').mockReturnValue());
afterAll(() => jest.restoreAllMocks());

/** A service that assigns the IDs `db-1`, `db-2` and so on. A database that is created again has lost its data. */
function aDatabaseService() {
  const databases = new Map<string, Record<string, unknown>>();
  let created = 0;
  const withoutRead = {
    replaceOn: ['name'],
    create: ({ properties }) => {
      databases.set(`db-${(created += 1)}`, { ...properties });
      return { physicalResourceId: `db-${created}` };
    },
    update: ({ physicalResourceId: id, properties }) => {
      if (!databases.has(id)) throw new Error('No such database.');
      databases.set(id, { ...properties });
    },
    delete: ({ physicalResourceId: id }) => void databases.delete(id),
  } satisfies PlainHandlers<never>;
  const methods = {
    ...withoutRead,
    read: ({ physicalResourceId: id }) => (databases.has(id) ? { properties: databases.get(id) } : undefined),
  } satisfies Handlers<never>;
  return { databases, withoutRead, methods, listIds: () => [...databases.keys()] };
}

/** The handler of "Delete only your own things". `afterPut` runs once, after the next write. */
function aRecordStack() {
  const records = new Map<string, { value: string; comment: string }>();
  const hooks: { afterPut?: () => void } = {};
  const deleteRecord = jest.fn(async (name: string) => void records.delete(name));
  const handler = loadSample('write/handlers.md', 'dns-record.handler.ts', {
    findRecord: async (name: string) => records.get(name),
    putRecord: async (name: string, record: { value: string; comment: string }) => {
      if (record.comment.length > 100) throw new Error('A comment can have at most 100 characters.');
      records.set(name, record);
      const { afterPut } = hooks;
      hooks.afterPut = undefined;
      afterPut?.();
    },
    deleteRecord,
  });
  return { records, hooks, deleteRecord, stack: new InProcessStack(handler) };
}

const record = (name: string, attributes?: object) => ({ Record: aResource({ name, value: '192.0.2.1' }, attributes) });
const database = (properties: Record<string, unknown>, attributes?: object) => ({
  Database: aResource(properties, attributes),
});

describe('operate/rollbacks.md', () => {
  test.each([
    ['is kept if its policy was deployed first', true, ['www']],
    ['is deleted otherwise', false, []],
  ])('the thing of a removed resource %s', async (_name, deploysPolicy, left) => {
    const { records, stack } = aRecordStack();
    await stack.deploy(record('www'));

    if (deploysPolicy) await stack.deploy(record('www', RETAIN));
    expect(await stack.deploy({})).toBe('UPDATE_COMPLETE');

    expect([...records.keys()]).toEqual(left);
  });

  test.each([
    ['survives with RETAIN', RETAIN, ['www', 'api']],
    ['survives with RETAIN_ON_UPDATE_OR_DELETE', { ...RETAIN, DeletionPolicy: 'RetainExceptOnCreate' }, ['www', 'api']],
    ['is deleted without a policy', {}, ['api']],
  ])('a retained thing that a rolled back deployment went back to %s', async (_name, policy, left) => {
    const { records, stack } = aRecordStack();
    await stack.deploy(record('www', RETAIN));
    await stack.deploy(record('api', RETAIN));
    await stack.deploy(record('api', policy));

    expect(await stack.deploy(record('www', policy), { siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect([...records.keys()]).toEqual(left);
  });

  test.each([
    ['RETAIN', RETAIN, ['www']],
    ['RETAIN_ON_UPDATE_OR_DELETE', { ...RETAIN, DeletionPolicy: 'RetainExceptOnCreate' }, []],
  ])('a removed resource is added back with %s, and rolled back', async (_name, policy, left) => {
    const { records, stack } = aRecordStack();
    await stack.deploy(record('www', RETAIN));
    await stack.deploy({});

    expect(await stack.deploy(record('www', policy), { siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect([...records.keys()]).toEqual(left);
  });

  test('the next deployment adopts the thing of a killed replacement', async () => {
    const { records, hooks, deleteRecord, stack } = aRecordStack();
    await stack.deploy(record('www'));
    hooks.afterPut = () => stack.kill();
    // Unlike a killed process, this one runs on, and tries to clean up.
    deleteRecord.mockRejectedValueOnce(new Error('The process is gone.'));
    expect(await stack.deploy(record('api'))).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect([...records.keys()]).toEqual(['www', 'api']);

    expect(await stack.deploy(record('api'))).toBe('UPDATE_COMPLETE');

    expect([...records.keys()]).toEqual(['api']);
  });

  test('reverting an update that failed without a rollback returns to the old thing', async () => {
    const { methods, listIds } = aDatabaseService();
    const stack = new InProcessStack(defineHandler(methods));
    await stack.deploy(database({ name: 'blue' }));
    const failing = { noRollback: true, siblingFails: true };
    expect(await stack.deploy(database({ name: 'green' }), failing)).toBe('UPDATE_FAILED');

    expect(await stack.deploy(database({ name: 'blue' }), { noRollback: true })).toBe('UPDATE_COMPLETE');

    expect(listIds()).toEqual(['db-1']);
  });

  test('a rollback that failed in an outage is continued once the service works', async () => {
    const { databases, methods } = aDatabaseService();
    const update = jest.fn(methods.update);
    const stack = new InProcessStack(defineHandler({ ...methods, update }));
    await stack.deploy(database({ name: 'blue', size: 's' }));
    update.mockImplementation((request) => {
      methods.update(request);
      throw new Error('The service is unavailable.');
    });
    expect(await stack.deploy(database({ name: 'blue', size: 'm' }))).toBe('UPDATE_ROLLBACK_FAILED');

    update.mockImplementation(methods.update);

    expect((await stack.cloud.continueUpdateRollback()).status).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect([...databases]).toEqual([['db-1', { name: 'blue', size: 's' }]]);
  });

  test.each(['methods', 'withoutRead'] as const)(
    'the resource of a missing thing is skipped, removed and added again (%s)',
    async (kind) => {
      const service = aDatabaseService();
      const stack = new InProcessStack(defineHandler(service[kind]));
      await stack.deploy(database({ name: 'blue', size: 's' }));
      service.databases.clear();
      const wanted = database({ name: 'blue', size: 'm' });
      expect(await stack.deploy(wanted, { code: defineHandler(service[kind]) })).toBe('UPDATE_ROLLBACK_FAILED');

      expect((await stack.cloud.continueUpdateRollback(['Database'])).status).toBe('UPDATE_ROLLBACK_COMPLETE');
      expect([await stack.deploy({}), await stack.deploy(wanted)]).toEqual(['UPDATE_COMPLETE', 'UPDATE_COMPLETE']);

      expect([...service.databases]).toEqual([['db-2', { name: 'blue', size: 'm' }]]);
    },
  );
});

describe('operate/lost-things.md and internals/rare-losses.md', () => {
  test('the next deployment adopts the thing of a killed Create', async () => {
    const { records, hooks, stack } = aRecordStack();
    await stack.deploy({});
    hooks.afterPut = () => stack.kill();
    expect(await stack.deploy(record('www'))).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(records.size).toBe(1);

    expect([await stack.deploy(record('www')), await stack.deploy({})]).toEqual(['UPDATE_COMPLETE', 'UPDATE_COMPLETE']);

    expect(records.size).toBe(0);
  });

  test('the ownership mark protects a name that another owner has taken since', async () => {
    const { records, stack } = aRecordStack();
    const theirs = { value: '198.51.100.7', comment: 'another team' };
    await stack.deploy(record('www'));
    records.set('www', theirs);

    await stack.deploy({ Record: aResource({ name: 'www', value: '192.0.2.2' }) });
    expect(stack.reason).toContain("has another owner's mark");
    expect((await stack.cloud.destroy()).status).toBe('DELETE_COMPLETE');

    expect([...records]).toEqual([['www', theirs]]);
  });

  test.each([
    ['survives a failed replacement with read', 'methods', ['db-1']],
    ['is not replaced without it', 'withoutRead', ['db-1']],
  ] as const)('a thing that is older than replaceOn %s', async (_name, kind, left) => {
    const service = aDatabaseService();
    const stack = new InProcessStack(defineHandler({ ...service.withoutRead, replaceOn: undefined }));
    await stack.deploy(database({ name: 'blue' }));
    await stack.deploy(database({ name: 'blue' }), { code: defineHandler(service[kind]) });
    // The rollback reaches a new execution environment, which knows nothing of the failed Update.
    const create = jest.spyOn(service[kind], 'create').mockImplementationOnce(() => stack.kill());
    await stack.deploy(database({ name: 'blue' }), { code: defineHandler(service[kind]) });

    expect(await stack.deploy(database({ name: 'green' }))).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect(create).toHaveBeenCalledTimes(kind === 'methods' ? 1 : 0);
    expect(service.listIds()).toEqual(left);
  });

  test.each([
    ['is kept if the resource is removed and added back', true, 1],
    ['is deleted after a simple retry', false, 0],
  ])(
    'with deleteUnknown, the thing of a Create that was killed without a rollback %s',
    async (_name, removes, left) => {
      const things = new Set<string>();
      const apply = jest.fn(({ physicalResourceId }: { physicalResourceId: string }) => {
        things.add(physicalResourceId);
      });
      const stack = new InProcessStack(
        defineHandler({
          apply,
          delete: ({ physicalResourceId }) => void things.delete(physicalResourceId),
          deleteUnknown: 'delete',
        }),
      );
      const noRollback = { noRollback: true };
      await stack.deploy({});
      apply.mockImplementationOnce(() => stack.kill());
      expect(await stack.deploy(database({}), noRollback)).toBe('UPDATE_FAILED');

      if (removes) expect(await stack.deploy({}, noRollback)).toBe('UPDATE_COMPLETE');
      expect(await stack.deploy(database({}), noRollback)).toBe('UPDATE_COMPLETE');

      expect(things.size).toBe(left);
    },
  );
});

describe('write/changing-a-handler.md', () => {
  test.each([false, true])('replaceOn is edited first, and the property later (rolled back: %s)', async (fails) => {
    const { methods, listIds } = aDatabaseService();
    const stack = new InProcessStack(defineHandler(methods));
    await stack.deploy(database({ name: 'blue', zone: 'east' }));

    const code = defineHandler({ ...methods, replaceOn: ['name', 'zone'] });
    await stack.deploy(database({ name: 'blue', zone: 'east' }), { code });
    const status = await stack.deploy(database({ name: 'blue', zone: 'west' }), { siblingFails: fails });

    expect([status, listIds()]).toEqual(fails ? ['UPDATE_ROLLBACK_COMPLETE', ['db-1']] : ['UPDATE_COMPLETE', ['db-2']]);
  });

  const withDefault = ({ databases }: ReturnType<typeof aDatabaseService>, zone: string, replaceOn: 'zone'[]) =>
    defineHandler(
      defineResource({
        resourceType: 'Custom::Thing',
        properties: v.object({ zone: v.optional(v.string(), zone), size: v.optional(v.string()) }),
        replaceOn,
      }),
      {
        create: ({ properties }) => {
          const physicalResourceId = `db-${databases.size + 1}`;
          databases.set(physicalResourceId, properties);
          return { physicalResourceId };
        },
        update: ({ physicalResourceId: id, properties }) => void databases.set(id, properties),
        read: ({ physicalResourceId: id }) =>
          databases.has(id) ? { properties: { zone: String(databases.get(id)?.zone) } } : undefined,
        delete: ({ physicalResourceId: id }) => void databases.delete(id),
      },
    );

  test('a stack that uses an old value is updated before the schema of its provider is tightened', async () => {
    const sizes = new Map<string, string>();
    const accepting = (...values: string[]) =>
      defineHandler(
        defineResource({ resourceType: 'Custom::Thing', properties: v.object({ size: v.picklist(values) }) }),
        {
          apply: ({ physicalResourceId, properties }) => void sizes.set(physicalResourceId, properties.size),
        },
      );
    const stack = new InProcessStack(accepting('xs', 's', 'm'));
    await stack.deploy(database({ size: 'xs' }));

    expect(await stack.deploy(database({ size: 's' }), { siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');
    await stack.deploy(database({ size: 's' }));
    await stack.deploy(database({ size: 's' }), { code: accepting('s', 'm') });

    expect(await stack.deploy(database({ size: 'm' }), { siblingFails: true })).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect([...sizes.values()]).toEqual(['s']);
  });

  test('the old default is set explicitly before it changes', async () => {
    const service = aDatabaseService();
    const stack = new InProcessStack(withDefault(service, 'east', ['zone']));
    await stack.deploy(database({}));

    await stack.deploy(database({ zone: 'east' }));
    const code = withDefault(service, 'west', ['zone']);
    expect(await stack.deploy(database({ zone: 'east', size: 'm' }), { code })).toBe('UPDATE_COMPLETE');

    expect([...service.databases]).toEqual([['db-1', { zone: 'east', size: 'm' }]]);
  });

  test('a property is set to its default before it is removed', async () => {
    const service = aDatabaseService();
    const stack = new InProcessStack(withDefault(service, 'east', []));
    await stack.deploy(database({ zone: 'west' }));
    await stack.deploy(database({ zone: 'west' }), { code: withDefault(service, 'east', ['zone']) });

    expect(await stack.deploy(database({ zone: 'east' }))).toBe('UPDATE_COMPLETE');
    expect(await stack.deploy(database({}))).toBe('UPDATE_COMPLETE');

    expect([...service.databases]).toEqual([['db-2', { zone: 'east' }]]);
  });
});

describe('write/polling.md', () => {
  test.each([
    ['restoring', 0],
    ['available', 1],
  ])('the Delete after a cancelled Create finds a database that is %s, and leaves %d', async (status, left) => {
    const databases = new Map<string, { status: string }>();
    const { kind } = loadSample('write/polling.md', 'restored-database.handler.ts', {
      find: async (id: string) => databases.get(id),
      restore: async (id: string) => void databases.set(id, { status }),
      drop: async (id: string) => void databases.delete(id),
    });
    const { handle } = aRuntime({}, { findDefinition: () => kind!, put: async () => 200 });
    const about = () => ({ ResponseURL: aSignedUrl('https://cloudformation.test'), StackId: STACK_ID });
    await handle(aCreate(about()));
    expect(databases.size).toBe(1);

    await handle(aDelete({ ...about(), PhysicalResourceId: 'shop-User-1A2B3C4D5E6F' }));

    expect(databases.size).toBe(left);
  });
});

describe('providers/providers.md', () => {
  afterAll(removeTemporaryFolders);

  /** Runs a page's sample with `serviceTimeout`. */
  function runTimeLimits(page: string): Stack {
    const sample = parseCodeBlocks(readPage(page)).find(({ code }) => code.includes('serviceTimeout:'));
    const statements = (sample?.code ?? '').split('\n').filter((line) => !line.startsWith('import '));
    const handler = 'export const handler = async () => {};';
    const folder = aFolder({ 'lib/database-user.handler.ts': handler, 'lib/tenant.handler.ts': handler });
    const names = {
      ProviderHandler: { fromEntry: (entry: string) => ProviderHandler.fromEntry(path.join(folder, entry)) },
      ProviderTransport,
      cdk: { Duration },
      ResourceProvider,
      TypedCustomResource,
      Duration,
    };
    const stack = new Stack(anApp({ context: { 'aws:cdk:bundling-stacks': [] } }), 'Stack');
    new Function(...Object.keys(names), statements.join('\n')).apply(stack, Object.values(names));
    return stack;
  }

  test('the provider over SNS gives its resource a ServiceTimeout of two minutes', () => {
    const template = Template.fromStack(runTimeLimits('providers/providers.md'));

    const [topic] = Object.keys(template.findResources('AWS::SNS::Topic'));
    template.hasResourceProperties('Custom::DatabaseUser', { ServiceToken: { Ref: topic }, ServiceTimeout: 120 });
  });

  test("the README's provider over SNS gives a resource a ServiceTimeout of ten minutes", () => {
    const stack = runTimeLimits('../README.md');
    const provider = stack.node.findChild('Provider');
    assert(provider instanceof ResourceProvider);
    new TypedCustomResource(stack, 'Acme', { provider, resourceType: 'Custom::Tenant' });

    const template = Template.fromStack(stack);

    const [topic] = Object.keys(template.findResources('AWS::SNS::Topic'));
    template.hasResourceProperties('Custom::Tenant', { ServiceToken: { Ref: topic }, ServiceTimeout: 600 });
    Annotations.fromStack(stack).hasNoWarning('*', Match.anyValue());
  });

  test('the provider that waits two minutes runs for at most that long', () => {
    const template = Template.fromStack(runTimeLimits('providers/providers.md'));

    template.hasResourceProperties('AWS::Lambda::Function', { Timeout: 120 });
  });

  test.each([
    ['deletes the thing if its handler was deployed first', true, 'SUCCESS', 0],
    ['orphans it otherwise', false, 'FAILED', 1],
  ])('the rollback of a resource of a new type %s', async (_name, isHandlerFirst, status, left) => {
    const things = new Set<string>();
    const [user, client] = (['Custom::User', 'Custom::Client'] as const).map((resourceType) =>
      defineHandler(defineResource({ resourceType, properties: v.object({}) }), {
        apply: ({ physicalResourceId }) => void things.add(physicalResourceId),
        delete: ({ physicalResourceId }) => void things.delete(physicalResourceId),
      }),
    );
    let code: LambdaHandler = defineHandlers(user!, client!);
    const resource = new LocalResource(async (event, context) => code(event, context), {
      resourceType: 'Custom::Client',
      timeout: 60,
    });
    succeeded(await resource.create({}));

    // The rollback restores the old code, and then deletes the resource.
    if (!isHandlerFirst) code = defineHandlers(user!);

    expect([(await resource.delete()).status, things.size]).toEqual([status, left]);
  });
});

describe('operate/moving-from-aws-cdk-lib.md', () => {
  test('one resource moves to a new construct ID in three deployments, and survives a failure', async () => {
    const things = new Set<string>();
    const stack = new InProcessStack(
      defineHandler({
        apply: ({ properties }) => {
          things.add(String(properties.name));
          return { physicalResourceId: String(properties.name) };
        },
        delete: ({ physicalResourceId }) => void things.delete(physicalResourceId),
      }),
    );
    const bob = { name: 'bob' };
    await stack.deploy({ Old: aResource(bob) });

    await stack.deploy({ Old: aResource(bob, RETAIN) });
    expect(await stack.deploy({ New: aResource(bob, RETAIN) }, { siblingFails: true })).toBe(
      'UPDATE_ROLLBACK_COMPLETE',
    );
    await stack.deploy({ New: aResource(bob, RETAIN) });
    expect(await stack.deploy({ New: aResource(bob) })).toBe('UPDATE_COMPLETE');

    expect(stack.cloud.sent().filter((request) => request.includes('Delete'))).toEqual([]);
    await stack.cloud.destroy();
    expect(things.size).toBe(0);
  });
});

describe('operate/troubleshooting.md', () => {
  test('the printed response ends the wait for a function that never responded', async () => {
    const printed = /`(\{"Status":"FAILED".*?\})`/.exec(readPage('operate/troubleshooting.md'))?.[1] ?? '';
    const cloud: ScriptedCloud = new ScriptedCloud((request) => {
      if (request.RequestType === 'Delete') return { PhysicalResourceId: request.PhysicalResourceId };
      const logged: Record<string, unknown> = { ...request, PhysicalResourceId: 'invented' };
      const body = printed.replace(/"(\w+)":"…"/g, (_all, name: string) => `"${name}":"${logged[name]}"`);
      setImmediate(() => cloud.respond(request, body));
      return undefined;
    });

    expect(await cloud.deploy(aTemplate())).toMatchObject({
      status: 'ROLLBACK_COMPLETE',
      reason: expect.stringContaining('stuck'),
    });
    expect(cloud.sent()).toEqual(['Create', 'Delete invented']);
  });

  test('a stack whose deletion has failed accepts no fix, and is deleted again when the cause is gone', async () => {
    const { methods, listIds } = aDatabaseService();
    const remove = jest.fn(methods.delete).mockImplementation(() => {
      throw new Error('The database is in use.');
    });
    const stack = new InProcessStack(defineHandler({ ...methods, delete: remove }));
    await stack.deploy(database({ name: 'blue' }));
    expect((await stack.cloud.destroy()).status).toBe('DELETE_FAILED');
    await expect(stack.deploy(database({ name: 'blue' }))).rejects.toThrow('DELETE_FAILED');

    remove.mockImplementation(methods.delete);

    expect([(await stack.cloud.destroy()).status, listIds()]).toEqual(['DELETE_COMPLETE', []]);
  });

  test('a rollback that runs out of memory is continued with more, and leaves the function as it is', async () => {
    let hasEnoughMemory = true;
    const stack: InProcessStack = new InProcessStack(
      defineHandler({ apply: () => (hasEnoughMemory ? undefined : stack.kill()) }),
    );
    await stack.deploy(database({ rows: 1 }));
    hasEnoughMemory = false;
    const code = defineHandler({ apply: () => (hasEnoughMemory ? undefined : stack.kill()) });
    expect(await stack.deploy(database({ rows: 2 }), { code })).toBe('UPDATE_ROLLBACK_FAILED');
    await expect(stack.deploy(database({ rows: 2 }))).rejects.toThrow('UPDATE_ROLLBACK_FAILED');

    hasEnoughMemory = true;
    // An update of the function would restore the template's memory.
    stack.onOperation = (logicalId) => void (hasEnoughMemory &&= logicalId !== 'Code');

    expect((await stack.cloud.continueUpdateRollback()).status).toBe('UPDATE_ROLLBACK_COMPLETE');
    stack.onOperation = undefined;
    expect(await stack.deploy(database({ rows: 2 }))).toBe('UPDATE_COMPLETE');
  });

  test('a new stack whose rollback runs out of memory is destroyed with more, and so is its thing', async () => {
    const things = new Set<string>();
    let hasEnoughMemory = false;
    const stack: InProcessStack = new InProcessStack(
      defineHandler({
        // Without it, the rollback of an interrupted Create does not call the handler.
        deleteUnknown: 'delete',
        apply: ({ physicalResourceId: id }) => {
          things.add(id);
          stack.kill();
        },
        delete: ({ physicalResourceId: id }) => {
          if (!hasEnoughMemory) stack.kill();
          things.delete(id);
        },
      }),
    );
    expect([await stack.deploy(database({ rows: 1 })), things.size]).toEqual(['ROLLBACK_FAILED', 1]);

    hasEnoughMemory = true;

    expect([(await stack.cloud.destroy()).status, things.size]).toEqual(['DELETE_COMPLETE', 0]);
  });

  test('the policies of failed deployments are removed by deploying the last version that worked', async () => {
    const attached = new Set<string>();
    let isFixed = true;
    const cloud = new ScriptedCloud(
      () => ({ PhysicalResourceId: 'thing', Status: isFixed ? 'SUCCESS' : 'FAILED', Reason: 'bug' }),
      {
        failures: ({ logicalId, operation }) => {
          if (operation === 'Delete') attached.delete(logicalId);
          else if (attached.size === 10) return 'Cannot exceed quota for PoliciesPerRole: 10';
          else attached.add(logicalId);
          return undefined;
        },
      },
    );
    // As in a provider, each version of the grants has a policy with another logical ID.
    const deploy = async (version: number) =>
      cloud.deploy({
        Resources: {
          [`Rights${version}`]: { Type: 'AWS::IAM::ManagedPolicy', Properties: { PolicyDocument: {} } },
          Thing: aThing({ version }, { DependsOn: [`Rights${version}`] }),
        },
      });
    cloud.rollsBack = false;
    await deploy(0);
    isFixed = false;
    for (let version = 1; version < 10; version += 1) await deploy(version);
    isFixed = true;
    expect(await deploy(10)).toMatchObject({ reason: expect.stringContaining('PoliciesPerRole') });

    expect([(await deploy(0)).status, [...attached]]).toEqual(['UPDATE_COMPLETE', ['Rights0']]);

    expect((await deploy(10)).status).toBe('UPDATE_COMPLETE');
  });

  test('a migration in apply that blocks its rollback is skipped, and then removed without a call', async () => {
    let schema = 0;
    const knowing = (version: number) =>
      defineHandler({
        apply: () => {
          if (schema > version) throw new Error('The migration directory is corrupt.');
          schema = version;
        },
      });
    const stack = new InProcessStack(knowing(2));
    await stack.deploy(database({ version: 2 }));
    const failing = { code: knowing(3), siblingFails: true };
    expect(await stack.deploy(database({ version: 3 }), failing)).toBe('UPDATE_ROLLBACK_FAILED');

    expect((await stack.cloud.continueUpdateRollback(['Database'])).status).toBe('UPDATE_ROLLBACK_COMPLETE');

    expect([await stack.deploy({}), schema]).toEqual(['UPDATE_COMPLETE', 3]);
  });

  test('a property whose replacement overwrote the thing is taken out of replaceOn', async () => {
    const sizes = new Map<string, unknown>();
    const withReplaceOn = (replaceOn: string[]) =>
      defineHandler({
        replaceOn,
        apply: ({ properties: { name, size } }) => {
          sizes.set(String(name), size);
          return { physicalResourceId: String(name) };
        },
        read: ({ physicalResourceId: name }) =>
          sizes.has(name) ? { properties: { name, size: sizes.get(name) } } : undefined,
        delete: ({ physicalResourceId }) => void sizes.delete(physicalResourceId),
      });
    const stack = new InProcessStack(withReplaceOn(['name', 'size']));
    await stack.deploy(database({ name: 'blue', size: 's' }));
    await stack.deploy(database({ name: 'blue', size: 'm' }));
    expect(stack.reason).toContain('the ID of the thing to be replaced');

    const code = withReplaceOn(['name']);
    expect(await stack.deploy(database({ name: 'blue', size: 'm' }), { code })).toBe('UPDATE_COMPLETE');

    expect([...sizes]).toEqual([['blue', 'm']]);
  });

  test('an Update that cannot determine the values succeeds once read returns them', async () => {
    const { methods, listIds } = aDatabaseService();
    const stack = new InProcessStack(defineHandler({ ...methods, replaceOn: undefined }));
    await stack.deploy(database({ name: 'blue' }));
    const read = ({ physicalResourceId }: { physicalResourceId: string }) =>
      listIds().includes(physicalResourceId) ? {} : undefined;
    await stack.deploy(database({ name: 'blue' }), { code: defineHandler({ ...methods, read }) });
    expect(await stack.deploy(database({ name: 'green' }))).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(stack.reason).toContain('Cannot determine whether');

    expect(await stack.deploy(database({ name: 'green' }), { code: defineHandler(methods) })).toBe('UPDATE_COMPLETE');

    expect(listIds()).toEqual(['db-2']);
  });

  test('a return to a retained thing that is rejected as unsafe succeeds with another changed property', async () => {
    const { databases, methods } = aDatabaseService();
    const stack = new InProcessStack(defineHandler(methods));
    await stack.deploy(database({ name: 'blue', zone: 'east' }, RETAIN));
    await stack.deploy(database({ name: 'green', zone: 'east' }, RETAIN));
    const code = defineHandler({ ...methods, replaceOn: ['name', 'zone'] });
    await stack.deploy(database({ name: 'green', zone: 'east' }, RETAIN), { code });
    expect(await stack.deploy(database({ name: 'blue', zone: 'east' }, RETAIN))).toBe('UPDATE_ROLLBACK_COMPLETE');
    expect(stack.reason).toMatch(
      /cannot safely return to it.* Only if the stack has retained it, also change any other/,
    );

    expect(await stack.deploy(database({ name: 'blue', zone: 'east', size: 'm' }, RETAIN))).toBe('UPDATE_COMPLETE');

    expect(databases.get('db-1')).toMatchObject({ name: 'blue' });
    expect(databases.get(stack.cloud.describe().resources.Database!.physicalId.split('~~')[0]!)).toMatchObject({
      name: 'blue',
      size: 'm',
    });
  });

  describe.each([
    ['cannot safely return to it', false],
    ['the contract rejects the old properties', true],
  ])('going back after a replacement without rollback fails with "%s"', (problem, hasDefaultIds) => {
    const [east, west] = ['east', 'west'].map((zone) => database({ name: 'blue', zone }));

    async function goBack() {
      const { databases, methods, listIds } = aDatabaseService();
      const create: typeof methods.create = ({ defaultPhysicalResourceId: id, properties }) => {
        databases.set(id, { ...properties });
        return { physicalResourceId: id };
      };
      const define = (zones: string[], replaceOn: ('name' | 'zone')[]) => {
        const properties = v.object({ name: v.string(), zone: v.picklist(zones) });
        const { replaceOn: _, ...all } = { ...methods, ...(hasDefaultIds && { create }) };
        return defineHandler(defineResource({ resourceType: 'Custom::Thing', properties, replaceOn }), all);
      };
      const old = hasDefaultIds ? define(['east'], ['name', 'zone']) : define(['east', 'west'], ['name']);
      const next = define(['east', 'west'], ['name', 'zone']);

      const stack = new InProcessStack(old);
      await stack.deploy(east!);
      expect(await stack.deploy(west!, { code: next, siblingFails: true, noRollback: true })).toBe('UPDATE_FAILED');
      const [original, replacement] = listIds();
      expect(await stack.deploy(east!, { code: old, noRollback: true })).toBe('UPDATE_FAILED');
      expect(stack.reason).toMatch(new RegExp(`${problem}.* run cdk rollback, or finish that deployment`));
      return { stack, next, listIds, original, replacement };
    }

    test('and cdk rollback keeps only the original', async () => {
      const { stack, listIds, original } = await goBack();

      const { status } = await stack.cloud.rollback();

      expect([status, listIds()]).toEqual(['UPDATE_ROLLBACK_COMPLETE', [original]]);
    });

    test('and finishing the deployment keeps only the replacement', async () => {
      const { stack, next, listIds, replacement } = await goBack();

      const status = await stack.deploy(west!, { code: next, noRollback: true });

      expect([status, listIds()]).toEqual(['UPDATE_COMPLETE', [replacement]]);
    });
  });

  /** The custom resources of a stack, with all their properties. */
  function synthesize(add: (stack: Stack) => void): Record<string, { Properties?: Record<string, unknown> }> {
    const stack = aStack();
    add(stack);
    const resources: Record<string, { Type: string; Properties?: Record<string, unknown> }> =
      Template.fromStack(stack).toJSON().Resources;
    return Object.fromEntries(Object.entries(resources).filter(([, { Type }]) => Type.startsWith('Custom::')));
  }

  test('renamed constructs and their renamed provider keep their logical IDs and properties', () => {
    const add = (stack: Stack, suffix: string, serviceTokenLogicalId?: string) => {
      const provider = new ResourceProvider(stack, `Provider${suffix}`, { handler: aHandler(), serviceTokenLogicalId });
      const user = new TypedCustomResource(stack, `User${suffix}`, { provider, resourceType: 'Custom::User' });
      const call = new AwsCall(stack, `Call${suffix}`, {
        onCreate: { service: 'SSM', action: 'PutParameter', parameters: { Name: '/a', Value: 'a' } },
        resources: ['*'],
      });
      return { User: user, Call: call };
    };
    const before = synthesize((stack) => add(stack, ''));
    const logicalIds = ['User', 'Call'].map((name) => Object.keys(before).find((id) => id.startsWith(name)) ?? '');
    const [functionId] = [toRecord(before[logicalIds[0]!]?.Properties?.ServiceToken)['Fn::GetAtt']].flat().map(String);

    const after = synthesize((stack) => {
      const renamed = Object.entries(add(stack, 'Renamed', functionId));
      for (const [oldPath, construct] of renamed) Things.of(construct).keepLogicalIds(oldPath);
    });

    const listProperties = (resources: typeof before) => logicalIds.map((id) => resources[id]?.Properties);
    expect(Object.keys(after).sort()).toEqual(Object.keys(before).sort());
    expect(listProperties(after)).toEqual(listProperties(before));
  });
});

test('the handler for a generated ID keeps, renames and deletes a moved thing', async () => {
  const records = new Map<string, unknown>([['www', {}]]);
  const api = {
    findRecord: async (name: string) => records.get(name),
    putRecord: async (name: string, value: unknown) => void records.set(name, value),
    deleteRecord: async (name: string) => void records.delete(name),
  };
  const moved = new LocalResource(loadSample('operate/moving-from-aws-cdk-lib.md', 'moved-record.handler.ts', api));
  await moved.importThing('7c9e6679-7425-40de-944b-e07fc1f90ae7', { name: 'www', value: '192.0.2.1' });

  expect(await moved.update({ name: 'www', value: '192.0.2.1' })).toMatchObject({
    status: 'SUCCESS',
    replaced: false,
  });
  expect([...records.keys()]).toEqual(['www']);

  succeeded(await moved.update({ name: 'shop', value: '192.0.2.1' }));
  expect([...records.keys()]).toEqual(['shop']);

  succeeded(await moved.delete());
  expect(records.size).toBe(0);
});
