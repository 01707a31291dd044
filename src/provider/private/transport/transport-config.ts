import { IConstruct, IDependable } from 'constructs';

/**
 * The parts that a transport adds to a provider.
 *
 * @internal
 */
export interface TransportConfig {
  /** The ARN that resources use as their `ServiceToken`. */
  readonly serviceToken: string;
  /** The function or topic with that ARN, if the provider created it. */
  readonly tokenOwner?: IConstruct;
  /** What the provider's resources must depend on, in addition to the function. */
  readonly dependables: IDependable[];
}
