/** Recognizes a handler whose response may come from a function behind a queue, which does not run locally. */
import { CheckResult, Obstacle } from '../../../check/model/result';
import { NO_RESPONSE_RECEIVED } from '../../../cloudformation/protocol/messages';
import { ENDED_WITHOUT_RESPONSE } from '../../../shared/phrases';

/** The reasons of a request that has got no response, once the function has ended or after `--timeout`. */
export const NO_RESPONSE = new RegExp(`${ENDED_WITHOUT_RESPONSE}|${NO_RESPONSE_RECEIVED}`);

/** Code that does not load has sent nothing to the queue. */
const NOT_LOADED = /Runtime\.(?:ImportModuleError|UserCodeSyntaxError|HandlerNotFound)/;

/** @param mapping the logical ID of an event source mapping whose queue the handler refers to */
export function findQueueObstacle({ broken, passed }: CheckResult, mapping: string | undefined): Obstacle | undefined {
  // A handler that has responded to a Create does not leave that to another function.
  if (mapping === undefined || passed.length > 0) return undefined;

  const steps = broken.find(({ rule }) => rule === 'create')?.steps ?? [];
  const step = steps.find((candidate) => NO_RESPONSE.test(candidate) && !NOT_LOADED.test(candidate));
  if (step === undefined) return undefined;

  return {
    steps: [step],
    problem: `The response may have to come through the event source mapping ${mapping}, which does not run locally.`,
    fix: 'If the function behind the queue responds, test the resource on AWS. Otherwise, respond to every request in the handler.',
  };
}
