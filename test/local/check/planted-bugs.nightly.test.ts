/** Plants typical bugs in two handlers, one at a time. Their services run on loopback. */
import { Broker, createQueueHandler, QUEUES, type QueueBug } from './support/broker';
import { check, skipAllBut } from './support/run';
import { createHookHandler, HOOKS, Webhooks, type HookBug } from './support/webhooks';
import type { RuleName } from '../../../local';
import { AFTER_REJECTION } from '../../../local/check/play/clean-up';
import { watchPromises } from '../../support/promise-watch';

watchPromises();

let broker: Broker;
let webhooks: Webhooks;
beforeEach(async () => {
  [broker, webhooks] = await Promise.all([new Broker().start(), new Webhooks().start()]);
  jest.spyOn(process, 'emitWarning').mockReturnValue();
});
afterEach(async () => Promise.all([broker.close(), webhooks.close()]));

const observeQueue = (id: string) => broker.queues.get(id);
const observeHook = (id: string) => webhooks.hooks.get(id);

describe.each([
  ['with observe', true],
  ['with only examples', false],
])('%s', (_name, observes) => {
  test('the correct handlers break no rule, and nothing remains', async () => {
    const queue = await check(createQueueHandler(broker), {
      examples: QUEUES,
      observe: observes ? observeQueue : undefined,
    });
    const hook = await check(createHookHandler(webhooks), {
      examples: HOOKS,
      observe: observes ? observeHook : undefined,
    });

    expect(queue).toMatchObject({ broken: [], skipped: [], leftovers: [], warnings: [], report: '' });
    expect(hook).toMatchObject({ broken: [], skipped: [{ rule: 'read' }], leftovers: [] });
    expect(hook.warnings).toEqual([expect.stringContaining('Add `read`')]);
    expect((hook.caveat ?? AFTER_REJECTION) === AFTER_REJECTION).toBe(observes);
    expect([broker.queues.size, webhooks.hooks.size]).toEqual([0, 0]);
  });

  // The last column is whether the check finds the bug without `observe`. To save time, the other rules are skipped.
  test.each<[QueueBug, RuleName, boolean]>([
    ['delete only looks at the queue', 'delete', true],
    ['delete throws for a missing queue', 'repeated-delete', true],
    ['read throws for a missing queue', 'read', true],
    ['update does not clear a removed property', 'update', false],
    ['the name is not in replaceOn', 'update', true],
    ['create deletes the queue that it replaces', 'rollback', true],
    ['create does not adopt its own queue', 'interrupted-create', true],
    ['the mark is compared with the UUID of the stack', 'recreated-stack', true],
    ['create adopts any queue with the name', 'ownership', true],
    ['delete does not test the mark', 'late-delete', true],
    ['update does not await its call', 'await', true],
  ])('queues: %s', async (bug, rule, isFoundWithout) => {
    const skip = rule === 'await' ? skipAllBut(rule, 'missing-thing', 'failed-update') : skipAllBut(rule);
    const observe = observes ? observeQueue : undefined;

    const { rules, leftovers } = await check(createQueueHandler(broker, bug), { examples: QUEUES, observe, skip });

    expect(rules).toEqual(observes || isFoundWithout ? [rule] : []);
    expect(leftovers).toEqual([...broker.queues.keys()].map((name) => expect.stringContaining(name)));
    expect(broker.queues.size).toBe(rule === 'delete' ? 1 : 0);
  });

  test.each<[HookBug, RuleName, boolean]>([
    ['create does not look for an earlier webhook', 'repeated-create', true],
    ['update omits an output', 'update', true],
    ['update returns the outputs from before the change', 'update', true],
    ['update only adds events', 'update', false],
    ['update skips a value of false', 'update', false],
    ['update ignores a missing webhook', 'missing-thing', false],
  ])('webhooks: %s', async (bug, rule, isFoundWithout) => {
    const options = { examples: HOOKS, observe: observes ? observeHook : undefined, skip: skipAllBut(rule) };

    const { rules, report } = await check(createHookHandler(webhooks, bug), options);

    expect(rules).toEqual(observes || isFoundWithout ? [rule] : []);
    expect(webhooks.hooks.size).toBe(0);
    expect(webhooks.secrets.filter((secret) => report.includes(secret))).toEqual([]);
  });
});
