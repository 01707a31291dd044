/** Attaches policies to a provider's role, even if the role comes from elsewhere. */
import { Annotations, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct } from 'constructs';
import { misuse } from '../checks';

/** The role of a function; undefined if an imported function does not name it. */
export interface GivenRole {
  readonly role?: iam.IRole;
  /** Whether the author says that the role has all rights already. */
  readonly roleHasPermissions?: boolean;
}

/**
 * Attaches a policy to a role. If the role takes none, an error or a warning prints the policy, to add it by
 * hand.
 */
export function attachPolicy(
  provider: Construct,
  policy: iam.Policy | iam.ManagedPolicy,
  { role, roleHasPermissions = false }: GivenRole,
): void {
  attach(policy, role);
  // A role that the app makes takes every policy. With `Role.customizeRoles` it is made elsewhere, by a
  // report of aws-cdk-lib that lists the statements.
  if (role instanceof iam.Role || isAttached(policy)) return;
  policy.node.scope?.node.tryRemoveChild(policy.node.id);
  const document = JSON.stringify(Stack.of(policy).resolve(policy.document), undefined, 2);
  if (roleHasPermissions) {
    const whose = role === undefined ? "the function's role" : 'the role';
    Annotations.of(provider).addWarningV2(
      'cdk-custom-resource-kit:policyNotAttached',
      `${whose} takes no policies, make sure that it has this one:\n${document}`,
    );
    return;
  }
  const fault =
    role === undefined
      ? 'handler must have a role that takes policies, got an imported function whose role is not known; ' +
        'import it with its role ' +
        '(Function.fromFunctionAttributes), or add this policy to its role and set roleHasPermissions: true'
      : 'role must take policies, got one that cannot be modified; pass one that can be (fromRoleArn with ' +
        'mutable: true), ' +
        'or add this policy to it and set roleHasPermissions: true';
  throw misuse(provider, `${fault}\n${document}`);
}

function attach(policy: iam.Policy | iam.ManagedPolicy, role?: iam.IRole): void {
  if (policy instanceof iam.Policy) role?.attachInlinePolicy(policy);
  // Not `addManagedPolicy`, because the role would then lose the policy before the resources are deleted.
  else if (role instanceof iam.Role) policy.attachToRole(role);
  else role?.addManagedPolicy(policy);
}

/** Whether the role took the policy. The policy tells, because a role that takes none does not say so. */
function isAttached(policy: iam.Policy | iam.ManagedPolicy): boolean {
  const resource = policy.node.defaultChild;
  const isPolicy = resource instanceof iam.CfnPolicy || resource instanceof iam.CfnManagedPolicy;
  const roles: unknown = isPolicy ? Stack.of(policy).resolve(resource.roles) : undefined;
  return Array.isArray(roles) && roles.length > 0;
}
