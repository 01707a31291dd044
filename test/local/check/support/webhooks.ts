/** A service that assigns the IDs and secrets of webhooks, and a handler for it into which one bug can be planted. */
import { randomUUID } from 'node:crypto';
import * as z from 'zod';
import { createClient } from './client';
import { defineHandler, type LambdaHandler } from '../../../../lambda/runtime';
import { defineResource } from '../../../../src/contract';
import { HttpService, type ServiceRequest, type ServiceResponse } from '../../../support/fakes/http-service';

export class Webhooks extends HttpService {
  readonly hooks = new Map<string, Readonly<Record<string, unknown>>>();
  /** Every secret that the service has issued. */
  readonly secrets: string[] = [];

  protected respond({ method, url, body }: ServiceRequest): ServiceResponse {
    const id = method === 'POST' ? randomUUID() : url.pathname.slice(1);
    if (id === '') return { status: 200, body: { hooks: [...this.hooks.values()] } };
    if (method === 'POST') {
      this.secrets.push(randomUUID());
      this.hooks.set(id, { id, signature: this.secrets.at(-1) });
    }
    const hook = this.hooks.get(id);
    if (hook === undefined) return { status: 404, body: 'no such webhook' };
    if (method === 'DELETE') this.hooks.delete(id);
    else if (method !== 'GET') this.hooks.set(id, { ...hook, ...body });
    return { status: 200, body: this.hooks.get(id) };
  }
}

export const HOOKS = [
  { target: 'https://a.example.com', events: ['push', 'tag'] },
  { target: 'https://b.example.com', events: ['push'], isActive: false },
];

const webhook = defineResource({
  resourceType: 'Custom::Webhook',
  properties: z.object({ target: z.string(), events: z.array(z.string()), isActive: z.boolean().default(true) }),
  outputs: { target: 'string', signature: 'string?' },
  secretOutputs: ['signature'],
});

export const HOOK_BUGS = [
  'create does not look for an earlier webhook',
  'update omits an output',
  'update returns the outputs from before the change',
  'update only adds events',
  'update ignores a missing webhook',
  'update skips a value of false',
] as const;
export type HookBug = (typeof HOOK_BUGS)[number];

export function createHookHandler(service: Webhooks, bug?: HookBug): LambdaHandler {
  const { call, find } = createClient(service);
  const toOutputs = ({ target, signature }: Readonly<Record<string, unknown>>) => ({
    target: String(target),
    signature: String(signature),
  });
  return defineHandler(webhook, {
    create: async ({ properties, owner, owns }) => {
      const { hooks } = z.object({ hooks: z.array(z.looseObject({ id: z.string() })) }).parse(await call('GET', ''));
      const earlier = hooks.find((hook) => owns(hook.owner) && bug !== 'create does not look for an earlier webhook');
      const hook = await call(earlier ? 'PATCH' : 'POST', earlier?.id ?? '', { ...properties, owner });
      return { physicalResourceId: String(hook.id), outputs: toOutputs(hook) };
    },
    update: async ({ physicalResourceId: id, properties }) => {
      const before = await (bug === 'update ignores a missing webhook' ? find(id) : call('GET', id));
      if (before === undefined) return { outputs: { target: properties.target } };
      const kept = bug === 'update only adds events' ? z.array(z.string()).parse(before.events) : [];
      const isActive = bug === 'update skips a value of false' ? properties.isActive || undefined : properties.isActive;
      const events = [...new Set([...kept, ...properties.events])].reverse();
      const after = await call('PATCH', id, { ...properties, events, isActive });
      if (bug === 'update omits an output') return { outputs: { target: properties.target } };
      return { outputs: toOutputs(bug === 'update returns the outputs from before the change' ? before : after) };
    },
    delete: async ({ physicalResourceId: id }) => find(id, 'DELETE'),
  });
}
