/** Handlers whose `apply` serves Create and Update. */
import * as z from 'zod';
import {
  defineHandler,
  defineHandlers,
  type ApplyRequest,
  type PhysicalResourceRequest,
} from '../../../../lambda/runtime';
import { LocalResource, type LocalResourceResult } from '../../../../local';
import { defineResource } from '../../../../src/contract';

/** Methods that record their calls. `apply` throws after its work if the properties have `fails`. */
function record(chooseId: (request: ApplyRequest) => string | undefined = () => undefined) {
  const calls: string[] = [];
  const apply = (request: ApplyRequest) => {
    calls.push(`apply ${request.physicalResourceId} ${request.properties.name}`);
    if (request.properties.fails) throw new Error('rejected');
    const physicalResourceId = chooseId(request);
    return { ...(physicalResourceId === undefined ? {} : { physicalResourceId }), outputs: request.properties };
  };
  const remove = ({ physicalResourceId }: PhysicalResourceRequest) => void calls.push(`delete ${physicalResourceId}`);
  return { calls, apply, remove };
}

const byName = ({ properties }: ApplyRequest) => `user/${properties.name}`;

const listWarnings = (...results: LocalResourceResult[]) =>
  results.flatMap(({ logs }) => logs).flatMap(({ level, message }) => (level === 'warn' ? [message] : []));

test('apply gets the same physical ID in the Create, an Update and a rollback, and a Delete needs no method', async () => {
  const { calls, apply } = record();
  const resource = new LocalResource(defineHandler({ apply }));

  const { physicalResourceId: id } = await resource.create({ name: 'a' });
  const updated = await resource.update({ name: 'b' });
  await resource.update({ name: 'c', fails: true });
  const deleted = await resource.delete();

  expect(calls).toEqual(['a', 'b', 'c', 'b'].map((name) => `apply ${id} ${name}`));
  expect(updated).toMatchObject({ physicalResourceId: id, outputs: { name: 'b' } });
  expect(deleted.status).toBe('SUCCESS');
});

test('a failed first apply calls no delete, and warns of orphans only if the handler has a delete', async () => {
  const { calls, apply, remove } = record();

  const without = await new LocalResource(defineHandler({ apply })).create({ fails: true });
  const withDelete = await new LocalResource(defineHandler({ apply, delete: remove })).create({ fails: true });

  expect(listWarnings(without)).toEqual([]);
  expect(listWarnings(withDelete)).toEqual([expect.stringMatching(/^apply threw.*orphaned. Use checkpoint/)]);
  expect(calls.filter((call) => call.startsWith('delete'))).toEqual([]);
});

describe('a rename to a name that is taken', () => {
  const create = async (name: unknown): Promise<string> => {
    if (name === 'taken') throw new Error('The name is taken.');
    return String(name);
  };
  const rename = async (options: { readonly coldStart?: boolean }) => {
    const handler = defineHandler({
      replaceOn: ['name'],
      apply: async ({ properties, checkpoint }) => ({
        physicalResourceId: await checkpoint(create(properties.name), String),
      }),
      read: () => undefined,
      delete: () => {},
    });
    const resource = new LocalResource(handler, options);
    await resource.create({ name: 'bob' });
    return resource.update({ name: 'taken' });
  };

  test('does not advise a checkpoint that the handler has, and its rollback does not warn again', async () => {
    const renamed = await rename({});

    expect(listWarnings(renamed)).toEqual(['apply threw. If it had already created anything, that is orphaned.']);
    expect(listWarnings(renamed.rollback!)).toEqual([]);
  });

  test('is rolled back with a warning by an execution environment that has not seen it', async () => {
    const { rollback } = await rename({ coldStart: true });

    expect(listWarnings(rollback!)).toEqual([expect.stringContaining('interrupted replacement')]);
  });
});

test('an interrupted apply without delete reports no orphans', async () => {
  const resource = new LocalResource(defineHandler({ apply: async () => process.exit(1) }));

  const created = await resource.create({});

  expect(created.status).toBe('FAILED');
  expect(JSON.stringify(created.logs)).not.toContain('orphaned');
});

