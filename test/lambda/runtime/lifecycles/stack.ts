/** A stack with one custom resource: the simulator's CloudFormation, the runtime and the responder. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { renderProperties, VERSIONS, type Declared, type Version } from './contracts';
import type { Fault, Process, Service } from './service';
import { respond } from '../../../../lambda/responder/respond';
import { LastUpdates } from '../../../../lambda/runtime/process/last-updates';
import { invoke } from '../../../../lambda/runtime/request/invoke';
import { ResponseCache } from '../../../../lambda/runtime/request/response-cache';
import { createLogger } from '../../../../lambda/shared/logger';
import type { Put } from '../../../../lambda/shared/protocol/put';
import { Secrets, RegisteredSecrets } from '../../../../lambda/shared/secrets';
import type { CustomResourceRequest } from '../../../../local/cloudformation/protocol/request';
import type { Variants } from '../../../../local/cloudformation/protocol/variants';
import { stripIdSuffix, NOTHING_CREATED } from '../../../../src/wire';
import { aThing, ScriptedCloud } from '../../../local/support/scripted-cloud';
import { aFailure, aSuccess } from '../../../support/records';
import { aContext } from '../../../support/requests';

export interface Circumstances {
  /** Other code has created the first thing, so its physical ID has no fingerprint. */
  readonly isAdopted?: boolean;
  /** The Create has failed, but the stack holds its placeholder ID, and sends an Update for that. */
  readonly isUpdatedAfterFailedCreate?: boolean;
  /** The provider belongs to another stack, so a rollback does not restore its code. */
  readonly isShared?: boolean;
  /** Lambda runs each request in a new execution environment. */
  readonly isCold?: boolean;
}

export type Presence = 'declared' | 'retained' | 'removed';

export interface Deployed {
  readonly hasFailed: boolean;
  /** What the user had to do, if the stack was stuck. */
  readonly remedy?: Remedy;
  /** The rule that decided the last Update that has failed. */
  readonly failedRule?: string;
}

/** What docs/operate/troubleshooting.md advises for a failed rollback, in the order in which the user tries it. */
export type Remedy = 'continue' | 'restore the contract' | 'skip';

const ORIGIN = 'https://cloudformation-custom-resource-response-useast1.s3.amazonaws.com';

/** With a `ServiceTimeout` of a minute, a poll at this time is the last one. */
const LAST_POLL_MS = 48_000;

/** Enough for everything that goes on after a response. */
const TURNS_TO_SETTLE = 5;

export class Stack {
  readonly cloud: ScriptedCloud;
  /** The code of the current deployment, and the code that a rollback restores. */
  #version: Version = VERSIONS.first;
  #stableVersion: Version | undefined;
  #count = 0;
  #failedRule?: string;
  #environment?: { readonly version: Version; readonly folder: string };

  constructor(
    private readonly service: Service,
    private readonly circumstances: Circumstances,
    variants: Partial<Variants>,
  ) {
    const failing: Record<string, Fault> = { Sibling: 'sibling fails', Parallel: 'parallel sibling fails' };
    this.cloud = new ScriptedCloud(undefined, {
      ...variants,
      failures: ({ logicalId, phase }) => {
        // If the fault lets an attempt without rollback pass, its sibling fails.
        const isAttempt = !this.cloud.rollsBack && logicalId === 'Sibling';
        const fails = service.fault !== undefined && (isAttempt || service.fault === failing[logicalId]);
        return fails && phase === 'forward' ? 'no capacity' : undefined;
      },
    });
    this.cloud.script = (request) => void this.#handle(request);
  }

  get physicalId(): string | undefined {
    return this.cloud.describe().resources.Thing?.physicalId;
  }

