/** Protects the parts that must not be retained from app-wide removal policies. */
import { CfnDeletionPolicy, CfnResource, RemovalPolicy } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { spellName } from '../../private/checks';
import { addWarning } from '../../private/warnings';

/**
 * Gives a part its own removal policy, so that `MissingRemovalPolicies` skips it. `RemovalPolicies` overrides every
 * policy on purpose, so that only causes a warning.
 *
 * @param owner where the warning appears
 * @param consequence a sentence about what happens if the part is retained
 */
export function destroyOnRemoval(part: IConstruct, owner: IConstruct, consequence: string): void {
  const resource = part.node.defaultChild;
  if (!CfnResource.isCfnResource(resource)) return;
  resource.applyRemovalPolicy(RemovalPolicy.DESTROY);

  // Unlike an aspect, a validation also runs for a part that another aspect has created.
  resource.node.addValidation({
    validate: () => {
      if (resource.cfnOptions.deletionPolicy === CfnDeletionPolicy.DELETE) return [];
      addWarning(
        owner,
        'partIsRetained',
        `The app retains each ${resource.cfnResourceType} of this construct. ${consequence} Add that type to the ` +
          `${spellName('excludeResourceTypes')} of RemovalPolicies.`,
      );
      return [];
    },
  });
}
