/**
 * A stack in an emulator's CloudFormation. Each resource gets its own, named after the local stack and the logical ID.
 *
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/CommonParameters.html
 */
import { setTimeout as delay } from 'node:timers/promises';
import { ResourceRequest } from '../resource-provider';
import { readElement } from './xml';
import { sha256 } from '../../../../src/wire/hash';
import { toRecord, tryParseJson } from '../../../shared/json';
import { toValueObject, Value, ValueObject } from '../../template/value';

const POLL_MS = 25;

/** The limit for stack names: https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_CreateStack.html */
const MAX_NAME_LENGTH = 128;
const HASH_LENGTH = 8;

/** The logical ID of the stack's only resource. */
const RESOURCE = 'Resource';

/** The emulator rejected a request. An emulator that cannot be reached causes a plain `Error` instead. */
export class EmulatorRejection extends Error {}

/** @throws the error itself, unless it is a rejection by the emulator */
export function describeRejection(error: unknown, what: 'resource' | 'deletion'): string {
  if (error instanceof EmulatorRejection) return `The emulator rejected the ${what}: ${error.message}`;
  throw error;
}

/** Identifies a resource's stack in the emulator. */
export interface EmulatedResource {
  readonly stack: Pick<ResourceRequest['stack'], 'stackName' | 'nameInEmulator' | 'region'>;
  readonly logicalId: string;
}

/** A resource, as the emulator receives it. */
export interface Declaration {
  readonly Type: string;
  readonly Properties: ValueObject;
  readonly UpdateReplacePolicy?: 'Retain';
}

/** The outputs of the stack. A later command reads them, so do not rename them. */
export interface Outputs {
  /** The resource's ID in the emulator. It is absent if the emulator has skipped the type or an update. */
  readonly Ref?: string;
  /**
   * The resource's ID in the local stack. It outlives a skipped update.
   *
   * @default - `Ref`
   */
  readonly PhysicalId?: string;
  /** The name for a resource that needs one. Versions before 0.5.0 left that to the emulator. */
  readonly GeneratedName?: string;
  /** The resource's type, and the name that it is declared with. */
  readonly GivenName?: string;
  /** The URL of the state file that owns the resource. Versions before 0.5.0 did not record it. */
  readonly StateFile?: string;
  /** The values that the last deployment asked for. */
  readonly [attribute: `Attribute${number}`]: string | undefined;
}

/** Calls CloudFormation, and returns the body of the response even if it is an error. */
type Call = (action: string, parameters: Readonly<Record<string, string>>) => Promise<string>;

export class EmulatorStack {
  /** @param closing ends every wait */
  constructor(
    public readonly name: string,
    private readonly call: Call,
    private readonly closing: AbortSignal,
  ) {}

  /** @returns undefined if the emulator reports that the stack does not exist */
  async read(): Promise<Outputs | undefined> {
    const description = await this.call('DescribeStacks', { StackName: this.name });
    const isGone = /<ErrorResponse.*does not exist|<StackStatus>DELETE_COMPLETE</s.test(description);
    return isGone ? undefined : parseOutputs(description);
  }

  /** @returns the resource as it was last deployed, or undefined if the emulator has not created it */
  async readResource(): Promise<Declaration | undefined> {
    if (findPhysicalId(await this.read()) === undefined) return undefined;

    const body = readElement(await this.call('GetTemplate', { StackName: this.name }), 'TemplateBody');
    const { Type, Properties } = toRecord(toRecord(toRecord(tryParseJson(body ?? '')).Resources)[RESOURCE]);
    return { Type: String(Type), Properties: toValueObject(Properties) };
  }

