/** Options for the functions that resources share. They can be set on a resource, a stack, a stage or an app. */
import { RemovalPolicy, Stack, Stage } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import { IConstruct } from 'constructs';
import { misuse, spellName } from '../private/checks';

/**
 * The responder's construct ID in its stack.
 *
 * It is part of the wire format (wire/index.ts). Two copies of this library in one app both look for this ID, so they
 * share the responder of whichever copy creates a provider first. A different wire format would need a different ID.
 */
export const RESPONDER_ID = 'CustomResourceKitResponder';

/**
 * Options for the functions that a stack's resources share.
 *
 * These are the responder and the functions behind `AwsCall`, `DeployTask` and the three resources for S3. The options
 * that apply to the responder also apply to the front of a `RelayProvider`.
 */
export interface SharedFunctionOptions {
  /**
   * The key that encrypts the environment variables.
   *
   * The functions are granted permission to decrypt with it.
   *
   * @default - an AWS owned key
   */
  readonly environmentEncryption?: kms.IKey;

  /**
   * How long the log groups retain log events.
   *
   * @default RetentionDays.TWO_WEEKS
   */
  readonly logRetention?: logs.RetentionDays;

  /**
   * What happens to the log groups when the functions are removed.
   *
   * @default RemovalPolicy.DESTROY
   */
  readonly logRemovalPolicy?: RemovalPolicy;

  /**
   * The key that encrypts the log groups.
   *
   * If the key is defined in this app, its policy is updated to let CloudWatch Logs use it. The policy of an imported
   * key must already allow that.
   *
   * @default - logs are encrypted with a key that CloudWatch Logs owns
   */
  readonly logKey?: kms.IKey;

  /**
   * An existing log group to write to, instead of `logRetention`, `logRemovalPolicy` and `logKey`.
   *
   * @default - each function has its own log group
   */
  readonly logGroup?: logs.ILogGroup;

  /**
   * The execution role. Lambda must be able to assume it. The permissions that the function needs are attached to it.
   * The responder keeps its own role.
   *
   * Functions that share a role also share its quota of 10 managed policies, even across stacks.
   *
   * @default - each function has its own role
   */
  readonly role?: iam.IRole;

  /**
   * Whether `role` already has the permissions that the function needs.
   *
   * Set this to true if the role cannot be modified, after you have added the policy that the synthesis error shows.
   *
   * @default false
   */
  readonly roleHasPermissions?: boolean;

  /**
   * The VPC to run in. It needs a NAT gateway, or endpoints for CloudFormation and for each service that the function
   * calls. The responder stays outside, and delivers the responses to CloudFormation.
   *
   * @default - the functions do not run in your VPC
   */
  readonly vpc?: ec2.IVpc;

  /**
   * The subnets to run in. Requires `vpc`.
   *
   * @default - the VPC's private subnets
   */
  readonly vpcSubnets?: ec2.SubnetSelection;

  /**
   * The security groups to run with. Requires `vpc`.
   *
   * @default - each function has its own security group, which allows all outbound traffic
   */
  readonly securityGroups?: ec2.ISecurityGroup[];

  /**
   * Memory in MB, from 128 to 10240. It does not apply to the responder.
   *
   * @default - 256 for `BucketObject`, 512 for `AwsCall`, and 1024 for `BucketFolder` and `BucketEmptier`
   */
  readonly memorySize?: number;
}

/**
 * The props that configure the function behind a ready-made resource.
 *
 * Resources of one class share a function in each stack, and the first of them configures it. The others may repeat an
 * option or omit it. To use different options, set `functionId`.
 */
export interface SharedFunctionProps extends SharedFunctionOptions {
  /**
   * Selects a separate function, with its own options and permissions. Resources of one class with the same
   * `functionId` share it. Letters and digits only.
   *
   * CloudFormation cannot move a deployed resource to another function, so set this on new resources only.
   *
   * @default - the function that all resources of this class share in the stack
   */
  readonly functionId?: string;

  /**
   * The name of the function. It cannot change after the first deployment.
   *
   * @default - CloudFormation generates a name
   */
  readonly functionName?: string;
}

const sharedProviders = new WeakSet<IConstruct>();

/** Records that a construct is the provider behind a ready-made resource, or the front of a relay. */
export function markAsShared(provider: IConstruct): void {
  sharedProviders.add(provider);
}

export function isShared(provider: IConstruct): boolean {
  return sharedProviders.has(provider);
}

/** Lists the responders in a scope, the providers behind its ready-made resources, and the fronts of its relays. */
export function listSharedFunctions(scope: IConstruct): IConstruct[] {
  const found = scope.node
    .findAll()
    .filter((construct) => construct.node.id === RESPONDER_ID || sharedProviders.has(construct));
  if (found.length > 0 || Stack.isStack(scope) || Stage.isStage(scope)) return found;
  throw misuse(
    scope,
    `Shared functions belong to the stack, but this is not one. Pass the stack to ${spellName('listSharedFunctions')}.`,
  );
}

const configured = new WeakMap<IConstruct, SharedFunctionOptions>();

/** Sets the options for all stacks in a scope. Options set on an inner scope take precedence. */
export function setSharedFunctionOptions(scope: IConstruct, options: SharedFunctionOptions): void {
  const responder = scope.node.findAll().find(({ node }) => node.id === RESPONDER_ID);
  if (responder === undefined) {
    configured.set(scope, overrideOptions(configured.get(scope) ?? {}, options));
    return;
  }

  throw misuse(
    scope,
    `Shared functions cannot be configured here, because ${responder.node.path} already exists. Call ` +
      `${spellName('configureSharedFunctions')} before you create the first provider.`,
  );
}

/** Returns the options that apply in the stack of `scope`. */
export function getSharedFunctionOptions(scope: IConstruct): SharedFunctionOptions {
  return Stack.of(scope)
    .node.scopes.map((around) => configured.get(around) ?? {})
    .reduce(overrideOptions);
}

type OptionName = keyof SharedFunctionOptions;

/** The outer options that an inner option cancels, because they describe something that it replaces. */
const CANCELS: Readonly<Partial<Record<string, readonly OptionName[]>>> = {
  logGroup: ['logRetention', 'logRemovalPolicy', 'logKey'],
  logRetention: ['logGroup'],
  logRemovalPolicy: ['logGroup'],
  logKey: ['logGroup'],
  role: ['roleHasPermissions'],
  vpc: ['vpcSubnets', 'securityGroups'],
};

/** Applies the options that `inner` sets on top of `outer`. */
export function overrideOptions(outer: SharedFunctionOptions, inner: SharedFunctionOptions): SharedFunctionOptions {
  const set = Object.entries(inner).filter(([, value]) => value !== undefined);
  const cancelled = new Set<string>(set.flatMap(([name]) => CANCELS[name] ?? []));
  return Object.fromEntries([...Object.entries(outer).filter(([name]) => !cancelled.has(name)), ...set]);
}
