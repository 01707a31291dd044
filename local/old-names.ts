/** What tests of earlier versions name: each is one forward to today's name. */
import { DeleteEvent, EventOverrides, UpdateEvent } from './in-process/raw-events';
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../src/wire';

/** @deprecated use `EventOverrides<UpdateEvent>` */
export type UpdateEventOverrides = EventOverrides<UpdateEvent>;

/** @deprecated use `EventOverrides<DeleteEvent>` */
export type DeleteEventOverrides = EventOverrides<DeleteEvent>;

/** Options of `LocalCloudFormation`. */
export interface OldCloudFormationOptions {
  /**
   * Real seconds for each second of the longest wait.
   *
   * @deprecated use `longestWaitSeconds`
   */
  readonly serviceTimeoutScale?: number;
}

/** The options by today's names. */
export function withTodaysNames<Options extends OldCloudFormationOptions>(options: Options): Options {
  if (options.serviceTimeoutScale === undefined) return options;
  return { longestWaitSeconds: MAX_SERVICE_TIMEOUT_SECONDS * options.serviceTimeoutScale, ...options };
}
