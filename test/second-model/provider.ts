/** Lambda's part: it runs the function, and does to its processes what Lambda's documentation tells. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bucketObjects } from './objects';
import { kindsOf, type Fault, type Kinds, type Version, type World } from './world';
import { respond } from '../../lambda/responder/respond';
import { invoke } from '../../lambda/runtime/invoke';
import { PastAnswers } from '../../lambda/runtime/protocol/past-answers';
import { LastUpdates } from '../../lambda/runtime/update/last-updates';
import type { HandlerDefinition } from '../../lambda/runtime/work/kind';
import { createLogger } from '../../lambda/shared/logger';
import { Secrets } from '../../lambda/shared/secrets';
import { aFailure } from '../support/records';
import { aContext, type RequestEvent } from '../support/requests';

export interface Answer {
  readonly Status: 'SUCCESS' | 'FAILED';
  readonly PhysicalResourceId: string;
  readonly Reason?: string;
}

/** The folder `/tmp` of an execution environment, and that of another one. */
const FOLDER = mkdtempSync(join(tmpdir(), 'environment-'));
const ELSEWHERE = join(FOLDER, 'none');

const KILLED = 'RequestId: inv-1 Error: Runtime exited with error: signal: killed';

export class Provider {
  private readonly bucketObjects: HandlerDefinition;
  private kinds: Kinds = new Map();
  private pastAnswers = new PastAnswers();

  /** @param isCold whether each request meets a new environment */
  constructor(
    private readonly world: World,
    private readonly isCold = false,
  ) {
    this.bucketObjects = bucketObjects(world);
  }

  deploy(version: Version): void {
    this.kinds = new Map([...kindsOf(version, this.world), ['Custom::BucketObject', this.bucketObjects]]);
    this.pastAnswers = new PastAnswers();
    rmSync(FOLDER, { recursive: true });
    mkdirSync(FOLDER);
  }

  /** @returns the first answer, since CloudFormation waits for no other */
  async answerTo(event: RequestEvent, fault?: Fault): Promise<Answer> {
    const { world, kinds } = this;
    const answers: Answer[] = [];
    const take = (body: string) => {
      answers.push(JSON.parse(body));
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
    const run = async (pastAnswers: PastAnswers, folder: string) =>
      invoke(event, aContext(), {
        pastAnswers,
        lastUpdates: new LastUpdates(folder),
        kindOf: (type) => kinds.get(type)!,
        put: async (_url, { body }) => (isKilled ? 200 : take(body)),
        write: (line) => {
          if (!isKilled) write(line);
        },
        endProcess: async () => {
          this.pastAnswers = new PastAnswers();
        },
        isInTest: false,
        isLocal: false,
        now: Date.now,
        sleep,
      });

    if (this.isCold) this.pastAnswers = new PastAnswers();
    const { pastAnswers } = this;
    const folder = this.isCold ? ELSEWHERE : FOLDER;
    const second = fault === 'twice at once' && run(new PastAnswers(), ELSEWHERE);
    await Promise.race([killed, Promise.all([run(pastAnswers, folder), second])]);
    // https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html: the same event may
    // come again.
    if (fault === 'twice') await run(pastAnswers, folder);
    if (isKilled) {
      this.pastAnswers = new PastAnswers();
      jest.advanceTimersByTime(60_000); // what the runtime still waits for is over
      // https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html: the responder is
      // told.
      await respond(aFailure(event, 'Runtime.ExitError', KILLED), aContext(), {
        put: async (_url, { body }) => take(body),
        log: createLogger({ write, secrets: new Secrets() }),
        foreignSenders: false,
        pollLater: async () => {},
        now: Date.now,
        sleep,
      });
    }
    return answers[0]!;
  }
}

/** As long as some changes of the world take, however fast the machine is. */
async function sleep(): Promise<void> {
  for (let turns = 0; turns < 20; turns += 1) await new Promise((resolve) => void setImmediate(resolve));
}
