/** The role of a provider's function, which the provider creates unless the author passes one. */
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import { Construct } from 'constructs';
import { ResourceProviderProps } from '../../resource-provider-props';
import { attachPolicy } from '../permissions/attach-policy';
import { waitsFor } from '../permissions/custom-resource-dependencies';
import {
  acknowledge,
  decrypt,
  createFunctionRoleProps,
  invoke,
  manageNetworkInterfaces,
  sendTraces,
  writeLogs,
} from '../permissions/permissions';
import { whenComplete } from '../when-complete';

/** A role, and the policies that must exist before the function. */
export interface ProviderRole {
  readonly role: iam.IRole;
  readonly policies: iam.Policy[];
}

/** What every provider's function needs access to. */
export interface RoleTargets {
  readonly logGroup: logs.ILogGroup;
  readonly responder: lambda.IFunction;
}

/** Sets up the role with permissions to write logs and invoke the responder, plus any that the props require. */
export function configureRole(
  provider: Construct & iam.IGrantable,
  props: ResourceProviderProps,
  targets: RoleTargets,
): ProviderRole {
  if (props.role !== undefined && props.roleHasPermissions === true) {
    return { role: props.role, policies: [] };
  }
  const statements = listStatements(props, targets);
  const role = props.role ?? new OwnRole(provider, statements, targets);
  const addPolicy = (id: string, policyStatements: iam.PolicyStatement[]): iam.Policy => {
    const policy = new iam.Policy(provider, id, { statements: policyStatements });
    acknowledge(policy, policyStatements);
    attachPolicy(provider, policy, { ...props, role });
    return policy;
  };
  return {
    role,
    policies: [
      ...(props.role === undefined ? [] : [addPolicy('Policy', statements)]),
      // This is a separate policy, because it must remain until Lambda has deleted the network interfaces.
      ...(props.vpc === undefined ? [] : [addPolicy('NetworkPolicy', [manageNetworkInterfaces()])]),
    ],
  };
}

/** Whether the function sends traces. */
export function isTraced({ tracing = lambda.Tracing.DISABLED }: ResourceProviderProps): boolean {
  return tracing !== lambda.Tracing.DISABLED;
}

function listStatements(props: ResourceProviderProps, { logGroup, responder }: RoleTargets): iam.PolicyStatement[] {
  return [
    writeLogs(logGroup),
    invoke(responder.functionArn),
    ...(props.environmentEncryption === undefined ? [] : [decrypt(props.environmentEncryption)]),
    ...(isTraced(props) ? [sendTraces()] : []),
  ];
}

/** A role that forwards permissions granted to it, or to its function, to the provider's principal. */
class OwnRole extends iam.Role {
  constructor(
    private readonly provider: Construct & iam.IGrantable,
    private statements: iam.PolicyStatement[],
    { responder }: RoleTargets,
  ) {
    super(provider, 'Role', createFunctionRoleProps(new iam.PolicyDocument({ statements })));
    acknowledge(this, statements);
    // An aspect may give every function a key. It may visit the responder before or after this role.
    for (const construct of [this, responder.node.defaultChild ?? responder]) {
      whenComplete(construct, () => this.separateCircular());
    }
  }

  public override addToPrincipalPolicy(statement: iam.PolicyStatement): iam.AddToPrincipalPolicyResult {
    return this.provider.grantPrincipal.addToPrincipalPolicy(statement);
  }

  /**
   * Moves a statement to a separate policy if it refers to a resource that can only be created after the role.
   *
   * For example, the log group's key may also encrypt a secret. If the app grants the function access to that secret,
   * the key's policy refers to the role.
   */
  private separateCircular(): void {
    const resource = this.node.defaultChild;
    if (!(resource instanceof iam.CfnRole)) return;
    const isAfterRole = (...some: iam.PolicyStatement[]): boolean =>
      waitsFor(
        resource,
        some.map((statement) => statement.toStatementJson()),
        this,
      );
    // There is usually no such statement, so check them all at once first.
    if (!isAfterRole(...this.statements)) return;
    const circular = this.statements.filter((statement) => isAfterRole(statement));
    this.statements = this.statements.filter((statement) => !circular.includes(statement));
    const policyDocument = new iam.PolicyDocument({ statements: this.statements });
    resource.policies = policyDocument.isEmpty ? undefined : [{ policyName: 'Function', policyDocument }];
    // The function depends on everything under its role.
    const policy = this.node.tryFindChild('Policy') ?? new iam.Policy(this, 'Policy', { roles: [this] });
    if (policy instanceof iam.Policy) policy.addStatements(...circular);
  }
}
