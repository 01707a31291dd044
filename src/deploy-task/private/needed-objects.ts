/**
 * Lets `onDestroy` end before the objects of a bucket are deleted, if its job refers to that bucket, as a last backup
 * does. CloudFormation deletes a resource before its dependencies, so the job must depend on what deletes the objects.
 *
 * | what deletes the objects                                     | the job                                       |
 * |--------------------------------------------------------------|-----------------------------------------------|
 * | is retained, or the job already depends on it                | needs nothing                                 |
 * | depends on the job                                           | cannot depend on it, so synthesis warns       |
 * | is a folder or an object, or has a condition of its own      | gets no dependency, and synthesis warns       |
 * | otherwise: a `BucketEmptier` or `autoDeleteObjects`          | depends on it                                 |
 *
 * An upload can fail. If `onDestroy` waited for it, it would never be created, and so would not run in the rollback.
 */
import { CfnDeletionPolicy, CfnResource } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { spellName } from '../../private/checks';
import { DependencyGraph, findRootStack, listDeployedWith } from '../../private/dependencies';
import { findResourceReferences } from '../../private/template-graph';
import { addWarning } from '../../private/warnings';
import { BUCKET_EMPTIER_TYPE, BUCKET_FOLDER_TYPE, BUCKET_OBJECT_TYPE } from '../../wire/s3';

const EMPTIERS: readonly string[] = [BUCKET_EMPTIER_TYPE, 'Custom::S3AutoDeleteObjects'];
const UPLOADS: readonly string[] = [BUCKET_FOLDER_TYPE, BUCKET_OBJECT_TYPE];

/**
 * @param resource the resource of `onDestroy`
 * @param parts the job's function, container or the like, with its permissions
 */
export function runBeforeObjectsGo(task: Construct, resource: CfnResource, parts: readonly CfnResource[]): void {
  const referenced = new Set([resource, ...parts].flatMap((part) => listBuckets(part)));
  if (referenced.size === 0) return;

  // A stack that has the bucket is deleted after the task's, which depends on it.
  const deleters = listDeployedWith(findRootStack(task))
    .filter((construct) => CfnResource.isCfnResource(construct))
    .filter(({ cfnResourceType: type }) => EMPTIERS.includes(type) || UPLOADS.includes(type))
    .filter(({ cfnOptions }) => (cfnOptions.deletionPolicy ?? CfnDeletionPolicy.DELETE) === CfnDeletionPolicy.DELETE)
    .filter((candidate) => listBuckets(candidate, /^bucketName$/i).some((bucket) => referenced.has(bucket)));

  for (const deleter of deleters) {
    const graph = new DependencyGraph();
    if (graph.collect([resource]).has(deleter)) continue;

    const isCycle = graph.collect([deleter]).has(resource);
    // https://github.com/aws-cloudformation/cfn-lint/blob/main/docs/rules.md#E3005
    const exists = [undefined, resource.cfnOptions.condition].includes(deleter.cfnOptions.condition);
    if (EMPTIERS.includes(deleter.cfnResourceType) && exists && !isCycle) resource.node.addDependency(deleter);
    else addWarning(task, 'objectsGoBeforeJob', describeRace(deleter, isCycle));
  }
}

/** @param property matches the name of the property to search, instead of the whole definition */
function listBuckets(resource: CfnResource, property = /^/): CfnResource[] {
  return findResourceReferences(resource, [])
    .filter(({ path }) => property.test(path[path.indexOf('Properties') + 1] ?? ''))
    .map(({ element }) => element)
    .filter((element) => CfnResource.isCfnResource(element))
    .filter(({ cfnResourceType }) => cfnResourceType === 'AWS::S3::Bucket');
}

function describeRace(deleter: CfnResource, isCycle: boolean): string {
  // Each of these resources is two levels below the construct that the app has declared.
  const { path } = (deleter.node.scope?.node.scope ?? deleter).node;
  // Emptiers that are declared before the task share a policy, and so wait for each other's buckets.
  const cycleFix =
    'List it in after. If that fails, remove what makes it depend on the task, or declare it below the task';
  const [when, fix] = isCycle
    ? ['before the job runs, because it depends on the task', cycleFix]
    : ['while the job runs', 'List it in after'];

  return (
    `${spellName('onDestroy')} refers to a bucket whose objects ${path} deletes ${when}. ${fix}. If the job does ` +
    'not read those objects, acknowledge this.'
  );
}
