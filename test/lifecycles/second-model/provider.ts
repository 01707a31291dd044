/** The model of Lambda. It runs the function, and treats its processes as Lambda's documentation describes. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bucketObjects } from './objects';
import { defineHandlers, type Fault, type Definitions, type Version, type World } from './world';
import { respond } from '../../../lambda/responder/respond';
import type { HandlerDefinition } from '../../../lambda/runtime/methods/definition';
import { LastUpdates } from '../../../lambda/runtime/process/last-updates';
import { invoke } from '../../../lambda/runtime/request/invoke';
import { ResponseCache } from '../../../lambda/runtime/request/response-cache';
import { createLogger } from '../../../lambda/shared/logger';
import { Secrets, RegisteredSecrets } from '../../../lambda/shared/secrets';
import { aFailure } from '../../support/records';
import { aContext, type RequestEvent } from '../../support/requests';

export interface Response {
  readonly Status: 'SUCCESS' | 'FAILED';
  readonly PhysicalResourceId: string;
  readonly Reason?: string;
}

/** The `/tmp` folder of the execution environment, and that of a second environment. */
const FOLDER = mkdtempSync(join(tmpdir(), 'environment-'));
const ELSEWHERE = join(FOLDER, 'none');

const KILLED = 'RequestId: inv-1 Error: Runtime exited with error: signal: killed';

export class Provider {
  private readonly bucketObjects: HandlerDefinition;
  private definitions: Definitions = new Map();
  private responseCache = new ResponseCache();

  /** @param isCold whether each request runs in a new execution environment */
  constructor(
    private readonly world: World,
    private readonly isCold = false,
  ) {
    this.bucketObjects = bucketObjects(world);
  }

  deploy(version: Version): void {
    this.definitions = new Map([...defineHandlers(version, this.world), ['Custom::BucketObject', this.bucketObjects]]);
    this.responseCache = new ResponseCache();
    rmSync(FOLDER, { recursive: true });
    mkdirSync(FOLDER);
  }

  /** @returns the first response, because CloudFormation ignores later ones */
  async respondTo(event: RequestEvent, fault?: Fault): Promise<Response> {
    const { world, definitions } = this;
    const responses: Response[] = [];
    const take = (body: string) => {
      responses.push(JSON.parse(body));
      return 200;
    };
    const write = (line: string) => {
      const { level, message, rules } = JSON.parse(line);
      if (level !== 'info' || rules) world.words.push(`${String(event.LogicalResourceId)}: ${message} ${rules ?? ''}`);
    };
    let isKilled = false;
    const killed = new Promise<void>((resolve) => {
      world.crash = () => {
        isKilled = true;
        resolve();
      };
    });
    const run = async (responseCache: ResponseCache, folder: string) =>
      invoke(event, aContext(), {
        responseCache,
        lastUpdates: new LastUpdates(folder),
        registeredSecrets: new RegisteredSecrets(),
        findDefinition: (type) => definitions.get(type)!,
        put: async (_url, { body }) => (isKilled ? 200 : take(body)),
        write: (line) => {
          if (!isKilled) write(line);
        },
        endProcess: async () => {
          this.responseCache = new ResponseCache();
        },
        isInTest: false,
        isLocal: false,
        now: Date.now,
        sleep,
      });

    if (this.isCold) this.responseCache = new ResponseCache();
    const { responseCache } = this;
    const folder = this.isCold ? ELSEWHERE : FOLDER;
    const second = fault === 'twice at once' && run(new ResponseCache(), ELSEWHERE);
    await Promise.race([killed, Promise.all([run(responseCache, folder), second])]);
    // The same event may be delivered again:
    // https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
    if (fault === 'twice') await run(responseCache, folder);
    if (isKilled) {
      this.responseCache = new ResponseCache();
      jest.advanceTimersByTime(60_000); // Expire the timers of the killed process.
      // Lambda sends the invocation record to the responder:
      // https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html
      await respond(aFailure(event, 'Runtime.ExitError', KILLED), aContext(), {
        put: async (_url, { body }) => take(body),
        log: createLogger({ write, secrets: new Secrets() }),
        foreignSenders: false,
        pollLater: async () => {},
        now: Date.now,
        sleep,
      });
    }
    return responses[0]!;
  }
}

/** Lasts as long as several changes to the world, regardless of the machine's speed. */
async function sleep(): Promise<void> {
  for (let turns = 0; turns < 20; turns += 1) await new Promise((resolve) => void setImmediate(resolve));
}
