/** The simulator's CloudFormation with the real runtime, both in the test's process. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { parseCodeBlocks } from './code-blocks';
import * as runtime from '../../../lambda/runtime';
import type { DefinedHandler } from '../../../lambda/runtime/define/define-handler';
import type { CustomResourceRequest } from '../../../local/cloudformation/protocol/request';
import type { Variants } from '../../../local/cloudformation/protocol/variants';
import type { ValueObject } from '../../../local/cloudformation/template/value';
import { UNKNOWN } from '../../../src/wire/index';
import { aThing, ScriptedCloud } from '../../local/support/scripted-cloud';
import { aRuntime } from '../../support/runtime';

export const RETAIN = { DeletionPolicy: 'Retain', UpdateReplacePolicy: 'Retain' };

export function readPage(page: string): string {
  return readFileSync(join(__dirname, '../../../docs', page), 'utf8');
}

/** Loads a handler as a page prints it. `api` stands for every module but the runtime. */
export function loadSample(page: string, file: string, api: object): DefinedHandler {
  const block = parseCodeBlocks(readPage(page)).find(({ code }) => code.startsWith(`// ${file}`));
  if (block === undefined) throw new Error(`${page} has no sample named ${file}.`);
  const loaded: { exports: { handler?: DefinedHandler } } = { exports: {} };
  const { code } = transformSync(block.code, { loader: 'ts', format: 'cjs' });
  new Function('module', 'require', code)(loaded, (name: string) => (name.endsWith('/runtime') ? runtime : api));
  return loaded.exports.handler!;
}

/** A custom resource, which waits for its provider's code. */
export const aResource = (properties: Record<string, unknown>, attributes: object = {}) =>
  aThing(properties, { DependsOn: ['Code'], ...attributes });

/** Handles a request, and returns the body of its response. */
export type Process = (request: CustomResourceRequest) => Promise<string>;

/** A provider's code: a handler of the runtime, or any other. */
export type Code = DefinedHandler | { startEnvironment(): Process };

export interface Deployment {
  /** @default - the code of the previous deployment */
  readonly code?: Code;
  /** Another resource fails after all others have finished. */
  readonly siblingFails?: boolean;
  readonly noRollback?: boolean;
  readonly Conditions?: object;
}

export class InProcessStack {
  readonly cloud: ScriptedCloud;
  /** Why the last deployment failed. */
  reason: string | undefined;
  /** The logical ID of a resource, not a custom one, that cannot be rolled back. */
  failsInRollback: string | undefined;
  /** Sees each operation on a resource that is not a custom resource. */
  onOperation: ((logicalId: string, operation: string, properties: ValueObject) => void) | undefined;
  private readonly versions: Code[];
  private version = 0;
  private environment: ((request: CustomResourceRequest) => Promise<unknown>) | undefined;
  private request: CustomResourceRequest | undefined;
  private deployments = 0;

  constructor(code: Code, variants: Partial<Variants> = {}) {
    this.versions = [code];
    this.cloud = new ScriptedCloud((request) => this.invoke(request), {
      ...variants,
      failures: ({ logicalId, operation, phase, properties }) => {
        if (logicalId === this.failsInRollback && phase === 'rollback') return 'access denied';
        this.onOperation?.(logicalId, operation, properties);
        if (logicalId === 'Code' && operation !== 'Delete') this.switchCode(Number(properties.Value));
        const fails = logicalId === 'Sibling' && operation !== 'Delete' && String(properties.Value).endsWith('fails');
        return fails ? 'no capacity' : undefined;
      },
    });
  }

  /** @returns the stack's status */
  async deploy(resources: Record<string, unknown>, { code, siblingFails, noRollback, Conditions }: Deployment = {}) {
    if (code !== undefined) this.versions.push(code);
    const parameter = (Value: string) => ({ Type: 'AWS::SSM::Parameter', Properties: { Type: 'String', Value } });
    const Sibling = {
      ...parameter(`${(this.deployments += 1)} ${siblingFails ? 'fails' : 'succeeds'}`),
      DependsOn: Object.keys(resources),
    };
    this.cloud.rollsBack = noRollback !== true;
    const Code = parameter(String(this.versions.length - 1));
    const { status, reason } = await this.cloud.deploy({
      ...(Conditions && { Conditions }),
      Resources: { Code, ...resources, Sibling },
    });
    this.reason = reason;
    return status;
  }

  /** Call it from a method: Lambda kills the function, and the responder reports that. */
  kill(): never {
    const { request } = this;
    const PhysicalResourceId = request?.RequestType === 'Create' ? UNKNOWN : request?.PhysicalResourceId;
    this.cloud.respond(request, { Status: 'FAILED', Reason: 'ran out of memory', PhysicalResourceId });
    this.environment = undefined;
    throw new Error('This error reaches no one.');
  }

  /** New code always runs in a new execution environment. */
  private switchCode(version: number): void {
    this.version = version;
    this.environment = undefined;
  }

  private invoke(request: CustomResourceRequest): undefined {
    this.request = request;
    this.environment ??= this.startEnvironment(this.versions[this.version]!);
    void this.environment(request);
    return undefined;
  }

  private startEnvironment(code: Code): (request: CustomResourceRequest) => Promise<unknown> {
    if ('startEnvironment' in code) {
      const handle = code.startEnvironment();
      return async (request) => this.cloud.respond(request, await handle(request));
    }
    return aRuntime(
      {},
      {
        findDefinition: () => code.kind!,
        put: async (url, { body }) => {
          this.cloud.respond(
            this.cloud.requests.find(({ ResponseURL }) => ResponseURL === url),
            body,
          );
          return 200;
        },
      },
    ).handle;
  }
}
