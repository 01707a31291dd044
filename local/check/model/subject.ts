/** What the rules need from a handler, whether it runs in this process or as a locally deployed function. */
import { HandlerApi, isNamed } from './advice';
import { stripIdSuffix } from '../../../src/wire';
import { UnsentRequest } from '../../cloudformation/protocol/request';
import { Outcome } from '../../cloudformation/resources/resource-provider';
import { ValueObject } from '../../cloudformation/template/value';

/** A set of properties for the resource. */
export interface Example {
  /** How the report refers to the example. It does not print the properties, because they may contain secrets. */
  readonly label: string;
  /** The properties as the author wrote them. */
  readonly properties: object;
  /** The properties as CloudFormation sends them. */
  readonly sent: ValueObject;
}

export interface Reply {
  readonly outcome: Outcome;
  /** The lines that the handler logged. JSON objects are parsed. */
  readonly logs: readonly unknown[];
  /** Where the author's code threw, if the request has failed and the reason does not show that. */
  readonly thrownAt?: string;
}

/** The fields of a request that identify the resource. */
export type Resource = Pick<UnsentRequest, 'ServiceToken' | 'ResourceType' | 'StackId' | 'LogicalResourceId'>;

/** A thing as CloudFormation knows it. */
export interface Thing {
  readonly resource: Resource;
  readonly example: Example;
  /** The ID that CloudFormation holds, which may have the runtime's suffix. */
  readonly physicalId: string;
}

/** The members of the runtime's request for `read` that the check may replace. */
export interface ReadRequest {
  readonly properties?: unknown;
  readonly owns?: (mark: unknown) => boolean;
}

/** The handler under test. */
export interface Subject {
  readonly resource: Resource;
  /** Whether the handler evidently deletes nothing, so that its things are meant to stay. */
  readonly lacksDelete: boolean;
  /** Whether it has no `delete`, or an empty one, so that it cannot delete a thing that existed before. */
  readonly neverDeletes: boolean;
  readonly isPython?: boolean;
  /** What the handler is written with. A `defineHandler` behind a wrapper or in another process shows only in its logs. */
  readonly api: HandlerApi;
  /** The risk that `defineHandler` has warned of. */
  readonly warning?: string;
  /** The secret outputs of the handler's contract. Undefined if it has none, or if a wrapper or another process hides it. */
  readonly secretOutputs?: readonly string[];
  /** The outputs that the template reads, if there is a template. Others may be missing after an Update. */
  readonly outputsRead?: readonly string[];
  /** Those of them that the Create must return. For a template file, that excludes conditional reads. */
  readonly outputsRequired?: readonly string[];
  /** Calls the handler's `read` method, if it has one that can be called. For a named handler, it calls `find`. */
  readonly read?: (thing: Thing, adjust?: (request: ReadRequest) => ReadRequest) => Promise<unknown>;
  /** Names an option as the user passes it. */
  nameOption(name: 'observe' | 'ignore' | 'examples'): string;
  /** Shows how to opt out of a rule. */
  formatSkip(rule: string): string;
  /** Shows how to ask for a rule that is otherwise a warning. */
  formatRequire(rule: string): string;
  /** Sends a request, and waits for its final response. */
  send(request: UnsentRequest): Promise<Reply>;
  /**
   * Delivers the last request again, to a runtime that does not remember it.
   *
   * @returns the reason, if that is not possible
   */
  redeliver(): Promise<Reply | string>;
}

export function quote({ physicalId }: Thing): string {
  return JSON.stringify(stripIdSuffix(physicalId));
}

/** Names `observe` or `read` as the author knows it. */
export function nameLookup({ api }: Subject, how: 'observe' | 'read'): string {
  return how === 'read' && isNamed(api) ? 'find' : how;
}

/** Whether `observe` or `read` has found something. */
export function isThing(found: unknown): boolean {
  return found !== undefined && found !== null && found !== false;
}

/** The author's function that looks at a thing. */
export type Observe = (id: string, properties: never) => unknown;
