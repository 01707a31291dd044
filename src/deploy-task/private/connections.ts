/**
 * Lets the function of a job connect to a server, if it has the app's own security groups.
 *
 * A second resource for the same rule fails, or revokes the rule when it is deleted
 * (https://github.com/aws/aws-cdk/issues/24305). So a deployed rule must keep its logical ID and its stack. aws-cdk-lib
 * chooses both, and puts each rule into the stack of the job's group. The first row that fits then decides about it:
 *
 * | the new rule                                                 | is                                      |
 * |--------------------------------------------------------------|-----------------------------------------|
 * | repeats the app's egress rule, which precedes the job        | removed, and the job waits for that one |
 * | causes no cycle, repeats the app's, and follows the job      | removed                                 |
 * | causes no cycle                                              | kept, even if a wider rule covers it    |
 * | repeats a rule in any stack                                  | removed, and the job waits for that one |
 * | is an egress rule that a wider one covers                    | removed                                 |
 * | is any other                                                 | moved to the task's stack               |
 */
import { createHash } from 'crypto';
import { CfnResource, Stack, Stage } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { coversPort, Direction, includes, listFormsOfPort, listIds, listRules } from './rules';
import {
  collectEarlierStacks,
  DependencyGraph,
  findRootStack,
  isDeployedAfter,
  listResources,
} from '../../private/dependencies';
import { findReferencedResources } from '../../private/template-graph';

type CfnRule = ec2.CfnSecurityGroupIngress | ec2.CfnSecurityGroupEgress;

export const RULE_DESCRIPTION = 'The job of a DeployTask';

const MOVED_RULES_ID = 'DeployTaskRules';

/** @returns the rules that take the place of the job's own, in any stack. The job must wait for them. */
export function addMissingRules(fn: lambda.Function, server: ec2.Connections, port: ec2.Port): CfnResource[] {
  const [own, theirs] = [fn.connections.securityGroups, server.securityGroups];
  const groups = [...own, ...theirs];
  // A rule in any other stack may be deployed after the job has run.
  const stacks = [...new Set([fn, ...groups].map((construct) => Stack.of(construct)))];
  const resources = stacks.flatMap(listOwnResources);
  const ports = listFormsOfPort(port, fn);

  const findRules = (direction: Direction, ids: readonly unknown[], peers: readonly unknown[]): CfnResource[] =>
    listRules(resources, direction)
      .filter((rule) => includes(ids, rule.group) && includes(peers, rule.peer) && coversPort(rule, ports))
      .map(({ resource }) => resource);

  const ingress = findRules('Ingress', listIds(theirs), listIds(own));
  const egress = findRules('Egress', listIds(own), [...listIds(theirs), '0.0.0.0/0']);
  const canSend = egress.length > 0 || own.some(({ allowAllOutbound }) => allowAllOutbound);

  const existing = new Set(listResources(groups));
  if (ingress.length === 0) fn.connections.allowTo(server, port, RULE_DESCRIPTION);
  else if (!canSend) for (const peer of theirs) own[0]?.addEgressRule(peer, port, RULE_DESCRIPTION);
  const added = [...new Set(listResources(groups))].filter(isCfnRule).filter((rule) => !existing.has(rule));

  const ofOtherJobs = [...ingress, ...egress].filter(isMoved);
  return [...ofOtherJobs, ...added.flatMap((rule) => settleRule(rule, { fn, stacks, added, canSend }))];
}

interface Situation {
  readonly fn: lambda.Function;
  /** The stacks of the function and of the groups on both sides. */
  readonly stacks: readonly Stack[];
  readonly added: readonly CfnResource[];
  readonly canSend: boolean;
}

/** Follows the table above, and returns the rules that take the place of this one. */
function settleRule(rule: CfnRule, { fn, stacks, added, canSend }: Situation): CfnResource[] {
  const isEgress = getDirection(rule) === 'Egress';
  const listRepeats = (): CfnResource[] => findRepeats(rule).filter((repeat) => !added.includes(repeat));
  // Deleting the twin of another job's deployed rule could revoke it for both jobs.
  const repeats = isEgress ? listRepeats().filter((repeat) => !isRuleOfJob(repeat) || isMoved(repeat)) : [];

  const isKnownToPrecede = ({ stack }: CfnResource): boolean =>
    findRootStack(stack) === findRootStack(fn)
      ? stacks.includes(stack) || stack === Stack.of(fn).nestedStackParent
      : collectEarlierStacks(findRootStack(fn), fn).has(findRootStack(stack));
  const earlier = repeats.filter((repeat) => isKnownToPrecede(repeat) && !isDeployedAfter(repeat, fn));
  if (earlier.length > 0) return replaceRule(rule, earlier);

  if (!causesCycle(rule, fn)) return repeats.length > 0 && isDeployedAfter(rule, fn) ? replaceRule(rule, []) : [];
  const repeated = listRepeats().slice(0, 1);
  if (repeated.length > 0 || (isEgress && canSend)) return replaceRule(rule, repeated);
  return replaceRule(rule, [copyRule(rule, Stack.of(fn))]);
}

