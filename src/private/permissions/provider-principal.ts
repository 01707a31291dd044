/**
 * The principal to which the app grants rights, for a provider or for one of its resources.
 *
 * granted-rights.ts makes policies of the rights.
 */
import { CfnResource } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { Construct, DependencyGroup } from 'constructs';
import { GivenRole } from './attach-policy';
import { GrantedRights, Holder } from './granted-rights';

export class ProviderPrincipal implements iam.IPrincipal {
  /** The principal of a provider. All resources of the provider must depend on `policiesToCome`. */
  public static ofProvider(provider: Construct, role: GivenRole, policiesToCome: DependencyGroup): iam.IPrincipal {
    const principal = role.role ?? new iam.UnknownPrincipal({ resource: provider });
    return new ProviderPrincipal(principal, new GrantedRights(provider, role), {
      scope: provider,
      policiesToCome,
    });
  }

  /** The principal of one resource. If the provider is imported, it is the provider's principal. */
  public static ofResource(resource: Construct, { grantPrincipal }: iam.IGrantable): iam.IPrincipal {
    if (!(grantPrincipal instanceof ProviderPrincipal)) return grantPrincipal;
    grantPrincipal.rights.awaitAspects(resource.node.defaultChild ?? resource);
    return new ProviderPrincipal(grantPrincipal.role, grantPrincipal.rights, {
      scope: resource,
      policiesToCome: new DependencyGroup(),
    });
  }

  public readonly grantPrincipal: iam.IPrincipal = this;

  /** How many statements have been granted to this principal. */
  public grants = 0;

  private constructor(
    private readonly role: iam.IPrincipal,
    private readonly rights: GrantedRights,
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

  public addToPolicy(statement: iam.PolicyStatement): boolean {
    return this.addToPrincipalPolicy(statement).statementAdded;
  }

  public addToPrincipalPolicy(statement: iam.PolicyStatement): iam.AddToPrincipalPolicyResult {
    const { scope, policiesToCome } = this.holder;
    // Only the resource waits, not its construct. The policy may be a child of the construct, and would wait
    // for itself.
    if (CfnResource.isCfnResource(scope.node.defaultChild)) {
      scope.node.defaultChild.node.addDependency(policiesToCome);
    }
    this.grants += 1;
    return this.rights.add(statement, this.holder);
  }
}
