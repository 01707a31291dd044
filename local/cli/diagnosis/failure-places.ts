/** Finds the stack trace of a failed custom resource in the functions' logs, so that its event can show the line. */
import { AuthorsCode, listAuthorsFrames } from './authors-frames';
import { FAILED, INTERRUPTED } from '../../../lambda/shared/phrases';
import { shortenReason } from '../../check/failures/reasons';
import { isCustomResource, StackEvent } from '../../cloudformation/events/stack-event';
import { stripBoilerplate } from '../../cloudformation/protocol/messages';
import { LogLine } from '../../lambda/invocation';
import { tryParseJson } from '../../shared/json';
import { hasPlace } from '../output/thrown-at';

/** The entry in which this package's runtime logs the error of a request. Other entries may have other traces. */
const RUNTIME_FAILURE = new RegExp(`[{]"message":"(?:Create|Update|Delete) (?:${FAILED}|${INTERRUPTED}) `);

/** The responder writes the error's type and further sentences after its message. */
const ERROR_TYPE = / \([\w.]+\)\..*/;

/** What one invocation, or one Init phase, has logged. */
interface InvocationLog extends Pick<LogLine, 'functionName' | 'logStreamName' | 'requestId'> {
  readonly code: AuthorsCode | undefined;
  readonly messages: string[];
}

export class FailurePlaces {
  /** Newest first. */
  private logs: InvocationLog[] = [];

  constructor(private readonly findCode: (functionName: string) => AuthorsCode | undefined) {}

  observe({ functionName, logStreamName, requestId, message }: LogLine): void {
    const latest = this.logs.find((log) => log.logStreamName === logStreamName);
    if (latest !== undefined && latest.requestId === requestId) latest.messages.push(message);
    else {
      this.logs.unshift({
        functionName,
        requestId,
        logStreamName,
        code: this.findCode(functionName),
        messages: [message],
      });
    }
  }

  /** @returns the author's frames, innermost first, if the event is a failure and they are known */
  find({ type, status, reason = '' }: StackEvent): string | undefined {
    return isCustomResource(type) && status.endsWith('_FAILED') ? this.findByReason(reason) : undefined;
  }

  /** Returns the frames of a request that has failed for this reason, unless it shows them, and forgets its logs. */
  take(reason: string | undefined): string | undefined {
    const place = reason && this.findByReason(reason);
    this.logs = [];
    return reason && place && !hasPlace(shortenReason(reason), place) ? place : undefined;
  }

  private findByReason(reason: string): string | undefined {
    const places = this.listCandidates(reason).map((log) => log.code && listAuthorsFrames(readLog(log), log.code));
    const [place, other] = new Set(places.flatMap((frames) => frames?.join(', from ') || []));
    // Several functions may have logged the same message.
    return other === undefined ? place : undefined;
  }

  /**
   * This package's reasons name the invocation, and that of `cfn-response` names the log stream. Others only repeat
   * the error's message, perhaps after words of their own, and may name the function.
   */
  private listCandidates(reason: string): readonly InvocationLog[] {
    const named =
      this.logs.find(({ requestId }) => requestId !== undefined && reason.includes(requestId)) ??
      this.logs.find(({ logStreamName }) => reason.includes(logStreamName));
    if (named !== undefined) return [named];

    const [firstLine = ''] = stripBoilerplate(reason).split('\n');
    const message = firstLine.replace(ERROR_TYPE, '').split(': ').at(-1);
    const ofFunction = this.logs.filter(({ functionName }) => reason.includes(functionName));
    return message
      ? (ofFunction.length > 0 ? ofFunction : this.logs).filter((log) => readLog(log).includes(message))
      : [];
  }
}

/** Loggers and Lambda's runtimes write a trace into JSON, as one string or as a list of lines. */
function readLog({ messages }: InvocationLog): string {
  const reported = messages.filter((message) => RUNTIME_FAILURE.test(message));
  return (reported.length > 0 ? reported.slice(0, 1) : messages)
    .flatMap((message) => {
      const entry = tryParseJson(message.slice(Math.max(message.indexOf('{'), 0)));
      return typeof entry === 'object' ? listStrings(entry) : [message];
    })
    .join('\n');
}

function listStrings(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listStrings) : [];
}
