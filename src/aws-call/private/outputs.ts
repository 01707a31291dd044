/** The outputs of an `AwsCall`: fields of a response, by path. */
import { createHash } from 'crypto';
import { CfnResource } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { checkWithInstalledSdk } from './installed-sdk';
import { OutputType } from '../../output-type';
import { misuse, spelled } from '../../private/checks';
import { checkOutput, checkOutputNames, namesOf } from '../../private/outputs';
import { whenComplete } from '../../private/when-complete';
import { IResourceProvider } from '../../resource-provider-ref';
import { secretsShown } from '../../typed/shown-secrets';
import { ownResource, TypedCustomResource } from '../../typed-custom-resource';
import { KEPT_OUTPUT_TYPE, keepsOutputs, SentCalls, SentKeptOutput } from '../wire';

export interface CallResource {
  readonly provider: IResourceProvider;
  readonly resource: TypedCustomResource;
  readonly cfnResource: CfnResource;
  readonly calls: SentCalls;
  /** The `outputs` of `resource`, which this class fills. */
  readonly types: Record<string, OutputType>;
  readonly secretOutputs: readonly string[];
}

/** Where the stack reads an output. */
export interface Attribute {
  readonly resource: TypedCustomResource;
  readonly name: string;
}

export class CallOutputs {
  private readonly attributes = new Map<string, Attribute>();

  constructor(private readonly scope: Construct, private readonly call: CallResource) {
    const validate = (): string[] => call.secretOutputs.flatMap((path) => this.checkSecret(path));
    scope.node.addValidation({ validate });
  }

  /** Declares an output, unless it exists. */
  public declare(path: string, type: OutputType): void {
    if (this.attributes.has(path)) return;
    const { resource, cfnResource, calls, types } = this.call;
    checkOutputNames(this.scope, { [path]: type });
    this.checkSource(path);
    types[path] = type;
    const prefix = calls.read === undefined ? '' : 'read.';
    cfnResource.addPropertyOverride(`${prefix}outputPaths`, Object.keys(types).sort());
    cfnResource.addPropertyOverride('OutputNames', namesOf(types));
    this.attributes.set(path, keepsOutputs(calls) ? this.keep(path, type) : { resource, name: path });
  }

  /** @throws unless the output is declared with this type */
  public find(path: string, type: OutputType): Attribute {
    checkOutput(this.scope, this.call.types, { name: path, wanted: type });
    return this.attributes.get(path) ?? { resource: this.call.resource, name: path };
  }

  private checkSource(path: string): void {
    const { calls: { create, update, read }, secretOutputs } = this.call;
    const source = read ?? create ?? update;
    if (source === undefined) {
      const calls = ['onCreate', 'onUpdate', 'onRead'].map(spelled).join(', ');
      throw misuse(this.scope, `The output "${path}" requires one of ${calls}.`);
    }
    // The response would have to wait in the state machine's execution, which many people can read.
    if (read === undefined && secretOutputs.includes(path) && (create?.waitFor ?? update?.waitFor)) {
      throw misuse(this.scope, `The secret output "${path}" cannot come from a call with `
        + `${spelled('waitFor')}. Read it with ${spelled('onRead')}, or wait in a second AwsCall.`);
    }
    const { service, action } = source;
    const [problem] = checkWithInstalledSdk({ service, action, outputPaths: [path] });
    if (problem !== undefined) throw misuse(this.scope, `The ${problem}`);
  }

  /**
   * Adds the resource that keeps an output (lambda/aws-call/kept-output.ts). Only `value` and `source` may
   * ever change in it, because it cannot repeat its value in any other Update. So `isSecret` is part of its
   * ID.
   */
  private keep(path: string, type: OutputType): Attribute {
    const { provider, cfnResource, secretOutputs } = this.call;
    const isSecret = secretOutputs.includes(path);
    const properties: SentKeptOutput = {
      keptOutput: path,
      value: cfnResource.getAtt(path),
      source: cfnResource.ref,
      noEcho: isSecret || undefined,
    };
    const id = `Output${createHash('sha256').update(`${isSecret} ${path}`).digest('hex').slice(0, 8)}`;
    const keeper = new TypedCustomResource(this.scope, id, {
      provider, resourceType: KEPT_OUTPUT_TYPE, properties: { ...properties }, outputs: { value: type },
    });
    const { cfnOptions } = ownResource(keeper);
    whenComplete(keeper, () => { cfnOptions.condition ??= cfnResource.cfnOptions.condition; });
    return { resource: keeper, name: 'value' };
  }

  private checkSecret(path: string): string[] {
    const attribute = this.attributes.get(path);
    if (attribute === undefined) {
      return [`${spelled('secretOutputs')} lists "${path}", which is not an output. Add it to outputs.`];
    }
    return secretsShown(attribute.resource, [attribute.name])
      .map((message) => message.replace(`"${attribute.name}"`, () => `"${path}"`));
  }
}
