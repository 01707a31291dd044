/** Logging and tracing for this library's state machines, which one context value turns on. */
import { Aws, Fn, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as sfn from 'aws-cdk-lib/aws-stepfunctions';
import { IConstruct } from 'constructs';
import { createLogGroup } from './log-group';
import { toMembers } from '../../contract/values';
import { describeValue, misuse } from '../../private/checks';
import { sliceKeptAddress } from '../../private/kept-paths';
import { destroyOnRemoval } from '../../private/removal';
import { resolveResource } from '../../private/template-graph';
import { addNote } from '../../private/warnings';
import { whenComplete } from '../../private/when-complete';
import { attachIfMutable } from '../permissions/attach-policy';
import { acknowledge, createWildcardStatement } from '../permissions/permissions';
import { usesPrecreatedRoles } from '../permissions/stack-queries';
import { getSharedFunctionOptions } from '../shared-functions';

/** The CDK context key. It can be set in `cdk.json`, or on an app, a stage or a stack. */
const CONTEXT_KEY = 'cdk-custom-resource-kit:logAndTraceStateMachines';

/**
 * Step Functions adds each log group to one resource policy of at most 5,120 characters for the whole account. When that
 * is nearly full, CloudWatch Logs allows all log groups with this prefix instead.
 *
 * @see https://docs.aws.amazon.com/step-functions/latest/dg/bp-cwl.html
 */
const LOG_GROUP_PREFIX = '/aws/vendedlogs/states/';

/** Returns whether the context turns logging and tracing on or off, or undefined if it has no value. */
function readContext(scope: IConstruct): boolean | undefined {
  const value: unknown = scope.node.tryGetContext(CONTEXT_KEY);
  if (value === undefined || typeof value === 'boolean') return value;
  // The CLI passes the value of `--context` as a string.
  if (value === 'true' || value === 'false') return value === 'true';
  throw misuse(
    Stack.of(scope),
    `The context value ${CONTEXT_KEY} must be true or false, but it is ${describeValue(value)}. Correct or remove it.`,
  );
}

/**
 * Turns logging and tracing on or off, as the context requests.
 *
 * @returns whether they are on
 */
export function configureLogsAndTraces(stateMachine: sfn.StateMachine): boolean {
  const isOn = readContext(stateMachine);
  const resource = stateMachine.node.defaultChild;
  if (isOn === undefined || !(resource instanceof sfn.CfnStateMachine)) return false;

  if (!isOn) {
    // A deployed state machine keeps a configuration that its template omits:
    // https://github.com/aws/aws-cdk/issues/30814
    resource.loggingConfiguration ??= { level: sfn.LogLevel.OFF };
    resource.tracingConfiguration ??= { enabled: false };
    return false;
  }

  const policy = allowLogsAndTraces(stateMachine);
  const options = getSharedFunctionOptions(stateMachine);
  const { logGroupArn } = options.logGroup ?? createLogGroup(stateMachine, options, nameLogGroup(policy));
  resource.loggingConfiguration = {
    level: sfn.LogLevel.ALL,
    includeExecutionData: false,
    destinations: [{ cloudWatchLogsLogGroup: { logGroupArn } }],
  };
  resource.tracingConfiguration = { enabled: true };

  // Step Functions checks the role's permissions when it creates or updates the state machine.
  resource.node.addDependency(policy);
  return true;
}

/**
 * The policy is a managed one, because the inline policies of the polling state machine's role may fill its quota.
 *
 * @see https://docs.aws.amazon.com/step-functions/latest/dg/cw-logs.html
 * @see https://docs.aws.amazon.com/step-functions/latest/dg/concepts-xray-tracing.html
 */
function allowLogsAndTraces(stateMachine: sfn.StateMachine): iam.ManagedPolicy {
  const statements = [
    createWildcardStatement('Step Functions requires these permissions for all resources to deliver logs and traces', {
      actions: [
        'logs:CreateLogDelivery',
        'logs:CreateLogStream',
        'logs:DeleteLogDelivery',
        'logs:DescribeLogGroups',
        'logs:DescribeResourcePolicies',
        'logs:GetLogDelivery',
        'logs:ListLogDeliveries',
        'logs:PutLogEvents',
        'logs:PutResourcePolicy',
        'logs:UpdateLogDelivery',
        'xray:GetSamplingRules',
        'xray:GetSamplingTargets',
        'xray:PutTelemetryRecords',
        'xray:PutTraceSegments',
      ],
    }),
  ];

  const policy = new iam.ManagedPolicy(stateMachine, 'Logs', { statements });
  attachIfMutable(policy, stateMachine.role);
  acknowledge(policy, statements);
  destroyOnRemoval(policy);
  return policy;
}

/**
 * The prefix requires a name in the template, but a retained log group would block the next one with that name. So the
 * name ends in that of the policy, which CloudFormation generates anew whenever it creates the two.
 */
function nameLogGroup(policy: iam.ManagedPolicy): string {
  if (!usesPrecreatedRoles(policy)) {
    return LOG_GROUP_PREFIX + Fn.select(1, Fn.split(':policy/', policy.managedPolicyArn));
  }
  // The template has no policy, so the name is unique only to the stack's ID.
  const stackUuid = Fn.select(2, Fn.split('/', Aws.STACK_ID));
  return `${LOG_GROUP_PREFIX}${Aws.STACK_NAME}-${sliceKeptAddress(policy, 2, 10)}-${stackUuid}`;
}

/**
 * Lets CloudWatch Logs decrypt the events of a state machine that has a customer managed key, if logging is on.
 *
 * @see https://docs.aws.amazon.com/step-functions/latest/dg/encryption-at-rest.html
 */
export function allowLogDelivery(stateMachine: sfn.StateMachine, key: kms.IKey): void {
  if (readContext(stateMachine) !== true) return;

  const { partition, region, account } = Stack.of(stateMachine);
  key.addToResourcePolicy(
    new iam.PolicyStatement({
      principals: [new iam.ServicePrincipal('delivery.logs.amazonaws.com')],
      actions: ['kms:Decrypt'],
      resources: ['*'],
      conditions: { StringLike: { 'kms:EncryptionContext:SourceArn': `arn:${partition}:logs:${region}:${account}:*` } },
    }),
  );
}

/** Keeps the `ResponseURL` out of the log if a blueprint or an aspect asks for execution data. */
export function excludeExecutionData(stateMachine: sfn.StateMachine): void {
  const resource = stateMachine.node.defaultChild;
  if (!(resource instanceof sfn.CfnStateMachine)) return;

  whenComplete(resource, () => {
    const { LoggingConfiguration } = resolveResource(resource).Properties ?? {};
    if (!toMembers(LoggingConfiguration).IncludeExecutionData) return;

    resource.addPropertyOverride('LoggingConfiguration.IncludeExecutionData', false);
    addNote(
      stateMachine,
      'executionDataExcluded',
      'This state machine logs without execution data, although the app asks for it. That data contains the ' +
        'ResponseURL and the secret outputs of each polled request.',
    );
  });
}
