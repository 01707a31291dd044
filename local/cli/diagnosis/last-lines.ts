/** Finds what a function has logged last, for a failure whose reason only points to the log, as that of `cfnresponse`. */
import { listOwnLines, onlyNamesLogs } from '../../check/failures/logged-error';
import { StackEvent } from '../../cloudformation/events/stack-event';
import { stripBoilerplate } from '../../cloudformation/protocol/messages';
import { LogLine } from '../../lambda/invocation';
import { tryParseJson } from '../../shared/json';

const MAX_LINES = 5;
const MAX_LINE_LENGTH = 500;

export class LastLines {
  private readonly lines: LogLine[] = [];
  /** How many lines there were when each resource's request began. A log stream also has those of earlier requests. */
  private readonly starts = new Map<string, number>();

  observeLine(line: LogLine): void {
    this.lines.push(line);
  }

  /** @returns the lines to show below the event */
  observeEvent({ stackId, logicalId, status, reason }: StackEvent): readonly LogLine[] {
    const key = `${stackId}|${logicalId}`;
    if (status.endsWith('_IN_PROGRESS') && reason === undefined) this.starts.set(key, this.lines.length);
    if (!status.endsWith('_FAILED') || reason === undefined || !onlyNamesLogs(stripBoilerplate(reason))) return [];
    const logged = this.lines.slice(this.starts.get(key)).filter(({ logStreamName }) => reason.includes(logStreamName));
    const last = logged.at(-1);
    if (last === undefined) return [];
    const own = listOwnLines(logged.map(({ message }) => tryParseJson(message)));
    return own.slice(-MAX_LINES).map((message) => ({ ...last, message: message.slice(0, MAX_LINE_LENGTH) }));
  }
}
