/**
 * The CloudFormation of an emulator, which makes what functions look for there: one stack for each resource, named after both.
 *
 * By hand, since a client of AWS's would be a dependency: https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/CommonParameters.html
 */
import { setTimeout as delay } from 'node:timers/promises';
import { ResourceDeletion, ResourceRequest, Success } from './resource-provider';
import { sha256 } from '../../../lambda/runtime/text/hash';
import { jsonOrText, membersOf } from '../../json';
import { Value } from '../template/value';

const POLL_MS = 100;
const API_VERSION = '2010-05-15';

/** Of a stack: https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_CreateStack.html */
const MAX_NAME_LENGTH = 128;
const HASH_LENGTH = 8;

/** Stands between the members of an attribute that is a list: outputs are texts. */
const SEPARATOR = '\n';

/** What the emulator answers instead of doing it. Without an emulator at the URL, the error is another one. */
export class EmulatorRefusal extends Error {}

export class Emulator {
  /** @param closing ends every wait */
  constructor(private readonly url: string, private readonly closing: AbortSignal) {}

  /** Makes or changes the resource. @returns what the emulator knows of it @throws EmulatorRefusal */
  async put(resource: ResourceRequest): Promise<Pick<Success, 'physicalId' | 'attributes'>> {
    const read = async (values: readonly Value[]) => this.make(resource, values).catch((error: unknown) => {
      if (error instanceof EmulatorRefusal) return undefined;
      throw error;
    });
    // An attribute that is a list, or unknown to the emulator, fails all: then each is asked for alone.
    const alone = async (value: Value) => (await read([value]))?.outputs[0];
    const attributeOf = (name: string) => ({ name, value: { 'Fn::GetAtt': ['Resource', name] } });
    const wanted = resource.attributesRead.map(attributeOf);
    const whole = wanted.length === 0 ? undefined : await read(wanted.map(({ value }) => value));
    const { physicalId } = whole ?? await this.make(resource, []);
    const attributes: Record<string, Value> = {};
    for (const [index, { name, value }] of wanted.entries()) {
      const text = whole === undefined ? await alone(value) : whole.outputs[index] ?? '';
      const found = text ?? (await alone({ 'Fn::Join': [SEPARATOR, value] }))?.split(SEPARATOR);
      if (found !== undefined) attributes[name] = found;
    }
    return { physicalId, attributes };
  }

  private async make(
    request: ResourceRequest, values: readonly Value[],
  ): Promise<{ readonly physicalId: string; readonly outputs: readonly (string | undefined)[] }> {
    const { stack: { region }, type, properties } = request;
    const stackName = stackNameOf(request);
    const outputs = values.map((value, index) => [`Attribute${index}`, { Value: value }]);
    const template = {
      Resources: { Resource: { Type: type, Properties: properties } },
      Outputs: { Ref: { Value: { Ref: 'Resource' } }, ...Object.fromEntries(outputs) },
    };
    const parameters = {
      'StackName': stackName, 'TemplateBody': JSON.stringify(template), 'Capabilities.member.1': 'CAPABILITY_NAMED_IAM',
    };
    const created = await this.call('CreateStack', region, parameters);
    const changed = created.includes('AlreadyExistsException') ? await this.call('UpdateStack', region, parameters) : created;
    if (!changed.includes('No updates are to be performed')) throwIfRefused(changed);
    if (!/<(Create|Update)StackResponse|No updates/.test(changed)) throw new EmulatorRefusal('it plays no CloudFormation');
    const found = outputsOf(await this.settled(stackName, region));
    return { physicalId: found.get('Ref') ?? stackName, outputs: values.map((_, index) => found.get(`Attribute${index}`)) };
  }

  /** Does nothing for a thing that was replaced: it is gone. @throws with the emulator's reason */
  async remove(thing: ResourceDeletion): Promise<void> {
    const { stack: { region }, physicalId } = thing;
    const stackName = stackNameOf(thing);
    const current = outputsOf(await this.call('DescribeStacks', region, { StackName: stackName })).get('Ref');
    if (current !== physicalId) return;
    throwIfRefused(await this.call('DeleteStack', region, { StackName: stackName }));
    await this.settled(stackName, region);
  }

  /** Waits until nothing is under way. @returns the description; empty for a stack that is gone @throws if it failed */
  private async settled(stackName: string, region: string): Promise<string> {
    for (;;) {
      const description = await this.call('DescribeStacks', region, { StackName: stackName });
      const status = textOf(description, 'StackStatus') ?? 'DELETE_COMPLETE';
      if (!status.endsWith('_IN_PROGRESS')) {
        if (/^(CREATE|UPDATE|DELETE)_COMPLETE$/.test(status)) return description;
        const reason = await this.failureOf(stackName, region);
        // Nothing was made; what is left would be in the way of the next try.
        if (/^(CREATE_FAILED|ROLLBACK_)/.test(status)) {
          await this.call('DeleteStack', region, { StackName: stackName });
          await this.settled(stackName, region);
        }
        throw new EmulatorRefusal(reason);
      }
      await delay(POLL_MS, undefined, { signal: this.closing });
    }
  }