  /**
   * Deploys with the service's fault. If the rollback fails, does what docs/operate/troubleshooting.md advises.
   *
   * @param attempt is first deployed without rollback, and fails. Then `declared` follows in the same way,
   * without the fault. Only then is the stack rolled back
   */
  async deploy(version: Version, declared: Declared, presence: Presence, attempt?: Declared): Promise<Deployed> {
    const { cloud } = this;
    this.#version = version;
    cloud.events.length = 0;
    cloud.requests.length = 0;
    cloud.rollsBack = attempt === undefined;
    this.#failedRule = undefined;
    let { failed } = await cloud.deploy(this.#renderTemplate(attempt ?? declared, presence));
    this.service.fault = undefined;
    if (attempt && attempt.key !== declared.key) cloud.requests.length = 0;
    if (attempt) ({ failed } = await cloud.deploy(this.#renderTemplate(declared, presence)));
    if (attempt && failed) await cloud.rollback();
    const remedy = await this.#repair();
    for (let turn = 0; turn < TURNS_TO_SETTLE; turn += 1) await takeTurn();
    if (!failed) this.#stableVersion = version;
    return { hasFailed: failed, remedy, failedRule: this.#failedRule };
  }

  close(): void {
    if (this.#environment) rmSync(this.#environment.folder, { recursive: true });
    this.#environment = undefined;
  }

  /** @returns the remedy that has worked, or undefined if none was needed */
  async #repair(): Promise<Remedy | undefined> {
    const { cloud } = this;
    const isStuck = (): boolean => cloud.describe().status === 'UPDATE_ROLLBACK_FAILED';
    if (!isStuck()) return undefined;
    await cloud.continueUpdateRollback();
    if (!isStuck()) return 'continue';
    this.#version = this.#stableVersion ?? this.#version;
    await cloud.continueUpdateRollback();
    if (!isStuck()) return 'restore the contract';
    await cloud.continueUpdateRollback(['Thing']);
    // The manual's limits: an environment that saw only the failed rollback would misjudge the retry.
    this.close();
    return 'skip';
  }

  #renderTemplate(declared: Declared, presence: Presence): object {
    const sibling = { Type: 'AWS::SSM::Parameter', Properties: { Type: 'String', Value: `${(this.#count += 1)}` } };
    if (presence === 'removed') return { Resources: { Sibling: sibling, Parallel: sibling } };
    const policies = presence === 'retained' ? { DeletionPolicy: 'Retain', UpdateReplacePolicy: 'Retain' } : {};
    const Thing = aThing({ ...renderProperties(this.#version, declared), ServiceTimeout: 60 }, policies);
    return { Resources: { Thing, Sibling: { ...sibling, DependsOn: 'Thing' }, Parallel: sibling } };
  }

  async #handle(request: CustomResourceRequest): Promise<void> {
    if (this.circumstances.isUpdatedAfterFailedCreate && request.RequestType === 'Create') {
      return this.cloud.respond(request, { PhysicalResourceId: NOTHING_CREATED });
    }
    const put: Put = async (_url, { body }) => {
      const { PhysicalResourceId: id, ...rest }: { PhysicalResourceId: string } = JSON.parse(body);
      const isAdopted = this.circumstances.isAdopted === true && request.RequestType === 'Create';
      this.cloud.respond(request, { ...rest, PhysicalResourceId: isAdopted ? stripIdSuffix(id) : id });
      return 200;
    };
    this.service.beginRequest();
    await this.#invoke({ ...request, ResponseURL: `${ORIGIN}/key?X-Amz-Signature=${(this.#count += 1)}` }, put);
  }

  /** The folder /tmp. Other code runs in another execution environment. */
  #selectFolder(version: Version): string {
    if (this.circumstances.isCold) return join(tmpdir(), 'does-not-exist');
    if (this.#environment?.version !== version) this.close();
    this.#environment ??= { version, folder: mkdtempSync(join(tmpdir(), 'environment-')) };
    return this.#environment.folder;
  }

  /** Invokes the function in a new process, and then the responder with the record of that invocation. */
  async #invoke(event: object, put: Put): Promise<void> {
    const process: Process = { isAlive: true };
    const isRestored = this.cloud.describe().status.startsWith('UPDATE_ROLLBACK') && !this.circumstances.isShared;
    const version = (isRestored && this.#stableVersion) || this.#version;
    const lastUpdates = new LastUpdates(this.#selectFolder(version));
    const sleep = async (): Promise<void> => {};
    let rule: string | undefined;
    const write = (line: string): void => {
      if (line.includes('"rules"')) rule = JSON.parse(line).rules.at(-1);
    };
    let hoursPassed = 0;
    const waitedMs = 'Poll' in event && this.service.fault === 'polling times out' ? LAST_POLL_MS : 0;
    const returned = await invoke(event, aContext(), {
      findDefinition: () => {
        // Once the work has begun, an hour has passed, so a method that waits is interrupted at once.
        hoursPassed = this.service.fault === 'create times out' ? 1 : 0;
        return { contract: version.contract, handlers: this.service.createMethods(process, version) };
      },
      now: () => Date.now() + waitedMs + hoursPassed * 3_600_000,
      put: async (url, sent) => {
        if (JSON.parse(sent.body).Status === 'FAILED') this.#failedRule = rule;
        return process.isAlive ? put(url, sent) : 200;
      },
      responseCache: new ResponseCache(),
      lastUpdates: Object.assign(new LastUpdates(), {
        forget: lastUpdates.forget.bind(lastUpdates),
        begin: (...request: Parameters<LastUpdates['begin']>) => {
          const note = lastUpdates.begin(...request);
          const record: typeof note.record = (...what) => void (process.isAlive && note.record(...what));
          return { ...note, record };
        },
      }),
      endProcess: sleep,
      registeredSecrets: new RegisteredSecrets(),
      isInTest: false,
      isLocal: false,
      write,
      sleep,
    });
    const record = process.isAlive ? aSuccess(event, returned) : aFailure(event, 'Runtime.ExitError', 'killed');
    await respond(record, aContext(), {
      put,
      sleep,
      now: Date.now,
      foreignSenders: false,
      log: createLogger({ write, secrets: new Secrets() }),
      pollLater: async ({ request }) => {
        // What CloudFormation does in the meantime comes first.
        await takeTurn();
        await this.#invoke(request, put);
      },
    });
  }
}

async function takeTurn(): Promise<void> {
  await new Promise((resolve) => void setImmediate(resolve));
}
