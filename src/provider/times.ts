/** Validates a request's time limits. CloudFormation must wait at least as long as a timeout that the app chooses. */
import { Duration } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { hasFunction } from './private/copies';
import { checkDuration, misuse, spellName } from '../private/checks';
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../private/quotas';
import { DEFAULT_SERVICE_TIMEOUT_SECONDS } from '../wire';
import type { RequestTimes } from './request-times';
import type { IResourceProvider } from './resource-provider-ref';

/** Lambda's default of 3 seconds is too short for most work. A much longer timeout would be slow to reveal a hang. */
const DEFAULT_TIMEOUT = Duration.minutes(5);

/** The default `ServiceTimeout` of 1860 seconds allows for this. */
const DEFAULT_EVENT_AGE = Duration.minutes(15);

/** With a lower value, Lambda would drop requests after a short outage. */
const MIN_EVENT_AGE = Duration.minutes(5);

/** The function timeout that the default `ServiceTimeout` allows for. */
const USUAL_RUN_SECONDS = 900;

/** CloudFormation never waits longer than this for a response. */
export const LONGEST_WAIT = Duration.seconds(MAX_SERVICE_TIMEOUT_SECONDS);

/** A provider's time limits, with defaults applied. */
export interface Times {
  readonly maxEventAge: Duration;
  readonly serviceTimeout?: Duration;
}

/**
 * Validates the time limits and applies their defaults.
 *
 * @param functionTimeout the function's timeout, unless it is unknown or follows from these limits
 */
export function resolveTimes(scope: IConstruct, props: RequestTimes, functionTimeout?: Duration): Times {
  const { maxEventAge = DEFAULT_EVENT_AGE, serviceTimeout, totalTimeout } = props;
  checkDuration(scope, maxEventAge, {
    name: 'maxEventAge',
    min: MIN_EVENT_AGE,
    max: LONGEST_WAIT,
    fix: 'CloudFormation waits for at most an hour, and a throttled function needs minutes to recover.',
  });
  if (serviceTimeout !== undefined && totalTimeout !== undefined) {
    throw misuse(
      scope,
      `${spellName('serviceTimeout')} cannot be combined with ${spellName('totalTimeout')}, which also sets the ` +
        "resources' ServiceTimeout. Remove one of them.",
    );
  }
  checkServiceTimeout(scope, props, functionTimeout);

  return { maxEventAge, serviceTimeout: serviceTimeout ?? totalTimeout ?? extendServiceTimeout(functionTimeout) };
}

/** Only Lambda can stop code that blocks, so by default it does that when CloudFormation has stopped waiting. */
export function chooseDefaultTimeout(serviceTimeout?: Duration): Duration {
  if (serviceTimeout === undefined || serviceTimeout.isUnresolved()) return DEFAULT_TIMEOUT;
  return serviceTimeout.toSeconds() < DEFAULT_TIMEOUT.toSeconds() ? serviceTimeout : DEFAULT_TIMEOUT;
}

/**
 * Returns the time that a provider's resources must wait at least. The default timeout of a `ResourceProvider` sets no
 * minimum, because the runtime also stops before `ServiceTimeout`. A relayed function has no such deadline.
 *
 * It recognizes the default by its value, because another copy of this package may have created the provider.
 */
export function findMinimumWait(provider: IResourceProvider): Duration | undefined {
  const { timeout, serviceTimeout } = provider;
  if (timeout === undefined || timeout.isUnresolved()) return undefined;

  const isDefault = hasFunction(provider) && timeout.toSeconds() === chooseDefaultTimeout(serviceTimeout).toSeconds();
  return isDefault ? undefined : timeout;
}

/** Extends the default `ServiceTimeout` for a long function timeout, or returns undefined if the default is enough. */
function extendServiceTimeout(functionTimeout?: Duration): Duration | undefined {
  if (functionTimeout === undefined || functionTimeout.isUnresolved()) return undefined;
  const more = functionTimeout.toSeconds() - USUAL_RUN_SECONDS;
  if (more <= 0) return undefined;
  return Duration.seconds(Math.min(DEFAULT_SERVICE_TIMEOUT_SECONDS + more, MAX_SERVICE_TIMEOUT_SECONDS));
}

/** Throws for a prop that CloudFormation would reject as a `ServiceTimeout`. */
export function checkWait(scope: IConstruct, name: string, time: Duration | undefined): void {
  const fix = 'CloudFormation does not allow other values.';
  checkDuration(scope, time, { name, min: Duration.seconds(1), max: LONGEST_WAIT, fix });
}

type Timeouts = Pick<RequestTimes, 'serviceTimeout' | 'totalTimeout'>;

/** Throws for a `ServiceTimeout` that CloudFormation would reject, or that is shorter than the function's timeout. */
export function checkServiceTimeout(scope: IConstruct, props: Timeouts, functionTimeout?: Duration): void {
  const name = props.totalTimeout === undefined ? 'serviceTimeout' : 'totalTimeout';
  const time = props[name];
  checkWait(scope, name, time);

  if (time === undefined || time.isUnresolved()) return;
  if (functionTimeout === undefined || functionTimeout.isUnresolved()) return;
  // A relayed function's timeout can be longer than CloudFormation can wait.
  if (time.toSeconds() >= Math.min(functionTimeout.toSeconds(), MAX_SERVICE_TIMEOUT_SECONDS)) return;
  throw misuse(
    scope,
    `${spellName(name)} must be at least the provider's timeout (${functionTimeout.toHumanString()}), but it is ` +
      `${time.toHumanString()}. CloudFormation must wait for as long as the function can run. ` +
      `Increase ${spellName(name)}, or give the function a timeout of at most ${time.toHumanString()}.`,
  );
}
