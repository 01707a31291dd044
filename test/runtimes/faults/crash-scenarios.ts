/** The rows of the fault matrix in which the runtime must survive a crash, and respond with the thing's ID. */
import type { Scenario } from './scenario';
import { create, remove, THING_ID, update } from './scenarios';
import { CRASH_KINDS } from './works/crashes';

function buildScenario(place: string, kind: string, request: typeof create, properties: object = {}): Scenario {
  const reason = kind.startsWith('process.exit') ? /exit status 3\b/ : /^wrong password \*\*\*/;
  return {
    name: `crash ${place}: ${kind}`,
    work: 'crashes',
    request: (url) => ({ ...request(url), ResourceProperties: { Crash: kind, ...properties } }),
    expect: { status: 'FAILED', physicalId: THING_ID, reason },
    relayed: 'A relayed function has neither checkpoint nor mask.',
  };
}

export const CRASH_SCENARIOS: readonly Scenario[] = [
  ...Object.keys(CRASH_KINDS).map((kind) => buildScenario('after a checkpoint', kind, create)),
  ...['a timer throws', 'a promise rejects as the method returns'].flatMap((kind) => [
    buildScenario('in update', kind, update),
    buildScenario('in delete', kind, remove),
    buildScenario('in poll', kind, create, { InPoll: 'true' }),
  ]),
];
