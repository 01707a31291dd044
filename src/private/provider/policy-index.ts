/** Finds the policy statements of a role in the final templates, so that L1 constructs and overrides count. */
import { CfnResource, Reference } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { toMembers } from '../../contract/values';
import { resolveKeepingReferences } from '../template-graph';

const POLICY = /^AWS::IAM::(?:Managed|Role)?Policy$/;
const LOG_GROUP = 'AWS::Logs::LogGroup';
const FUNCTION = 'AWS::Lambda::Function';

export interface RolePermissions {
  /** Each with the role or policy that contains it. */
  readonly statements: { readonly statement: unknown; readonly holder: CfnResource }[];
  /** The managed policies that the app does not define. */
  readonly importedArns: string[];
}

export class PolicyIndex {
  private readonly references = new Map<string, Reference>();
  /** By the path of the stack, and the logical ID. */
  private readonly resources = new Map<string, CfnResource>();
  /** The policies that name each role. Those of imported roles are under `undefined`. */
  private readonly attached = new Map<CfnResource | undefined, CfnResource[]>();

  constructor(scope: IConstruct) {
    const resources = scope.node.findAll().filter((construct) => CfnResource.isCfnResource(construct));
    for (const one of resources) this.resources.set(`${one.stack.node.path}#${one.stack.resolve(one.logicalId)}`, one);
    for (const policy of resources.filter(({ cfnResourceType }) => POLICY.test(cfnResourceType))) {
      const { RoleName, Roles = RoleName } = this.read(policy);
      for (const role of toList(Roles).map((name) => this.findTarget(name, policy))) {
        const policies = this.attached.get(role) ?? [];
        policies.push(policy);
        this.attached.set(role, policies);
      }
    }
  }

  public list(role: CfnResource): RolePermissions {
    const { Policies, ManagedPolicyArns } = this.read(role);
    const arns = toList(ManagedPolicyArns);
    const isDefined = (arn: unknown): boolean => POLICY.test(this.findTarget(arn, role)?.cfnResourceType ?? '');
    const managed = arns.filter(isDefined).flatMap((arn) => this.findTarget(arn, role) ?? []);
    const separate = [...managed, ...(this.attached.get(role) ?? [])];
    return {
      statements: [
        ...toList(Policies).flatMap((policy) => listStatements(policy, role)),
        ...separate.flatMap((policy) => listStatements(this.read(policy), policy)),
      ],
      importedArns: arns.filter((arn) => !isDefined(arn)).map((arn) => this.spell(arn, role)),
    };
  }

  /** Lists what the app allows to any role that it has imported. */
  public listForImportedRoles(): RolePermissions {
    const policies = this.attached.get(undefined) ?? [];
    return { statements: policies.flatMap((policy) => listStatements(this.read(policy), policy)), importedArns: [] };
  }

  /** Returns the properties of a resource, in the form that the other methods take. */
  public read(resource: CfnResource): Readonly<Record<string, unknown>> {
    return toMembers(this.resolve(resource, resource));
  }

  public resolve(value: CfnResource | string, holder: CfnResource): unknown {
    return resolveKeepingReferences(value, holder, this.references);
  }

  /** Returns the resource that a value refers to. An override may name it by its logical ID. */
  public findTarget(value: unknown, holder: CfnResource): CfnResource | undefined {
    const { 'Fn::GetAtt': attribute, Ref: key = toList(attribute)[0] } = toMembers(value);
    const target = this.references.get(String(key))?.target ?? this.resources.get(`${holder.stack.node.path}#${key}`);
    return CfnResource.isCfnResource(target) ? target : undefined;
  }

  /**
   * Returns a value as a string. It has `<construct path>` for the generated name of a log group or a function, and
   * `{…}` for any other part that is known only at deployment. Neither contains a colon, which separates the segments of an ARN.
   */
  public spell(value: unknown, holder: CfnResource): string {
    if (typeof value === 'string') return value;
    const { 'Fn::Join': join, 'Fn::GetAtt': attribute, Ref: key } = toMembers(value);
    const [separator, parts] = toList(join);
    if (Array.isArray(parts)) return parts.map((part) => this.spell(part, holder)).join(String(separator));
    const target = this.findTarget(value, holder);
    const isArn = attribute !== undefined || this.references.get(String(key))?.displayName === 'Arn';
    if (target?.cfnResourceType === FUNCTION && !isArn) return this.spellName(target, 'FunctionName');
    if (target?.cfnResourceType !== LOG_GROUP) return JSON.stringify(value).replace(/"/g, '').replace(/:+/g, ' ');
    const name = this.spellName(target, 'LogGroupName');
    return isArn ? `arn::logs:::log-group:${name}:*` : name;
  }

  private spellName(resource: CfnResource, property: string): string {
    return this.spell(this.read(resource)[property] ?? `<${resource.node.path.replaceAll(':', ' ')}>`, resource);
  }
}

function listStatements(policy: unknown, holder: CfnResource): RolePermissions['statements'] {
  // A policy that is no plain document, such as an `Fn::If`, yields one statement without members.
  const { Statement = {} } = toMembers(toMembers(policy).PolicyDocument);
  return toList(Statement).map((statement) => ({ statement, holder }));
}

function toList(value: unknown): unknown[] {
  return value === undefined ? [] : [value].flat();
}
