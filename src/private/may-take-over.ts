/**
 * An AWS resource is safe to add or move because its creation fails for a name that is taken. A creation that succeeds
 * takes the thing over, and no Delete shows whether another stack or owner still needs it.
 */
import { CfnResource } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { spellNames } from './checks';
import { isRetained } from './removal';
import { resolveResource } from './template-graph';
import { addWarningInValidation } from './warnings';
import { IfExists } from '../wire/if-exists';

export interface Takeover {
  /** The call or the method, as the app spells it. */
  readonly creation: string;
  /** The change that makes the creation fail. */
  readonly remedy: string;
  /** The declarations that can be true of it. */
  readonly offered: readonly IfExists[];
}

const OFFERS: Readonly<Record<IfExists, string>> = {
  failsIfExists: 'If the creation already fails, declare failsIfExists on the resource.',
  neverShared: 'If it always creates a new thing, whose ID or name no property decides, declare neverShared.',
  overwrite: 'If it overwrites a setting, declare overwrite: only for a setting, as a rollback deletes what was there.',
};

/**
 * It renders the resource, so it runs during validation.
 *
 * @param scope the construct that the app has declared
 */
export function rejectTakeover(scope: IConstruct, resource: CfnResource, takeover: Takeover): void {
  if (isRetained(resolveResource(resource))) return;

  const { creation, remedy, offered } = takeover;
  const problem =
    `${creation} may take over a thing that already exists. A rollback, or a move to another stack, would then ` +
    'delete that thing. What happens if the thing exists?';
  const offers = offered.map((name) => spellNames(OFFERS[name]));
  addWarningInValidation(scope, 'mayTakeOver', [problem, remedy, ...offers].join(' '));
}
