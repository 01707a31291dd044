/** What resources need to know of their provider. */
import { Duration } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { IConstruct } from 'constructs';

/** A provider of custom resources: a `ResourceProvider`, a `RelayProvider`, or an imported one. */
export interface IResourceProvider extends IConstruct, iam.IGrantable, IAttachesPolicies {
  /** The ARN that resources name as their `ServiceToken`. It must never change while a resource uses it. */
  readonly serviceToken: string;

  /** How long one request may run, if that is known. */
  readonly timeout?: Duration;

  /** `ServiceTimeout` of the resources that do not set their own, if there is such a default. */
  readonly serviceTimeout?: Duration;

  // Programs of 6b3743b and d5a1e96 call this method, and providers written for 8cd59d2 do not have it. Of
  // the types that jsii compiles, only an optional `any` allows both.
  /**
   * `(policy: iam.Policy) => void`: attaches a policy to the provider's role. Your own provider can omit it.
   *
   * @deprecated use `grantPrincipal`: its permissions last until the provider's last resource is deleted
   * @jsii ignore
   */
  readonly attachInlinePolicy?: any;
}

/** `attachInlinePolicy` in the other languages. jsii copies the members of a base that is not exported. */
interface IAttachesPolicies {
  /**
   * Attaches a policy to the provider's role.
   *
   * It is an error if the role takes no policies, or is not known. The error prints the policy.
   *
   * @param policy the policy, with its statements
   * @deprecated use `grantPrincipal`: its rights last until the last resource of the provider is deleted
   */
  attachInlinePolicy?(policy: iam.Policy): void;
}

/** An imported provider. */
export interface ResourceProviderAttributes {
  /**
   * The ARN of its function or topic.
   *
   * It is an error if the ARN is of anything else, or in another region than the stack. If the ARN is known
   * at deployment only, there is a warning, because a `ServiceToken` must never change.
   */
  readonly serviceToken: string;

  /**
   * `ServiceTimeout` of the resources that do not set their own, in whole seconds, from 1 second to 1 hour.
   *
   * @default - 1860 seconds, enough for every `ResourceProvider` whose `timeout` is at most 15 minutes
   */
  readonly serviceTimeout?: Duration;
}

/**
 * An imported provider, without its `ServiceToken`.
 *
 * @deprecated use `ResourceProviderAttributes`
 */
export interface ServiceTokenProviderOptions {
  /**
   * `ServiceTimeout` of the resources that do not set their own, in whole seconds, from 1 second to 1 hour.
   *
   * @default - 1860 seconds, enough for every `ResourceProvider` whose `timeout` is at most 15 minutes
   */
  readonly serviceTimeout?: Duration;
}
