/**
 * Reports a function that an aspect, a mixin or an override has pointed at another log group than the one that this
 * library has allowed it to write to. Lambda runs such a function, but its logs are lost.
 *
 * | the role's permission for the new log group                                   | result    |
 * |-------------------------------------------------------------------------------|-----------|
 * | is in the app                                                                 | nothing   |
 * | depends on an imported role or policy, or on a value known only at deployment | a note    |
 * | is missing                                                                    | a warning |
 */
import { CfnResource, Stage } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { toMembers } from '../../contract/values';
import { spellName } from '../checks';
import { PolicyIndex, RolePermissions } from './policy-index';
import { mayHaveOverride, resolveKeepingReferences } from '../template-graph';
import { addNote, addWarning } from '../warnings';

type Verdict = 'allowed' | 'unknown' | 'missing';

/** The managed policies of AWS that are commonly given to a function, and that allow writing to every log group. */
const ALLOWS_ALL_LOGS = /:aws:policy\/(?:service-role\/AWSLambda\w+ExecutionRole|AdministratorAccess)$/;

/** @see https://docs.aws.amazon.com/lambda/latest/dg/monitoring-cloudwatchlogs.html */
const WRITING = ['logs:createlogstream', 'logs:putlogevents'];

const KEEP_LOG_GROUP =
  'Lambda uses that log group because LoggingConfig no longer has a LogGroup. Override only what you need, such as ' +
  'LoggingConfig.LogFormat.';

/** A rule for all functions makes each of them search the app, so they share the result. */
const policiesByStage = new WeakMap<IConstruct, PolicyIndex>();

/** Checks the function's log group in the final template. */
export function warnOfUnwritableLogGroup(fn: lambda.Function): void {
  const resource = fn.node.defaultChild;
  if (!(resource instanceof lambda.CfnFunction)) return;
  const validate = (): string[] => {
    const isUnchanged = toMembers(resource.loggingConfig).logGroup === fn.logGroup.logGroupName;
    if (isUnchanged && !mayHaveOverride(resource, 'LoggingConfig')) return [];
    const resolve = (value: CfnResource | string): unknown => resolveKeepingReferences(value, resource, new Map());
    const { LogGroup } = toMembers(toMembers(resolve(resource)).LoggingConfig);
    if (JSON.stringify(LogGroup) !== JSON.stringify(resolve(fn.logGroup.logGroupName))) report(fn, resource);
    return [];
  };
  resource.node.addValidation({ validate });
}

function report(fn: lambda.Function, resource: CfnResource): void {
  const stage = Stage.of(fn) ?? fn.node.root;
  const policies = policiesByStage.get(stage) ?? new PolicyIndex(stage);
  policiesByStage.set(stage, policies);
  const { LoggingConfig, Role } = policies.read(resource);
  const { LogGroup } = toMembers(LoggingConfig);
  // Without a log group, Lambda uses one that is named after the function.
  const name =
    LogGroup === undefined
      ? `/aws/lambda/${policies.spell(policies.resolve(resource.ref, resource), resource)}`
      : policies.spell(LogGroup, resource);
  const verdict = judgeRole(policies, policies.findTarget(Role, resource), name);
  const cause = `An aspect, a mixin or an override sends the logs of this function to the log group ${name}.`;
  const fix = LogGroup === undefined ? KEEP_LOG_GROUP : describePassingLogGroup();
  if (verdict === 'missing') {
    addWarning(fn, 'logGroupNotWritable', `${cause} No policy of the app lets the function write there. ${fix}`);
  } else if (verdict === 'unknown') {
    addNote(fn, 'logGroupNotChecked', `${cause} Synthesis cannot determine whether it may write there. ${fix}`);
  }
}

function describePassingLogGroup(): string {
  return (
    `Pass that log group as ${spellName('logGroup')} to ${spellName('configureSharedFunctions')}, to your providers and in ` +
    `the ${spellName('functionOptions')} of your jobs. Or allow the function's role to write to it.`
  );
}

function judgeRole(policies: PolicyIndex, role: CfnResource | undefined, name: string): Verdict {
  if (role?.cfnResourceType !== 'AWS::IAM::Role') return 'unknown';
  const own = policies.list(role);
  const verdicts = WRITING.map((action): Verdict => {
    const verdict = judgeAction(policies, own, action, name);
    if (verdict !== 'missing') return verdict;
    // The app may have imported this very role, to grant it the permission.
    return judgeAction(policies, policies.listForImportedRoles(), action, name) === 'missing' ? 'missing' : 'unknown';
  });
  if (verdicts.includes('missing')) return 'missing';
  return verdicts.includes('unknown') ? 'unknown' : 'allowed';
}

function judgeAction(
  policies: PolicyIndex,
  { statements, importedArns }: RolePermissions,
  action: string,
  name: string,
): Verdict {
  const verdicts = [
    ...importedArns.map((arn) => (ALLOWS_ALL_LOGS.test(arn) ? 'allowed' : 'unknown')),
    ...statements.flatMap(({ statement, holder }) => {
      const { Effect, Action, Resource } = toMembers(statement);
      if (Effect === 'Deny') return [];
      // Such as `NotAction`, or a statement inside an `Fn::If`.
      if (Action === undefined || Resource === undefined) return ['unknown'];
      const spellAll = (values: unknown): string[] => [values].flat().map((value) => policies.spell(value, holder));
      if (!spellAll(Action).some((pattern) => matches(pattern.toLowerCase(), action))) return [];
      return spellAll(Resource).map((arn) => judgeArn(arn, name));
    }),
  ];
  if (verdicts.includes('allowed')) return 'allowed';
  return verdicts.includes('unknown') ? 'unknown' : 'missing';
}

/** Both strings may contain the placeholders of `PolicyIndex.spell`. */
function judgeArn(arn: string, name: string): Verdict {
  // The partition, the region and the account are taken to be the function's.
  const segments = arn.split(':').map((segment, index) => ([1, 3, 4].includes(index) ? '*' : segment));
  const pattern = segments.join(':');
  if (matches(pattern, `arn::logs:::log-group:${name}:log-stream:any`)) return 'allowed';
  // CloudFormation generates a name for one resource only.
  if (pattern.includes('<')) return 'missing';
  const mayMatchGenerated = name.includes('<') && /[*?]/.test(segments[6] ?? '');
  return mayMatchGenerated || `${pattern}${name}`.includes('{') ? 'unknown' : 'missing';
}

/** Matches the wildcards of IAM. */
function matches(pattern: string, value: string): boolean {
  const escaped = pattern.replace(/[.+^${}()|[\]\\]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('*', '.*').replaceAll('?', '.')}$`).test(value);
}