  /**
   * Creates or updates the stack.
   *
   * @param outputs its outputs besides `Ref`
   * @throws EmulatorRejection
   */
  async deploy(resource: Declaration, outputs: Readonly<Record<string, Value | undefined>>): Promise<Outputs> {
    const all = Object.entries({ ...outputs, Ref: { Ref: RESOURCE } }).filter(([, value]) => value !== undefined);
    const template = {
      Resources: { [RESOURCE]: resource },
      Outputs: Object.fromEntries(all.map(([name, value]) => [name, { Value: value }])),
    };
    const parameters = {
      StackName: this.name,
      TemplateBody: JSON.stringify(template),
      'Capabilities.member.1': 'CAPABILITY_NAMED_IAM',
    };

    const created = await this.call('CreateStack', parameters);
    // A service's `ResourceAlreadyExistsException` is about the resource.
    const response = /\bAlreadyExistsException/.test(created) ? await this.call('UpdateStack', parameters) : created;

    // The status may still be that of an earlier request, which has asked for a missing attribute.
    if (response.includes('No updates are to be performed')) return (await this.read()) ?? {};
    if (!/<(Create|Update)StackResponse/.test(response)) throw new EmulatorRejection(readError(response));
    return parseOutputs(await this.wait());
  }

  /** @throws EmulatorRejection */
  async delete(): Promise<void> {
    const response = await this.call('DeleteStack', { StackName: this.name });
    if (response.includes('<ErrorResponse')) throw new EmulatorRejection(readError(response));
    await this.wait();
  }

  /**
   * Waits until the stack has no operation in progress.
   *
   * @returns the stack's description, which is empty if the stack was deleted
   * @throws EmulatorRejection if the operation failed
   */
  private async wait(): Promise<string> {
    for (;;) {
      const description = await this.call('DescribeStacks', { StackName: this.name });
      const status = readElement(description, 'StackStatus') ?? 'DELETE_COMPLETE';
      if (!status.endsWith('_IN_PROGRESS')) {
        if (/^(CREATE|UPDATE|DELETE)_COMPLETE$/.test(status)) return description;

        const reason = await this.findFailureReason();
        // Nothing was created, and the failed stack would block the next attempt.
        if (/^(CREATE_FAILED|ROLLBACK_)/.test(status)) {
          await this.call('DeleteStack', { StackName: this.name });
          await this.wait();
        }
        throw new EmulatorRejection(reason);
      }

      await delay(POLL_MS, undefined, { signal: this.closing });
    }
  }

  private async findFailureReason(): Promise<string> {
    const events = (await this.call('DescribeStackEvents', { StackName: this.name })).split('<member>');
    const failed = events.filter((event) => /<ResourceStatus>\w+_FAILED</.test(event)).at(-1) ?? '';
    return readElement(failed, 'ResourceStatusReason') ?? 'The emulator gave no reason.';
  }
}

export function deriveStackName({ stack, logicalId }: EmulatedResource): string {
  const name = `${stack.nameInEmulator ?? stack.stackName}-${logicalId}`;
  if (name.length <= MAX_NAME_LENGTH) return name;
  return `${name.slice(0, MAX_NAME_LENGTH - HASH_LENGTH - 1)}-${sha256(name).slice(0, HASH_LENGTH)}`;
}

/** Returns the value of an output that reads an attribute of the resource. */
export function toGetAtt(attribute: string): Value {
  return { 'Fn::GetAtt': [RESOURCE, attribute] };
}

export function findPhysicalId(outputs: Outputs | undefined): string | undefined {
  return outputs?.PhysicalId ?? outputs?.Ref;
}

function readError(response: string): string {
  if (response.includes('<ErrorResponse')) return readElement(response, 'Message') ?? response;
  // moto passes on the error of the resource's own service, in that service's format.
  const { message } = toRecord(tryParseJson(response));
  if (typeof message === 'string') return message;
  return 'The emulator failed on this resource, or does not emulate CloudFormation.';
}

function parseOutputs(description: string): Outputs {
  return Object.fromEntries(
    description.split('<member>').flatMap((member): [string, string][] => {
      const [name, value] = [readElement(member, 'OutputKey'), readElement(member, 'OutputValue')];
      return name === undefined || value === undefined ? [] : [[name, value]];
    }),
  );
}