test('a failed first apply can be retried without a rollback, with the same ID', async () => {
  const { calls, apply } = record();
  const resource = new LocalResource(defineHandler({ apply }), { rollback: false });

  await resource.create({ name: 'a', fails: true });
  const { physicalResourceId: id } = await resource.create({ name: 'a' });

  expect(calls).toEqual([`apply ${id} a`, `apply ${id} a`]);
});

test('checkpoint deletes a new thing after a failure, but never an existing one', async () => {
  const { calls, apply, remove } = record();
  const handler = defineHandler({
    apply: async (request) => {
      await request.checkpoint('first', (id) => id);
      return apply(request);
    },
    delete: remove,
  });
  const resource = new LocalResource(handler);
  await resource.create({});

  await resource.update({ fails: true });
  expect(calls).not.toContain('delete first');

  await new LocalResource(handler).create({ fails: true });
  expect(calls).toContain('delete first');
});

describe('an apply that returns another ID', () => {
  test('every time keeps the first ID, so that delete does not hit the live thing', async () => {
    const { calls, apply, remove } = record(() => `run-${calls.length}`);
    const resource = new LocalResource(defineHandler({ apply, delete: remove }));
    await resource.create({ name: 'a' });

    const updated = await resource.update({ name: 'b' });
    await resource.update({ name: 'c', fails: true });

    expect(updated).toMatchObject({ status: 'SUCCESS', physicalResourceId: 'run-1', outputs: { name: 'b' } });
    expect(listWarnings(updated)).toEqual([expect.stringContaining('"run-1" is kept')]);
    expect(calls).toEqual(['a', 'b', 'c', 'b'].map((name) => expect.stringMatching(`^apply .* ${name}$`)));
  });

  test('that is built from a property fails, names the property, and is rolled back', async () => {
    const { calls, apply, remove } = record(byName);
    const resource = new LocalResource(defineHandler({ apply, delete: remove }));
    await resource.create({ name: 'bob' });

    const updated = await resource.update({ name: 'alice' });

    expect(updated.reason).toContain(
      'apply returned the ID "user/alice" for "user/bob", because name has changed. Nothing was deleted. If ' +
        '"user/alice" is a separate thing, add name to replaceOn. Otherwise, return the same ID every time, or none.',
    );
    expect(calls.slice(1)).toEqual(['apply user/bob alice', 'apply user/bob bob']);
    expect(await resource.update({ name: 'bob', size: 2 })).toMatchObject({ status: 'SUCCESS' });
  });

  test('changes the ID without a warning, if the handler has no delete', async () => {
    const resource = new LocalResource(defineHandler({ apply: record(byName).apply }));
    await resource.create({ name: 'bob' });

    const updated = await resource.update({ name: 'alice' });

    expect(updated).toMatchObject({ status: 'SUCCESS', physicalResourceId: 'user/alice' });
    expect(listWarnings(updated)).toEqual([]);
  });
});

test('apply works with a contract, poll and defineHandlers', async () => {
  const job = defineResource({
    resourceType: 'Custom::Job',
    properties: z.object({ size: z.int().default(1) }),
    outputs: { size: 'number' },
  });
  const handler = defineHandler(job, {
    apply: ({ properties }) => ({ pending: properties.size }),
    poll: ({ pending }) => ({ outputs: { size: pending } }),
  });
  const resource = new LocalResource(defineHandlers(handler), { resourceType: job.resourceType });

  expect((await resource.create({})).outputs).toEqual({ size: '1' });
  expect((await resource.update({ size: 2 })).outputs).toEqual({ size: '2' });
});

test('the methods of a class keep their `this`', async () => {
  class Job {
    readonly #state = 'done';
    apply() {
      return { pending: this.#state };
    }

    poll() {
      return { outputs: { state: this.#state } };
    }
  }

  expect((await new LocalResource(defineHandler(new Job())).create({})).outputs).toEqual({ state: 'done' });
});
