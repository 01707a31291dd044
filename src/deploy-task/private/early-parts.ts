/**
 * Warns of a service or a function inside `before` that still precedes the job. It is no error, because such apps are
 * deployed.
 *
 * | the service, function or alias                        | synthesis                         |
 * |-------------------------------------------------------|-----------------------------------|
 * | is in `after`, or is behind an alias or version in it | accepts it                        |
 * | is run by the job, or by a task that precedes the job | accepts it                        |
 * | is a function of the job's cluster, such as a hook    | accepts it                        |
 * | serves a custom resource that precedes the job        | accepts it                        |
 * | otherwise                                             | warns, with the path between them |
 */
import { CfnResource, Stack } from 'aws-cdk-lib';
import { Construct, IConstruct } from 'constructs';
import { isApplication } from './before';
import { BoundJob } from './bound-job';
import { findStarted, QUALIFIER } from './parts';
import { TaskOrder } from './task-order';
import { toMembers } from '../../contract/values';
import { DependencyGraph, isCustomResource, listResources } from '../../private/dependencies';
import { findResourceReferences } from '../../private/template-graph';
import { addWarning } from '../../private/warnings';
import { isOwnResponder } from '../../provider/responder';

/** @param tasks all tasks of the root stack, which are already ordered */
export function warnOfEarlyParts(
  { task, jobs, before = [], after = [] }: TaskOrder,
  tasks: readonly TaskOrder[],
): void {
  const parts = listResources(before).filter(isApplication);
  if (parts.length === 0) return;

  const graph = new DependencyGraph();
  const resources = jobs.map(({ resource }) => resource);
  const earlier = graph.collect(resources);
  const early = new Set(parts.filter((part) => earlier.has(part)));
  if (early.size === 0) return;

  const earlierJobs = tasks.flatMap((other) => other.jobs).filter(({ resource }) => earlier.has(resource));
  const accepted = new Set([
    ...listResources(after).flatMap(listWithTargets),
    ...earlierJobs.flatMap(({ resource, job }) => listOwnFunctions(resource, job)),
    ...[...earlier].filter(isCustomResource).flatMap(listProviderResources),
  ]);

  for (const part of early) {
    if (accepted.has(part) || part.node.scopes.some(isOwnResponder)) continue;
    addWarning(task, 'partRunsBeforeJob', describeEarlyPart(part, graph.findPath(resources, part)));
  }
}

/** An alias or a version cannot precede the job without its function. */
function listWithTargets(resource: CfnResource): CfnResource[] {
  if (!QUALIFIER.test(resource.cfnResourceType)) return [resource];

  const targets = findResourceReferences(resource, []).map(({ element }) => element);
  return [resource, ...targets.filter((target) => CfnResource.isCfnResource(target)).flatMap(listWithTargets)];
}

function listOwnFunctions(scope: IConstruct, job: BoundJob): CfnResource[] {
  const { sent } = job;
  const started = sent.kind === 'execution' ? findStarted(scope, sent.functionArn ?? sent.stateMachineArn) : [];
  const needed = job.listNeeds().flatMap(({ constructs = [] }) => constructs.filter((need) => need !== undefined));
  return [...started, ...listResources(needed)].filter(
    ({ cfnResourceType }) => cfnResourceType !== 'AWS::ECS::Service',
  );
}

/** Returns the target of the service token, and the rest of the provider that the target belongs to. */
function listProviderResources(customResource: CfnResource): CfnResource[] {
  const token = findResourceReferences(customResource, []).find(({ path }) =>
    path.some((name) => /^serviceToken$/i.test(name)),
  );
  if (token === undefined) return [];

  // The providers of aws-cdk-lib and of this library have no common type.
  const provider = token.element.node.scopes.filter((scope) => 'serviceToken' in scope && !Stack.isStack(scope)).pop();
  const { handlerFunction, onEventHandler, isCompleteHandler } = toMembers(provider);
  const candidates = [token.element, provider, handlerFunction, onEventHandler, isCompleteHandler];
  return listResources(candidates.filter((candidate) => Construct.isConstruct(candidate)));
}

function describeEarlyPart(part: CfnResource, path: readonly CfnResource[]): string {
  const name = findDeclared(part).node.path;
  const chain = path.map((resource) => findDeclared(resource).node.path).join(' -> ');
  return (
    `before contains ${name}, but the job depends on it, so it is deployed first: ${chain}. Remove one of these ` +
    `dependencies, such as a grant or a reference. If the job needs its new version, list ${name} in after.`
  );
}

/** Returns the construct that the app has declared, such as a `Function` for its `CfnFunction`. */
function findDeclared(construct: IConstruct): IConstruct {
  const { scope } = construct.node;
  return scope?.node.defaultChild === construct ? findDeclared(scope) : construct;
}
