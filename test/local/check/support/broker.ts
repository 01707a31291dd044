/** A message broker whose queues have unique names, and a handler for it into which one bug can be planted. */
import { createClient } from './client';
import { defineHandler, type LambdaHandler } from '../../../../lambda/runtime';
import { HttpService, type ServiceRequest, type ServiceResponse } from '../../../support/fakes/http-service';

export class Broker extends HttpService {
  readonly queues = new Map<string, Readonly<Record<string, unknown>>>();

  protected respond({ method, url, body }: ServiceRequest): ServiceResponse {
    const name = url.pathname.slice(1);
    const queue = this.queues.get(name);
    if (method === 'POST' && queue !== undefined) return { status: 409, body: `${name} already exists` };
    if (method !== 'POST' && queue === undefined) return { status: 404, body: `${name} does not exist` };
    if (method === 'DELETE') this.queues.delete(name);
    else if (method !== 'GET') {
      const revision = Number(queue?.revision ?? 0) + 1;
      this.queues.set(name, { name, days: 4, ...queue, ...body, revision, changedAt: new Date().toISOString() });
    }
    return { status: 200, body: this.queues.get(name) };
  }
}

export const QUEUES = [
  { name: 'orders', note: 'urgent' },
  { name: 'orders', days: 9 },
  { name: 'refunds', days: 9 },
];

export const QUEUE_BUGS = [
  'delete throws for a missing queue',
  'create adopts any queue with the name',
  'update does not clear a removed property',
  'the name is not in replaceOn',
  'the mark is compared with the UUID of the stack',
  'update does not await its call',
  'create deletes the queue that it replaces',
  'create does not adopt its own queue',
  'delete does not test the mark',
  'delete only looks at the queue',
  'read throws for a missing queue',
] as const;
export type QueueBug = (typeof QUEUE_BUGS)[number];

export function createQueueHandler(broker: Broker, bug?: QueueBug): LambdaHandler {
  const { call, find } = createClient(broker);
  const toSettings = ({ note, days = 4 }: Readonly<Record<string, unknown>>) => ({
    days,
    note: bug === 'update does not clear a removed property' ? note : (note ?? null),
  });
  const toOutputs = ({ name, revision }: Readonly<Record<string, unknown>>) => ({ url: `amqp://${name}`, revision });
  return defineHandler({
    replaceOn: bug === 'the name is not in replaceOn' ? [] : ['name'],
    create: async ({ properties, oldProperties, owner, owns }) => {
      const name = String(properties.name);
      const found = bug === 'create does not adopt its own queue' ? undefined : await find(name);
      const isOurs =
        bug === 'the mark is compared with the UUID of the stack' ? found?.owner === owner : owns(found?.owner);
      const adopts = found !== undefined && (isOurs || bug === 'create adopts any queue with the name');
      const queue = await call(adopts ? 'PATCH' : 'POST', name, { ...toSettings(properties), owner });
      if (bug === 'create deletes the queue that it replaces' && oldProperties.name !== undefined) {
        await call('DELETE', String(oldProperties.name));
      }
      return { physicalResourceId: name, outputs: toOutputs(queue) };
    },
    read: async ({ physicalResourceId: name, owns }) => {
      const queue = await (bug === 'read throws for a missing queue' ? call('GET', name) : find(name));
      return queue && owns(queue.owner) ? { outputs: toOutputs(queue), properties: { name } } : undefined;
    },
    update: async ({ physicalResourceId: name, properties }) => {
      if (bug !== 'update does not await its call') {
        return { outputs: toOutputs(await call('PATCH', name, toSettings(properties))) };
      }
      const outputs = toOutputs(await call('GET', name));
      call('PATCH', name, toSettings(properties)).catch(() => undefined);
      return { outputs };
    },
    delete: async ({ physicalResourceId: name, owns }) => {
      const queue = await (bug === 'delete throws for a missing queue' ? call('GET', name) : find(name));
      if (queue === undefined || bug === 'delete only looks at the queue') return;
      if (owns(queue.owner) || bug === 'delete does not test the mark') await call('DELETE', name);
    },
  });
}
