/** What the responder needs from its environment. */
import type { NextPoll } from './next-poll';
import type { Put } from '../shared/protocol/put';
import type { Logger } from '../shared/types';

export interface Deps {
  readonly put: Put;
  readonly log: Logger;
  /** Whether other accounts may send requests. If so, responses go only to CloudFormation's own hosts. */
  readonly foreignSenders: boolean;
  /** Whether the stack has a `RelayProvider` with `withoutAlias`. */
  readonly relaysWithoutAlias?: boolean;
  sleep(ms: number): Promise<void>;
  now(): number;
  /** Asks the state machine to poll a function. */
  pollLater(poll: NextPoll): Promise<void>;
}
