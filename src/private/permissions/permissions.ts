/**
 * The statements that the functions of this package need, and the reasons for those that name no resource.
 */
import { CfnResource } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import { Construct } from 'constructs';

/**
 * Key of the metadata in which cdk-nag 3 and the CDK's own validations look for reasons to accept a finding
 * (`Validations.ACKNOWLEDGED_RULES_METADATA_KEY`).
 */
export const ACKNOWLEDGED_RULES = 'aws:cdk:acknowledged-rules';

/**
 * Writing to one log group, without the right to create others.
 *
 * `Fn::GetAtt` of a log group's `Arn` ends in `:*`, which covers its streams.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-resource-logs-loggroup.html
 */
export function writeLogs(logGroup: logs.ILogGroup): iam.PolicyStatement {
  return new iam.PolicyStatement({
    actions: ['logs:CreateLogStream', 'logs:PutLogEvents'],
    resources: [logGroup.logGroupArn],
  });
}

/** Calling the function with this ARN. Sending it the records of invocations needs the same right. */
export function invoke(functionArn: string): iam.PolicyStatement {
  return new iam.PolicyStatement({ actions: ['lambda:InvokeFunction'], resources: [functionArn] });
}

export function startExecution(stateMachineArn: string): iam.PolicyStatement {
  return new iam.PolicyStatement({ actions: ['states:StartExecution'], resources: [stateMachineArn] });
}

/** Reading environment variables that a customer's key encrypts. */
export function decrypt(key: kms.IKey): iam.PolicyStatement {
  return new iam.PolicyStatement({ actions: ['kms:Decrypt'], resources: [key.keyArn] });
}

/**
 * The network interfaces of a function in a VPC.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/configuration-vpc.html
 */
export function manageNetworkInterfaces(): iam.PolicyStatement {
  return forAllResources(
    'Lambda manages the network interfaces of a function in a VPC with the role of the function, and their ' +
      'ids are not known before',
    {
      actions: [
        'ec2:AssignPrivateIpAddresses',
        'ec2:CreateNetworkInterface',
        'ec2:DeleteNetworkInterface',
        'ec2:DescribeNetworkInterfaces',
        'ec2:DescribeSubnets',
        'ec2:UnassignPrivateIpAddresses',
      ],
    },
  );
}

/** @see https://docs.aws.amazon.com/service-authorization/latest/reference/list_awsx-ray.html */
export function sendTraces(): iam.PolicyStatement {
  return forAllResources('X-Ray defines no resource-level rights for sending traces', {
    actions: ['xray:PutTelemetryRecords', 'xray:PutTraceSegments'],
  });
}

/** Reasons to accept the findings of cdk-nag in a statement, by rule. */
const explanations = new WeakMap<iam.PolicyStatement, Readonly<Record<string, string>>>();

/** A resolved ARN as cdk-nag writes it in findings, with references in angle brackets. */
export function inFindings(arn: unknown): string {
  if (typeof arn === 'string') return arn;
  const { Ref: name, 'Fn::GetAtt': attribute, 'Fn::Join': join } = Object(arn);
  if (Array.isArray(join)) return join[1].map(inFindings).join(join[0]);
  return `<${name ?? [attribute].flat().join('.')}>`;
}

/** A statement with the reasons to accept what cdk-nag finds in it, by rule. */
export function explained(
  props: iam.PolicyStatementProps,
  reasons: Readonly<Record<string, string>>,
): iam.PolicyStatement {
  const statement = new iam.PolicyStatement(props);
  explanations.set(statement, reasons);
  return statement;
}

/** A statement for all resources, with the reason for that. */
export function forAllResources(
  reason: string,
  props: Omit<iam.PolicyStatementProps, 'resources'>,
): iam.PolicyStatement {
  return explained({ ...props, resources: ['*'] }, { 'AwsSolutions-IAM5[Resource::*]': reason });
}

export function isExplained(statement: iam.PolicyStatement): boolean {
  return explanations.has(statement);
}

/** Gives cdk-nag the reasons of the statements. @param holder the role or policy with the statements */
export function acknowledge(holder: Construct, statements: readonly iam.PolicyStatement[]): void {
  const reasons = new Map<string, Set<string>>();
  const entries = statements.flatMap((statement) => Object.entries(explanations.get(statement) ?? {}));
  for (const [rule, reason] of entries) {
    reasons.set(rule, (reasons.get(rule) ?? new Set()).add(reason));
  }
  if (reasons.size === 0) return;
  const joined = [...reasons].map(([rule, ofRule]) => [rule, [...ofRule].join('; ')]);
  acknowledgeRules(holder, Object.fromEntries(joined));
}

/**
 * Gives cdk-nag reasons to accept findings. Version 3 reads the construct's metadata, version 2 the
 * template's.
 *
 * @param reasons by rule, with the finding in brackets where a rule has several
 */
export function acknowledgeRules(holder: Construct, reasons: Readonly<Record<string, string>>): void {
  const resource = holder.node.defaultChild;
  if (!CfnResource.isCfnResource(resource)) return;
  resource.node.addMetadata(ACKNOWLEDGED_RULES, reasons);
  const suppressed = Object.entries(reasons).map(([rule, reason]) => {
    const [id, finding] = rule.split(/[[\]]/);
    return finding === undefined ? { id, reason } : { id, reason, applies_to: [finding] };
  });
  resource.addMetadata('cdk_nag', { rules_to_suppress: suppressed });
}

/** A role for Lambda with its statements inside, so that it needs no policy resource and no policy of AWS. */
export function functionRoleProps(document: iam.PolicyDocument): iam.RoleProps {
  return {
    assumedBy: new iam.ServicePrincipal('lambda.amazonaws.com'),
    inlinePolicies: { Function: document },
  };
}
