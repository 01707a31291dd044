/**
 * Decides whether a stack's policies allow a call of `DeployTask`'s function.
 *
 * The resources and condition keys of each action are those of the Service Authorization Reference:
 * https://docs.aws.amazon.com/service-authorization/latest/reference/reference_policies_actions-resources-contextkeys.html
 */
import type { ResourceOperation } from '../../../../local/cloudformation/resources/aws-resource';

export const ACCOUNT = '000000000000';
const formatArn = (service: string, resource: string): string => `arn:aws:${service}:us-east-1:${ACCOUNT}:${resource}`;

export interface Call {
  readonly action: string;
  readonly parameters: Readonly<Record<string, any>>;
}

interface Access {
  readonly action: string;
  readonly resource: string;
  readonly context?: Readonly<Record<string, string>>;
}

interface Statement {
  readonly Effect: string;
  readonly Action: string | string[];
  readonly Resource: string | string[];
  readonly Condition?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export class JobPermissions {
  /** The evaluated properties of the resources that exist. */
  private readonly resources = new Map<string, { readonly type: string; readonly properties: Record<string, any> }>();

  /** @param functionId matches the logical ID of the function that makes the calls */
  constructor(private readonly functionId: RegExp) {}

  apply({ operation, logicalId, type, properties }: ResourceOperation): void {
    if (operation !== 'Delete') this.resources.set(logicalId, { type, properties });
    // The Delete of a task definition may be that of a replaced revision.
    else if (type !== 'AWS::ECS::TaskDefinition') this.resources.delete(logicalId);
  }

  /** Returns what the call needs, and the policies of this moment do not allow. */
  listDenied(call: Call): Access[] {
    const statements = this.listStatements();
    return this.listAccesses(call).filter((access) => !statements.some((statement) => allows(statement, access)));
  }

  private list(type: RegExp, logicalId = /^/): Record<string, any>[] {
    const found = [...this.resources].filter(([id, resource]) => type.test(resource.type) && logicalId.test(id));
    return found.map(([, { properties }]) => properties);
  }

  private listStatements(): Statement[] {
    const [fn, ...others] = this.list(/^AWS::Lambda::Function$/, this.functionId);
    if (fn === undefined || others.length > 0) throw new Error(`${this.functionId} must match one function.`);
    return this.list(/^AWS::IAM::(?:Managed)?Policy$/)
      .filter(({ Roles = [] }) => Roles.includes(fn.Role.split('/').at(-1)))
      .flatMap(({ PolicyDocument }) => PolicyDocument.Statement);
  }

  private listAccesses({ action, parameters: p }: Call): Access[] {
    const inCluster = (resource: string) => ({
      action: `ecs:${action}`,
      resource,
      context: { 'ecs:cluster': p.cluster },
    });
    // The ID of a build is `<project>:<uuid>`.
    const ofProject = (id: string) => ({
      action: `codebuild:${action}`,
      resource: formatArn('codebuild', `project/${id.split(':')[0]}`),
    });
    switch (action) {
      case 'RunTask':
        return [inCluster(p.taskDefinition), ...this.listPassedRoles()];
      case 'DescribeTasks':
      case 'StopTask':
        return (p.tasks ?? [p.task]).map(inCluster);
      case 'ListTasks':
        return [inCluster(formatArn('ecs', `container-instance/${p.cluster.split('/').at(-1)}/*`))];
      case 'GetLogEvents':
        return [
          {
            action: `logs:${action}`,
            resource: formatArn('logs', `log-group:${p.logGroupName}:log-stream:${p.logStreamName}`),
          },
        ];
      case 'StartBuild':
      case 'ListBuildsForProject':
      case 'BatchGetBuilds':
      case 'StopBuild':
        return (p.ids ?? [p.id ?? p.projectName]).map(ofProject);
      case 'StartExecution':
      case 'ListExecutions':
      case 'DescribeExecution':
      case 'StopExecution':
        return [{ action: `states:${action}`, resource: p.executionArn ?? p.stateMachineArn }];
      case 'DescribeStacks':
        return [{ action: `cloudformation:${action}`, resource: p.StackName }];
      default:
        return [{ action, resource: 'unknown' }];
    }
  }

  private listPassedRoles(): Access[] {
    const context = { 'iam:PassedToService': 'ecs-tasks.amazonaws.com' };
    return this.list(/^AWS::ECS::TaskDefinition$/)
      .flatMap(({ TaskRoleArn, ExecutionRoleArn }) => [TaskRoleArn, ExecutionRoleArn])
      .map((resource) => ({ action: 'iam:PassRole', resource, context }));
  }
}

function allows(
  { Effect, Action, Resource, Condition = {} }: Statement,
  { action, resource, context }: Access,
): boolean {
  const isMet = Object.entries(Condition).every(
    ([operator, keys]) =>
      ['ArnEquals', 'StringEquals'].includes(operator) &&
      Object.entries(keys).every(([key, value]) => context?.[key] === value),
  );
  return Effect === 'Allow' && isMet && matches(Action, action) && matches(Resource, resource);
}

function matches(patterns: string | string[], value: string): boolean {
  const toRegExp = (pattern: string) => new RegExp(`^${pattern.replace(/[^\w*]/g, '\\$&').replaceAll('*', '.*')}$`);
  return [patterns].flat().some((pattern) => toRegExp(pattern).test(value));
}