const isCfnRule = (resource: CfnResource): resource is CfnRule =>
  resource instanceof ec2.CfnSecurityGroupIngress || resource instanceof ec2.CfnSecurityGroupEgress;

const isRuleOfJob = (resource: CfnResource): boolean =>
  isCfnRule(resource) && resource.description === RULE_DESCRIPTION;

const isMoved = ({ node }: CfnResource): boolean => node.scope?.node.id === MOVED_RULES_ID;

const getDirection = (rule: CfnRule): Direction => (rule instanceof ec2.CfnSecurityGroupEgress ? 'Egress' : 'Ingress');

const listOwnResources = (stack: Stack): CfnResource[] =>
  listResources([stack]).filter((resource) => resource.stack === stack);

const listKeys = (rule: CfnRule): string[] => listRules([rule], getDirection(rule)).map(({ key }) => key);

/** Finds the other resources that describe the same rule. It reads no other group, which could fix a `Lazy`. */
function findRepeats(rule: CfnRule): CfnResource[] {
  const stage = Stage.of(rule);
  const others = listResources([stage ?? rule.stack]).filter(
    (resource) =>
      resource !== rule && resource.cfnResourceType === rule.cfnResourceType && Stage.of(resource) === stage,
  );
  const keys = listKeys(rule);
  return listRules([...others, ...findReferencedResources(rule.groupId, rule)], getDirection(rule))
    .filter(({ key }) => keys.includes(key))
    .map(({ resource }) => resource);
}

/** It may overlook a cycle, but must never report one in an app that can be deployed, whose rule would then move. */
function causesCycle(rule: CfnRule, fn: lambda.Function): boolean {
  const graph = new DependencyGraph();
  if (graph.dependsOnItself(rule)) return true;

  const [home, taskStack] = [findRootStack(rule), findRootStack(fn)];
  if (home === taskStack) return false;

  const foreign = [...graph.collect([rule])].filter((resource) => findRootStack(resource) !== home);
  const needed = new Set([...graph.collect(foreign)].map(findRootStack));
  const earlier = [...needed].flatMap((stack) => [stack, ...collectEarlierStacks(stack, fn)]);
  // The task waits for the rules below its groups, even if a group is imported by its ID.
  const isAwaited = listResources(fn.connections.securityGroups).includes(rule);
  return earlier.includes(home) || (isAwaited && earlier.includes(taskStack));
}

/**
 * A group that is created without an egress rule allows all outbound traffic. aws-cdk-lib prevents that with a rule
 * that matches nothing, but has dropped it for the new one. So it is added again.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-resource-ec2-securitygroup.html
 */
function replaceRule(rule: CfnRule, replacements: CfnResource[]): CfnResource[] {
  const { scope: group, id } = rule.node;
  group?.node.tryRemoveChild(id);
  if (group instanceof ec2.SecurityGroup && !group.allowAllOutbound && !hasEgressRule(group)) {
    group.addEgressRule(ec2.Peer.ipv4('255.255.255.255/32'), ec2.Port.icmpTypeAndCode(252, 86), 'Disallow all traffic');
  }
  return replacements;
}

const hasEgressRule = (group: ec2.SecurityGroup): boolean =>
  listRules(listOwnResources(group.stack), 'Egress').some((rule) => includes(listIds([group]), rule.group));

/** The copy belongs to the stack, so that it keeps its logical ID if a task is renamed, added or removed. */
function copyRule(rule: CfnRule, stack: Stack): CfnRule {
  const scope = stack.node.tryFindChild(MOVED_RULES_ID) ?? new Construct(stack, MOVED_RULES_ID);
  const id = `${getDirection(rule)}${createHash('sha256').update(listKeys(rule).join()).digest('hex').slice(0, 8)}`;
  return rule instanceof ec2.CfnSecurityGroupEgress
    ? new ec2.CfnSecurityGroupEgress(scope, id, rule)
    : new ec2.CfnSecurityGroupIngress(scope, id, rule);
}