  private async failureOf(stackName: string, region: string): Promise<string> {
    const events = (await this.call('DescribeStackEvents', region, { StackName: stackName })).split('<member>');
    const failed = events.filter((event) => /<ResourceStatus>\w+_FAILED</.test(event)).at(-1) ?? '';
    return textOf(failed, 'ResourceStatusReason') ?? 'the emulator gives no reason';
  }

  /** @returns the account that everything in the emulator belongs to; undefined if nothing tells it */
  async accountId(): Promise<string | undefined> {
    const body = new URLSearchParams({ Action: 'GetCallerIdentity', Version: '2011-06-15' });
    const answer = await this.post({ service: 'sts', region: 'us-east-1', body }).catch(() => '');
    return /<Account>(\d{12})</.exec(answer)?.[1];
  }

  /** Some emulators forget the tags in a template, by which functions know what they may touch. */
  async tag(arn: string, region: string, tags: Readonly<Record<string, string>>): Promise<void> {
    const request = { ResourceARNList: [arn], Tags: tags };
    await this.ask('tagging', region, 'ResourceGroupsTaggingAPI_20170126.TagResources', request);
  }

  /** A tag that stayed would let a `BucketEmptier` empty a bucket that the stack keeps. */
  async untag(arn: string, region: string, keys: readonly string[]): Promise<void> {
    const request = { ResourceARNList: [arn], TagKeys: keys };
    await this.ask('tagging', region, 'ResourceGroupsTaggingAPI_20170126.UntagResources', request);
  }

  /** @param name with or without a version @returns undefined if the emulator has none */
  async ssmParameter(name: string, region: string): Promise<string | undefined> {
    const answer = await this.ask('ssm', region, 'AmazonSSM.GetParameter', { Name: name });
    const { Value: value } = membersOf(membersOf(answer).Parameter);
    return typeof value === 'string' ? value : undefined;
  }

  /** For services that speak JSON. */
  private async ask(service: string, region: string, target: string, request: object): Promise<unknown> {
    const headers = { 'Content-Type': 'application/x-amz-json-1.1', 'X-Amz-Target': target };
    return jsonOrText(await this.post({ service, region, headers, body: JSON.stringify(request) }));
  }

  /** @returns the answer, an error or not */
  private async call(action: string, region: string, parameters: Readonly<Record<string, string>>): Promise<string> {
    const body = new URLSearchParams({ Action: action, Version: API_VERSION, ...parameters });
    return this.post({ service: 'cloudformation', region, body });
  }

  private async post({ service, region, headers, body }: {
    readonly service: string; readonly region: string; readonly headers?: Readonly<Record<string, string>>; readonly body: string | URLSearchParams;
  }): Promise<string> {
    const scope = `test/20260101/${region}/${service}/aws4_request`;
    const response = await fetch(this.url, {
      method: 'POST',
      signal: this.closing,
      // Emulators read service and region here, and check no signature.
      headers: { ...headers, Authorization: `AWS4-HMAC-SHA256 Credential=${scope}, SignedHeaders=host, Signature=0` },
      body,
    }).catch((cause: unknown) => {
      throw new Error(`no emulator answers at ${this.url}: start it, or leave --endpoint out`, { cause });
    });
    return response.text();
  }
}

function stackNameOf({ stack, logicalId }: ResourceRequest): string {
  const name = `${stack.stackName}-${logicalId}`;
  if (name.length <= MAX_NAME_LENGTH) return name;
  return `${name.slice(0, MAX_NAME_LENGTH - HASH_LENGTH - 1)}-${sha256(name).slice(0, HASH_LENGTH)}`;
}

function throwIfRefused(answer: string): void {
  if (answer.includes('<ErrorResponse')) throw new EmulatorRefusal(textOf(answer, 'Message') ?? answer);
}

function outputsOf(description: string): ReadonlyMap<string, string> {
  return new Map(description.split('<member>').flatMap((member): [string, string][] => {
    const [name, value] = [textOf(member, 'OutputKey'), textOf(member, 'OutputValue')];
    return name === undefined || value === undefined ? [] : [[name, value]];
  }));
}

const ENTITIES: Readonly<Record<string, string>> = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&apos;': '\'', '&#x27;': '\'', '&amp;': '&' };

/** The text of the first element of that name. */
function textOf(xml: string, element: string): string | undefined {
  return new RegExp(`<${element}>([^<]*)</${element}>`).exec(xml)?.[1]?.replace(/&[^;]+;/g, (entity) => ENTITIES[entity] ?? entity);
}
