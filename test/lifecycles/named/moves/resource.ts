/** Determines the resource that a step declares, as src/resource/things does. */
import type { MoveStep } from './story';
import { ADOPT, MOVED_FROM, OLD_IS_RETAINED } from '../../../../src/wire/declarations';
import type { Place, Thing } from '../service';

export interface Resource extends Place {
  readonly logicalId: string;
  /** The predecessor's stack and logical ID. */
  readonly from?: string;
  readonly adopts?: boolean;
  readonly retains: boolean;
}

/** A stack's part of the story. */
export interface Side {
  readonly name: MoveStep['stack'];
  /** That of the last successful deployment. */
  resource?: Resource;
  /** It outlasts the resource, like a forgotten line. */
  logicalId: string;
  /** The thing that the resource uses. */
  thing?: Thing;
  /** Without a mark, a predecessor stays retained until it is removed. */
  isPredecessor?: boolean;
  /** The names of its successful deployments. */
  readonly names: Set<string>;
}

export function formatAddress({ name, logicalId }: Side): string {
  return `${name}/${logicalId}`;
}

export function declareResource(step: MoveStep, own: Side, other: Side, hasMark: boolean): Resource {
  const old = own.resource;
  // Without a mark, synthesis declares a move only from a retained resource, which is deployed first.
  const movesHere = step.edit === 'moves here' && (hasMark || other.resource?.retains === true);
  const movesWithin = step.edit === 'moves within' && hasMark && old !== undefined;

  const kept = step.edit === 'removes its lines' ? undefined : old;
  const from = movesHere || movesWithin ? formatAddress(movesHere ? other : own) : kept?.from;
  const adopts = step.edit === 'adopts' || kept?.adopts;

  const usual = (step.edit === 'adopts' ? step.meddling : undefined) ?? (movesHere ? other.resource : old);
  const isRenamed = step.renames && (hasMark || from === undefined || old !== undefined);
  return {
    logicalId: movesWithin ? `${own.logicalId}X` : own.logicalId,
    zone: step.zone,
    name: isRenamed ? step.name : ((!hasMark && movesHere ? other.resource : usual)?.name ?? step.name),
    from,
    adopts,
    retains: Boolean(step.retains || adopts || from !== undefined || (!hasMark && own.isPredecessor)),
  };
}

export function formatOutputNames({ from, adopts }: Resource, hasMark: boolean): string {
  const move = from === undefined ? [] : [MOVED_FROM + from, ...(hasMark ? [] : [OLD_IS_RETAINED])];
  return [...move, ...(adopts ? [ADOPT] : [])].join();
}
