/** Checks how long a request may take: CloudFormation has to wait as long as the function may run. */
import { Duration } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import type { RequestTimes } from '../../request-times';
import { DEFAULT_SERVICE_TIMEOUT_SECONDS } from '../../wire';
import { checkDuration, misuse } from '../checks';
import { MAX_SERVICE_TIMEOUT_SECONDS } from '../quotas';

/** The default `ServiceTimeout` of 1860 seconds has room for this. */
const DEFAULT_EVENT_AGE = Duration.minutes(15);

/** With less, Lambda would drop requests after a short outage. */
const MIN_EVENT_AGE = Duration.minutes(5);

/** How long a function may run with the default `ServiceTimeout`. */
const USUAL_RUN_SECONDS = 900;

/** CloudFormation never waits longer for an answer. */
const LONGEST_WAIT = Duration.seconds(MAX_SERVICE_TIMEOUT_SECONDS);

/** The times of a provider, with their defaults. */
export interface Times {
  readonly maxEventAge: Duration;
  readonly serviceTimeout?: Duration;
}

/**
 * Throws for times that cannot work.
 *
 * @param functionTimeout how long the function may run, if that is known
 */
export function timesOf(scope: IConstruct, props: RequestTimes, functionTimeout?: Duration): Times {
  const { maxEventAge = DEFAULT_EVENT_AGE, serviceTimeout, totalTimeout } = props;
  checkDuration(scope, maxEventAge, {
    name: 'maxEventAge',
    min: MIN_EVENT_AGE,
    max: LONGEST_WAIT,
    fix: 'CloudFormation waits an hour at most, and a throttled function needs minutes to recover',
  });
  if (serviceTimeout !== undefined && totalTimeout !== undefined) {
    const fault = 'must be left out beside totalTimeout, which is the ServiceTimeout of the resources, too';
    throw misuse(scope, `serviceTimeout ${fault}, got both; leave one out`);
  }
  checkServiceTimeout(scope, props, functionTimeout);
  return { maxEventAge, serviceTimeout: serviceTimeout ?? totalTimeout ?? timeForLongRun(functionTimeout) };
}

/**
 * The default and as much more as the function may run longer than usual; undefined if the default is enough.
 */
function timeForLongRun(functionTimeout?: Duration): Duration | undefined {
  if (functionTimeout === undefined || functionTimeout.isUnresolved()) return undefined;
  const more = functionTimeout.toSeconds() - USUAL_RUN_SECONDS;
  if (more <= 0) return undefined;
  return Duration.seconds(Math.min(DEFAULT_SERVICE_TIMEOUT_SECONDS + more, MAX_SERVICE_TIMEOUT_SECONDS));
}

type Timeouts = Pick<RequestTimes, 'serviceTimeout' | 'totalTimeout'>;

/**
 * Throws for a `ServiceTimeout` that CloudFormation refuses, or that is shorter than the function may run.
 */
export function checkServiceTimeout(scope: IConstruct, props: Timeouts, functionTimeout?: Duration): void {
  const name = props.totalTimeout === undefined ? 'serviceTimeout' : 'totalTimeout';
  const time = props[name];
  checkDuration(scope, time, {
    name,
    min: Duration.seconds(1),
    max: LONGEST_WAIT,
    fix: 'CloudFormation allows nothing else',
  });
  if (time === undefined || time.isUnresolved()) return;
  if (functionTimeout === undefined || functionTimeout.isUnresolved()) return;
  // A relayed function may run longer than CloudFormation can wait.
  if (time.toSeconds() >= Math.min(functionTimeout.toSeconds(), MAX_SERVICE_TIMEOUT_SECONDS)) return;
  throw misuse(
    scope,
    `${name} must be at least the provider's timeout (${functionTimeout.toHumanString()}), got ` +
      `${time.toHumanString()}; ` +
      'raise it, or lower the timeout of the provider',
  );
}
