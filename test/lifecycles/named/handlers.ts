/** Runs the handler of a design in TypeScript. ../../runtimes/python/named.fuzz.test.ts runs it in Python. */
import { cpSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clock } from './clock';
import type { Api, Call } from './service';
import type { Design } from './story';
import { defineHandler, defineNamedHandler, type Properties, type ResourceRequest } from '../../../lambda/runtime';
import type { DefinedHandler } from '../../../lambda/runtime/define/define-handler';
import { LastUpdates } from '../../../lambda/runtime/process/last-updates';
import type { Put } from '../../../lambda/shared/protocol/put';
import { aRuntime } from '../../support/runtime';

/** What one invocation can reach. */
export interface Surroundings {
  readonly api: Api;
  readonly put: Put;
  warn(message: string): void;
}

/** A process in an execution environment, which handles one invocation at a time. */
export interface Environment {
  /** @returns the function's result */
  invoke(event: object, surroundings: Surroundings): Promise<unknown>;
  /** Returns a new process, which finds /tmp as it is now. */
  restart(): Environment;
}

export type Language = (design: Design) => Environment;

type Request = Pick<ResourceRequest, 'requestType' | 'owner' | 'shortOwner' | 'owns'> & {
  readonly properties: Partial<Properties>;
};

function createMethods({ hasMark, overwrites, hasShortMark, marksLater, polls, marksInPoll }: Design, api: Api) {
  const call = async (action: Call['action'], { properties: { zone, name } }: Request, value?: string) =>
    api({ action, zone: String(zone), name: String(name), value });
  const markName = hasShortMark ? 'shortOwner' : 'owner';
  const chooseMark = (request: Request): string => (hasMark ? request[markName] : '');
  const started = polls ? { pending: 'working' } : undefined;
  const marksLast = hasMark && polls && marksInPoll;

  return {
    find: async (request: Request) => {
      const mark = await call('find', request);
      return typeof mark === 'string' ? { mark } : undefined;
    },
    create: async (request: Request) =>
      call(overwrites ? 'put' : 'create', request, marksLater ? '' : chooseMark(request)),
    configure: async (request: Request) => {
      if (hasMark && !marksLast) await call('mark', request, chooseMark(request));
      await call('resize', request, String(request.properties.size));
      return started;
    },
    remove: async (request: Request) => call('delete', request).then(() => started),
    poll: async (request: Request) => {
      if (!(await call('poll', request, request.requestType))) return started;
      if (marksLast && request.requestType !== 'Delete') await call('mark', request, chooseMark(request));
      return undefined;
    },
  };
}

function defineNamed(design: Design, api: Api): DefinedHandler {
  const { find, create, configure, remove, poll } = createMethods(design, api);
  return defineNamedHandler({
    replaceOn: design.replaceOn,
    hasMark: design.hasMark,
    find,
    apply: async (request, found) => {
      if (found === undefined) await create(request);
      return configure(request);
    },
    delete: remove,
    deleteUnknown: design.deletesUnknown ? 'delete' : undefined,
    poll,
  });
}

/** It tests the mark in each method, and never polls. */
function defineHandWritten(design: Design, api: Api): DefinedHandler {
  const { find, create, configure, remove } = createMethods(
    { ...design, hasMark: true, overwrites: false, marksLater: false, polls: false },
    api,
  );
  const isOwn = async (request: Request): Promise<boolean> => request.owns((await find(request))?.mark);

  return defineHandler({
    replaceOn: design.replaceOn,
    apply: async (request) => {
      const id = design.handWrittenId === 'name' ? String(request.properties.name) : request.physicalResourceId;
      const found = await find(request);
      if (found && !request.owns(found.mark)) throw new Error('The name is taken.');
      if (!found) await request.checkpoint(create(request), () => id);
      await configure(request);
      return { physicalResourceId: id };
    },
    read: async (request) => ((await isOwn(request)) ? {} : undefined),
    delete: async (request) => {
      if (await isOwn(request)) await remove(request);
    },
  });
}

const createFolder = (): string => mkdtempSync(join(tmpdir(), 'environment-'));

export function startTypeScript(design: Design, folder = createFolder()): Environment {
  let current: Surroundings;
  const define = design.handWrittenId ? defineHandWritten : defineNamed;
  const { kind: definition } = define(design, async (call) => current.api(call));

  const runtime = aRuntime(
    {},
    {
      lastUpdates: new LastUpdates(folder),
      ...(definition && { findDefinition: () => definition }),
      put: async (...sent) => current.put(...sent),
      sleep: async (ms) => clock.wait(ms),
      write: (line) => {
        const { level, message } = JSON.parse(line);
        if (level === 'warn') current.warn(message);
      },
    },
  );

  return {
    invoke: async (event, surroundings) => {
      current = surroundings;
      return runtime.handle(event);
    },
    restart: () => {
      const copy = createFolder();
      cpSync(folder, copy, { recursive: true });
      return startTypeScript(design, copy);
    },
  };
}
