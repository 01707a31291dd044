/**
 * What `adopt({ id })` or `movedFrom` declares in a request, and which ownership marks follow from that.
 * python/custom_resource_kit/_adoption.py has the same rules.
 *
 * | the call is in                  | `owner` is                                 | `owns` also accepts                |
 * |---------------------------------|--------------------------------------------|------------------------------------|
 * | only the new properties         | the adopted mark, or the predecessor's own | these marks, and a thing with none |
 * | the new and the old properties  | the same                                   | these marks                        |
 * | only the old properties         | the resource's own mark                    | these marks                        |
 * | neither                         | the same                                   | nothing                            |
 *
 * With its own mark, the thing of a rolled-back adoption would be found by a later `create`, whose rollback would
 * delete it. And a moved thing keeps the mark of its predecessor, which needs it if the move is rolled back.
 */
import { parsePlaceholderId } from '../../../src/wire';
import { MOVED_FROM, parseOutputNames } from '../../../src/wire/declarations';
import { ADOPTED, formatMark, isMark, matchesMark } from '../../../src/wire/ownership-mark';
import type { CustomResourceRequest } from '../../shared/protocol/request';
import { toRecord } from '../../shared/values';

export interface Adoption {
  /** The ID that the new properties declare. It may be empty. */
  readonly id: string | undefined;
  readonly isMove: boolean;
  /** Whether the new or the old properties declare an ID. A Delete for the current thing would then be skipped. */
  readonly keepsThing: boolean;
  readonly owner: string;
  readonly owns: (mark: unknown) => boolean;
}

export function parseAdoption(request: CustomResourceRequest): Adoption {
  const { StackId: stackId, LogicalResourceId: logicalId, PhysicalResourceId } = request;
  // The old properties of a failed Create have adopted nothing.
  const hasFailed = parsePlaceholderId(PhysicalResourceId, stackId, logicalId) !== undefined;
  const now = parseDeclaredId(request.ResourceProperties, stackId);
  const before = hasFailed ? undefined : parseDeclaredId(request.OldResourceProperties, stackId);
  const isAdded = now !== undefined && before === undefined;
  const keepsThing = now !== undefined || before !== undefined;

  const own = formatMark({ stackId, logicalId });
  const holders = [own, now?.predecessor, before?.predecessor].filter((holder) => holder !== undefined);
  const accepted = keepsThing ? holders.flatMap((holder) => [holder, holder + ADOPTED]) : [own];
  const isUnmarked = (mark: unknown): boolean => typeof mark !== 'string' || !isMark(mark);

  return {
    id: now?.id,
    isMove: now?.predecessor !== undefined,
    keepsThing,
    owner: now === undefined ? own : (now.predecessor ?? own + ADOPTED),
    owns: (mark) => accepted.some((one) => matchesMark(mark, one)) || (isAdded && isUnmarked(mark)),
  };
}

/** @returns the ID, and the predecessor's mark. That has this stack's UUID, which no comparison of marks reads */
function parseDeclaredId(sent: unknown, stackId: string): { id: string; predecessor?: string } | undefined {
  const { id, declared } = parseOutputNames(toRecord(sent).OutputNames);
  if (id === undefined) return undefined;

  const [prefix, , uuid] = stackId.split('/');
  const address = declared.find((entry) => entry.startsWith(MOVED_FROM))?.slice(MOVED_FROM.length);
  return { id, predecessor: address && `${prefix}/${address.replace('/', `/${uuid}/`)}` };
}
