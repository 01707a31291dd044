/** Deprecated names from earlier versions. Each one forwards to the current name. */
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../../src/wire';
import { DeleteEvent, EventOverrides, UpdateEvent } from '../in-process/raw-events';

/** @deprecated use `EventOverrides<UpdateEvent>` */
export type UpdateEventOverrides = EventOverrides<UpdateEvent>;

/** @deprecated use `EventOverrides<DeleteEvent>` */
export type DeleteEventOverrides = EventOverrides<DeleteEvent>;

/** The deprecated options of `LocalCloudFormation`. */
export interface OldCloudFormationOptions {
  /**
   * The number of real seconds for each second of the longest wait.
   *
   * @deprecated use `longestWaitSeconds`
   */
  readonly serviceTimeoutScale?: number;
}

/** Converts deprecated options to the current ones. */
export function withCurrentNames<Options extends OldCloudFormationOptions>(options: Options): Options {
  if (options.serviceTimeoutScale === undefined) return options;
  return { longestWaitSeconds: MAX_SERVICE_TIMEOUT_SECONDS * options.serviceTimeoutScale, ...options };
}
