/** The role of a provider's function: one of its own, or the author's. */
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import { Construct } from 'constructs';
import { ResourceProviderProps } from '../../resource-provider-props';
import { attachPolicy } from '../permissions/attach-policy';
import { waitsFor } from '../permissions/custom-resources-before';
import {
  acknowledge,
  decrypt,
  functionRoleProps,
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

/** What the function of every provider has to reach. */
export interface Reached {
  readonly logGroup: logs.ILogGroup;
  readonly responder: lambda.IFunction;
}

/** The role, with the rights to log and to call the responder, and with those that the props need. */
export function providerRole(
  provider: Construct & iam.IGrantable,
  props: ResourceProviderProps,
  reached: Reached,
): ProviderRole {
  if (props.role !== undefined && props.roleHasPermissions === true) {
    return { role: props.role, policies: [] };
  }
  const statements = statementsOf(props, reached);
  const role = props.role ?? new OwnRole(provider, statements, reached);
  const addPolicy = (id: string, ofPolicy: iam.PolicyStatement[]): iam.Policy => {
    const policy = new iam.Policy(provider, id, { statements: ofPolicy });
    acknowledge(policy, ofPolicy);
    attachPolicy(provider, policy, { ...props, role });
    return policy;
  };
  return {
    role,
    policies: [
      ...(props.role === undefined ? [] : [addPolicy('Policy', statements)]),
      // A policy of its own, because it has to stay until Lambda has deleted the network interfaces.
      ...(props.vpc === undefined ? [] : [addPolicy('NetworkPolicy', [manageNetworkInterfaces()])]),
    ],
  };
}

/** Whether the function sends traces. */
export function isTraced({ tracing = lambda.Tracing.DISABLED }: ResourceProviderProps): boolean {
  return tracing !== lambda.Tracing.DISABLED;
}

function statementsOf(props: ResourceProviderProps, { logGroup, responder }: Reached): iam.PolicyStatement[] {
  return [
    writeLogs(logGroup),
    invoke(responder.functionArn),
    ...(props.environmentEncryption === undefined ? [] : [decrypt(props.environmentEncryption)]),
    ...(isTraced(props) ? [sendTraces()] : []),
  ];
}

/** A role that passes rights that are granted to it, or to its function, on to the provider. */
class OwnRole extends iam.Role {
  constructor(
    private readonly provider: Construct & iam.IGrantable,
    private statements: iam.PolicyStatement[],
    { responder }: Reached,
  ) {
    super(provider, 'Role', functionRoleProps(new iam.PolicyDocument({ statements })));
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
   * Puts a statement into a policy of its own if the resource that it names can only be made after the role.
   *
   * For example, the key of the log group may also encrypt a secret. If the app grants the function the
   * secret, the policy of the key names the role.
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
    // Usually there is no such statement. Then one look at all of them is enough.
    if (!isAfterRole(...this.statements)) return;
    const circular = this.statements.filter((statement) => isAfterRole(statement));
    this.statements = this.statements.filter((statement) => !circular.includes(statement));
    const policyDocument = new iam.PolicyDocument({ statements: this.statements });
    resource.policies = policyDocument.isEmpty ? undefined : [{ policyName: 'Function', policyDocument }];
    // The function waits for everything below its role.
    const policy = this.node.tryFindChild('Policy') ?? new iam.Policy(this, 'Policy', { roles: [this] });
    if (policy instanceof iam.Policy) policy.addStatements(...circular);
  }
}
