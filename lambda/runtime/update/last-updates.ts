/**
 * A note about the last Update of each resource that this execution environment has seen.
 *
 * CloudFormation does not label a rollback, but usually the same environment receives the failed Update and
 * its rollback. The note is a file because Lambda keeps /tmp when it restarts a process that crashed or timed
 * out. Lambda discards it when the function's code or configuration changes, so it is only a hint.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html
 */
import type { CustomResourceRequest } from '../protocol/request';
import { canonicalJson, sha256 } from '../text/hash';
import { membersOf } from '../text/values';

const STAGES = ['untouched', 'creating', 'updating', 'updated'] as const;

/**
 * How far an Update got:
 *
 * - `untouched`: it did not change the current thing.
 * - `creating`: the same, but it called `create` for a replacement, which has neither returned nor thrown.
 * - `updating`: it called `update`, or recreated the thing, and has not succeeded.
 * - `updated`: it succeeded, and kept the physical ID.
 */
export type Stage = (typeof STAGES)[number];

export interface UpdateNote {
  /** Set if the Update reverses the last one (same physical ID, properties swapped): how far that got. */
  readonly reverses?: Stage;
  /** Records how far this Update has got. */
  record(stage: Stage): void;
}

export class LastUpdates {
  /** @param folder by default the machine's folder for temporary files */
  constructor(private readonly folder?: string) {}

  /** Compares an Update with the last one, and records that it has begun. */
  begin(request: CustomResourceRequest): UpdateNote {
    const { StackId, LogicalResourceId, PhysicalResourceId: id } = request;
    const { OldResourceProperties: from, ResourceProperties: to } = request;
    const folder = this.folder ?? process.getBuiltinModule('os').tmpdir();
    const file = `${folder}/custom-resource-${sha256(`${StackId}/${LogicalResourceId}`)}`;
    const forward = sha256(canonicalJson([id, from, to]));
    const backward = sha256(canonicalJson([id, to, from]));
    const last = readNote(file);
    const reverses = last.change === backward ? STAGES.find((stage) => stage === last.stage) : undefined;
    if (reverses !== undefined && reverses !== 'updated') {
      // The note stays that of the failed Update. Otherwise its retry would look like a rollback, too.
      // Only its first rollback cleans up after `create`.
      if (reverses === 'creating') writeNote(file, { change: backward, stage: 'untouched' });
      return { reverses, record: () => {} };
    }
    const record = (stage: Stage): void => writeNote(file, { change: forward, stage });
    record('untouched');
    return { reverses, record };
  }
}

function readNote(file: string): Readonly<Record<string, unknown>> {
  try {
    return membersOf(JSON.parse(process.getBuiltinModule('fs').readFileSync(file, 'utf8')));
  } catch {
    return {};
  }
}

function writeNote(file: string, note: { readonly change: string; readonly stage: Stage }): void {
  try {
    process.getBuiltinModule('fs').writeFileSync(file, JSON.stringify(note));
  } catch {
    // The next Update then has no hint, as in a new execution environment.
  }
}
