/**
 * The principal that the app grants permissions to, for a provider or for one of its resources.
 *
 * granted-permissions.ts turns the grants into policies.
 */
import { CfnResource } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct, DependencyGroup } from 'constructs';
import { GivenRole } from './attach-policy';
import { GrantedPermissions, Holder } from './granted-permissions';

export class ProviderPrincipal implements iam.IPrincipal {
  /** Creates a provider's principal. All of the provider's resources must depend on `pendingPolicies`. */
  public static forProvider(provider: Construct, role: GivenRole, pendingPolicies: DependencyGroup): iam.IPrincipal {
    const principal = role.role ?? new iam.UnknownPrincipal({ resource: provider });
    return new ProviderPrincipal(principal, new GrantedPermissions(provider, role), {
      scope: provider,
      pendingPolicies,
    });
  }

  /** Creates the principal for one resource. For an imported provider, it returns the provider's own principal. */
  public static forResource(resource: Construct, { grantPrincipal }: iam.IGrantable): iam.IPrincipal {
    if (!(grantPrincipal instanceof ProviderPrincipal)) return grantPrincipal;
    grantPrincipal.permissions.awaitAspects(resource.node.defaultChild ?? resource);
    return new ProviderPrincipal(grantPrincipal.role, grantPrincipal.permissions, {
      scope: resource,
      pendingPolicies: new DependencyGroup(),
    });
  }

  public readonly grantPrincipal: iam.IPrincipal = this;

  /** How many statements have been granted to this principal. */
  public grants = 0;

  private constructor(
    private readonly role: iam.IPrincipal,
    private readonly permissions: GrantedPermissions,
    private readonly holder: Holder,
  ) {}

  public get assumeRoleAction(): string {
    return this.role.assumeRoleAction;
  }

  public get policyFragment(): iam.PrincipalPolicyFragment {
    return this.role.policyFragment;
  }

  public get principalAccount(): string | undefined {
    return this.role.principalAccount;
  }

  /** A function's `grantInvoke`, `grantInvokeVersion` and `grantInvokeUrl` skip a principal whose string they know. */
  public toString(): string {
    return this.holder.scope.node.path;
  }

  public addToPolicy(statement: iam.PolicyStatement): boolean {
    return this.addToPrincipalPolicy(statement).statementAdded;
  }

  public addToPrincipalPolicy(statement: iam.PolicyStatement): iam.AddToPrincipalPolicyResult {
    const { scope, pendingPolicies } = this.holder;
    // Only the `CfnResource` gets the dependency. The policy may be a child of the enclosing construct, and would then
    // depend on itself.
    if (CfnResource.isCfnResource(scope.node.defaultChild)) {
      scope.node.defaultChild.node.addDependency(pendingPolicies);
    }
    this.grants += 1;
    return this.permissions.add(statement, this.holder);
  }
}
