/** An execution environment without a server or a deadline: the test chooses when a request is interrupted. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PhysicalResourceRequest } from '../../../lambda/runtime';
import type { HandlerDefinition } from '../../../lambda/runtime/methods/definition';
import { LastUpdates } from '../../../lambda/runtime/process/last-updates';
import { Operation } from '../../../lambda/runtime/request/operation';
import { createLogger } from '../../../lambda/shared/logger';
import { computeTimetable } from '../../../lambda/shared/protocol/deadline';
import { expectRequest, parseRequest, type CustomResourceRequest } from '../../../lambda/shared/protocol/request';
import type { Response } from '../../../lambda/shared/protocol/response';
import { RegisteredSecrets, Secrets } from '../../../lambda/shared/secrets';
import { aContext, aSignedUrl, type aCreate } from '../../support/requests';
import { aHandler } from '../../support/runtime';

export type Handlers = Partial<HandlerDefinition['handlers']>;

export class Environment {
  readonly lastUpdates = new LastUpdates(mkdtempSync(join(tmpdir(), 'environment-')));
  /** The IDs that `delete` has received. */
  readonly deleted: string[] = [];
  /** The messages of the warnings and errors in the log. */
  readonly alerts: string[] = [];
  /** Does to the current request what its deadline would. A method that calls it goes on, as a slow one does. */
  interrupt = (): void => {};

  /** Resolves when the methods have finished, also after an interruption. `replaceOn` is the property `name`. */
  async handle(request: CustomResourceRequest, methods: Handlers, more: Omit<HandlerDefinition, 'handlers'> = {}) {
    const remove = (deletion: PhysicalResourceRequest): unknown => {
      this.deleted.push(deletion.physicalResourceId);
      return methods.delete?.(deletion);
    };
    const lambdaContext = aContext();
    const { deadline, waitingTime } = computeTimetable(request, lambdaContext, Date.now());
    const secrets = new Secrets(new RegisteredSecrets());
    const controller = new AbortController();
    const operation = new Operation({
      ...{ request, lambdaContext, secrets, lastUpdates: this.lastUpdates, signal: controller.signal, isLocal: false },
      ...{ deadline: new Date(deadline), waitingTime, now: Date.now, sleep: async () => {} },
      definition: { handlers: { replaceOn: ['name'], ...aHandler({ ...methods, delete: remove }) }, ...more },
      log: createLogger({ write: (line) => this.noteAlert(JSON.parse(line)), secrets, requestId: undefined }),
    });
    let interrupted: Response | undefined;
    this.interrupt = () => {
      controller.abort();
      interrupted = operation.interrupt(new Error('timed out'));
    };

    const running = operation.run();
    return running.catch(async (error: unknown) => {
      await operation.cleanUpAfter(running);
      return interrupted ?? Promise.reject(error);
    });
  }

  private noteAlert({ level, message }: Readonly<Record<string, string>>): void {
    if (level !== 'info') this.alerts.push(String(message));
  }
}

/** @param build a builder of requests, such as `aCreate` */
export function aParsedRequest(build: typeof aCreate, fields: object = {}): CustomResourceRequest {
  const request = parseRequest(build({ ResponseURL: aSignedUrl('https://s3.example'), ...fields }));
  expectRequest(request);
  return request;
}

/** A `read` that finds the things with these IDs. */
export const finds =
  (...ids: string[]) =>
  ({ physicalResourceId }: PhysicalResourceRequest) =>
    ids.includes(physicalResourceId) ? {} : undefined;
