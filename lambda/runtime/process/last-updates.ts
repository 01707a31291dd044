/**
 * A note about the last Update of each resource that this execution environment has seen.
 *
 * CloudFormation does not label a rollback, but usually the same environment receives the failed Update and
 * its rollback. The note is a file because Lambda keeps /tmp when it restarts a process that crashed or timed
 * out. Lambda discards it when the function's code or configuration changes, so it is only a hint.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
import { canonicalJson, sha256 } from '../../../src/wire/hash';
import type { CustomResourceRequest } from '../../shared/protocol/request';
import { toRecord } from '../../shared/values';

const STAGES = ['untouched', 'creating', 'create-failed', 'updating', 'updated', 'replaced'] as const;

/**
 * How far an Update got:
 *
 * - `untouched`: it did not change the current thing.
 * - `creating`: the same, but it called `create` for a replacement, which has neither returned nor thrown.
 * - `create-failed`: the same, but `create` has failed, and that request has reported what it may have left.
 * - `updating`: it called `update`, or recreated the thing, and has not succeeded.
 * - `updated`: it succeeded, and kept the physical ID.
 * - `replaced`: it succeeded with another physical ID.
 */
export type Stage = (typeof STAGES)[number];

export function hasFailed(stage: Stage): boolean {
  return stage !== 'updated' && stage !== 'replaced';
}

/** Whether the Update has left the current thing as it was. */
export function isThingUnchanged(stage: Stage): boolean {
  return hasFailed(stage) && stage !== 'updating';
}

export interface UpdateNote {
  /** Set if the Update reverses the last one (its resulting ID, properties swapped): how far that got. */
  readonly reverses?: Stage;
  /** Records how far this Update has got, and the physical ID that it has led to. */
  record(stage: Stage, physicalId?: string): void;
}

export class LastUpdates {
  /** @param folder by default the machine's folder for temporary files */
  constructor(private readonly folder?: string) {}

  /** Compares an Update with the last one, and records that it has begun. */
  begin(request: CustomResourceRequest): UpdateNote {
    const { PhysicalResourceId: id, OldResourceProperties: from, ResourceProperties: to } = request;
    const file = this.#locate(request);
    const hashChange = (...properties: readonly unknown[]): string => sha256(canonicalJson(properties));

    const last = readNote(file);
    const reverses = last.change === hashChange(to, from) ? findStage(last, id) : undefined;
    if (reverses !== undefined && hasFailed(reverses)) {
      // The note stays that of the failed Update. Otherwise its retry would look like a rollback, too.
      // What it knows of `create` holds only for its first rollback. A retry may run in another environment.
      if (reverses === 'creating' || reverses === 'create-failed') writeNote(file, { ...last, stage: 'untouched' });
      return { reverses, record: () => {} };
    }

    const record = (stage: Stage, resultId = id): void =>
      writeNote(file, { change: hashChange(from, to), stage, id, resultId });
    record('untouched');
    return { reverses, record };
  }

  /** No rollback of the last Update can follow, for example because CloudFormation has begun its cleanup. */
  forget(request: CustomResourceRequest): void {
    const file = this.#locate(request);
    if (readNote(file).stage !== undefined) writeNote(file, {});
  }

  #locate({ StackId, LogicalResourceId }: CustomResourceRequest): string {
    const folder = this.folder ?? process.getBuiltinModule('os').tmpdir();
    return `${folder}/custom-resource-${sha256(`${StackId}/${LogicalResourceId}`)}`;
  }
}

/** How far the noted Update got, as seen by an Update with this physical ID. */
function findStage(note: Readonly<Record<string, unknown>>, physicalId: string): Stage | undefined {
  if (physicalId === note.resultId) return STAGES.find((stage) => stage === note.stage);
  // CloudFormation cancelled the replacement, or its polling failed, so the old thing is still current.
  return physicalId === note.id ? 'untouched' : undefined;
}

function readNote(file: string): Readonly<Record<string, unknown>> {
  try {
    return toRecord(JSON.parse(process.getBuiltinModule('fs').readFileSync(file, 'utf8')));
  } catch {
    return {};
  }
}

function writeNote(file: string, note: Readonly<Record<string, unknown>>): void {
  try {
    process.getBuiltinModule('fs').writeFileSync(file, JSON.stringify(note));
  } catch {
    // The next Update then has no hint, as in a new execution environment.
  }
}
