/** A thing that a few calls of an AWS API create, change, find and delete. */
import * as path from 'path';
import { Duration, IResolvable } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { AwsCallProps } from './aws-call-props';
import { grantCall, sentCall } from './private/calls';
import { AWS_CALL_TYPE, fieldReference, SentCalls, TOKEN_REFERENCE } from './wire';
import { misuse, spelled } from '../private/checks';
import { getSharedProvider } from '../private/provider/shared-provider';
import { ProviderHandler } from '../provider-handler';
import { secretsShown } from '../typed/shown-secrets';
import { TypedCustomResource } from '../typed-custom-resource';

/** Name of the provider that all calls of a stack share. */
const PROVIDER_NAME = 'AwsCall';

/** Where `projen bundle` puts the handler's code: next to lib/ (published) and src/ (tests). */
const CODE_FOLDER = path.join(__dirname, '..', '..', 'assets', 'aws-call');

/**
 * A thing that a few calls of an AWS API create, change, find and delete: for what CloudFormation has no
 * resource for.
 *
 * The calls are data, and one small function sends them, with the AWS SDK that Lambda brings. It waits until
 * the thing is ready, for up to an hour.
 *
 * Limits: no secrets among the parameters, since CloudFormation shows them.
 */
export class AwsCall extends Construct implements iam.IGrantable {
  /**
   * Stands in `parameters` for a token that is the same when a request is delivered again: 32 hexadecimal
   * digits.
   */
  public static readonly IDEMPOTENCY_TOKEN = TOKEN_REFERENCE;

  /**
   * Stands in `waitFor` for a field of what the call before it has answered.
   *
   * @param responsePath path of the field, such as `InstanceRefreshId`
   */
  public static responseField(responsePath: string): string {
    return fieldReference(responsePath);
  }

  /** The function's role, for rights that the calls need besides their own, such as `iam:PassRole`. */
  public readonly grantPrincipal: iam.IPrincipal;

  /** The thing's physical id. */
  public readonly physicalResourceId: string;

  /** The execution role of the function, for bucket, key and trust policies that must name it. */
  public readonly handlerRole: iam.IRole;

  private readonly resource: TypedCustomResource;

  constructor(scope: Construct, id: string, props: AwsCallProps) {
    super(scope, id);
    const { outputs = {}, secretOutputs = [], resources } = props;
    checkCalls(this, props);
    const provider = getSharedProvider(this, {
      name: PROVIDER_NAME,
      handler: ProviderHandler.fromAsset(CODE_FOLDER, 'index.handler'),
      description: 'Sends the calls of AwsCall resources (cdk-custom-resource-kit)',
      timeout: Duration.minutes(5),
      totalTimeout: Duration.hours(1),
      // Loading a client takes a processor.
      memorySize: 512,
    }, props);
    this.handlerRole = provider.role;
    this.resource = new TypedCustomResource(this, 'Resource', {
      provider,
      resourceType: props.resourceType ?? AWS_CALL_TYPE,
      properties: { ...sentCalls(this, props) },
      outputs,
      serviceTimeout: props.timeout,
      removalPolicy: props.removalPolicy,
    });
    this.grantPrincipal = this.resource.grantPrincipal;
    this.physicalResourceId = this.resource.ref;
    for (const [where, call] of Object.entries(callsIn(props))) {
      if (call !== undefined) grantCall(this, { where: spelled(where), call, resources });
    }
    this.node.addValidation({ validate: () => secretsShown(this.resource, secretOutputs) });
  }

  /**
   * An output of type `OutputType.STRING`.
   *
   * @param responsePath its path, as in `outputs`
   */
  public getAttString(responsePath: string): string {
    return this.resource.getAttString(responsePath);
  }

  /**
   * An output of type `OutputType.NUMBER`, as a number token.
   *
   * @param responsePath its path, as in `outputs`
   */
  public getAttNumber(responsePath: string): number {
    return this.resource.getAttNumber(responsePath);
  }

  /**
   * An output of type `OutputType.STRING_LIST`, as a list token.
   *
   * @param responsePath its path, as in `outputs`
   */
  public getAttStringList(responsePath: string): string[] {
    return this.resource.getAttStringList(responsePath);
  }

  /**
   * An output of type `OutputType.BOOLEAN`.
   *
   * @param responsePath its path, as in `outputs`
   */
  public getAttBoolean(responsePath: string): IResolvable {
    return this.resource.getAttBoolean(responsePath);
  }
}

type Calls = Pick<AwsCallProps, 'onCreate' | 'onUpdate' | 'onDelete' | 'onRead'>;

const callsIn = ({ onCreate, onUpdate, onDelete, onRead }: Calls): Calls => (
  { onCreate, onUpdate, onDelete, onRead });

function checkCalls(scope: Construct, props: AwsCallProps): void {
  const { outputs = {}, secretOutputs = [], replaceOn = [], onCreate = props.onUpdate, onRead } = props;
  const calls = callsIn(props);
  if (Object.values(calls).every((call) => call === undefined)) {
    const names = Object.keys(calls).map(spelled).join(', ');
    throw misuse(scope, `one of ${names} must be given, got none; give a call`);
  }
  if (Object.keys(outputs).length > 0 && onRead === undefined) {
    const fix = 'give the call that answers them, since every update asks for them again';
    throw misuse(scope, `outputs must come with ${spelled('onRead')}, got none; ${fix}`);
  }
  const secret = secretOutputs.find((name) => !Object.hasOwn(outputs, name));
  if (secret !== undefined) {
    const expected = `${spelled('secretOutputs')} must name outputs`;
    throw misuse(scope, `${expected}, got ${JSON.stringify(secret)}; declare it in outputs, too`);
  }
  const parameter = replaceOn.find((name) => !Object.hasOwn(onCreate?.parameters ?? {}, name));
  if (parameter !== undefined) {
    const expected = `${spelled('replaceOn')} must name parameters of ${spelled('onCreate')}`;
    throw misuse(scope, `${expected}, got ${JSON.stringify(parameter)}; correct the name`);
  }
}

/** The resource's properties. What is not set is not there: so new props of later versions change nothing. */
function sentCalls(scope: Construct, props: AwsCallProps): SentCalls {
  const { onCreate, onUpdate, onDelete, onRead, outputs = {}, secretOutputs = [], deleteUnknown } = props;
  const outputPaths = Object.keys(outputs).sort();
  return {
    thing: identityIn(props),
    create: onCreate && sentCall(scope, spelled('onCreate'), onCreate),
    update: onUpdate && sentCall(scope, spelled('onUpdate'), onUpdate),
    delete: onDelete && sentCall(scope, spelled('onDelete'), onDelete),
    read: onRead && {
      ...sentCall(scope, spelled('onRead'), onRead),
      outputPaths: outputPaths.length > 0 ? outputPaths : undefined,
      noEcho: secretOutputs.length > 0 ? true : undefined,
    },
    deleteUnknown,
  };
}

/** What tells the thing from others: the id that the app gives it, and parameters that cannot be changed. */
function identityIn({ replaceOn = [], onUpdate, onCreate = onUpdate }: AwsCallProps): unknown {
  const id = onCreate?.physicalResourceId?.id;
  if (replaceOn.length === 0) return id;
  const parameters = [...replaceOn].sort().map((name) => [name, onCreate?.parameters?.[name]]);
  return { id, ...Object.fromEntries(parameters) };
}
