/**
 * Warns of a task that deploys, but probably does not do what the app means.
 *
 * None of these is an error or is corrected, because such tasks are deployed, and a changed job would run again.
 */
import { CfnResource, Reference, Stack } from 'aws-cdk-lib';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import { Construct } from 'constructs';
import { JobScope } from './bound-job';
import { listResources } from './graph';
import { findParts } from './parts';
import { toMembers } from '../../contract/values';
import { spellName } from '../../private/checks';
import { warnOfJsonBytes } from '../../private/json-bytes';
import { findRootStack } from '../../private/permissions/stack-queries';
import { findResourceReferences, resolveKeepingReferences } from '../../private/template-graph';
import { addWarning } from '../../private/warnings';
import { SentJob } from '../../wire/deploy-task';
import { BUCKET_FOLDER_TYPE, BUCKET_OBJECT_TYPE } from '../../wire/s3';
import { DeployTaskProps, Runs } from '../deploy-task-props';

/** @param name the option that has the value */
export function warnOfEncodedInput({ task, prop }: JobScope, name: string, value: unknown): void {
  if (typeof value !== 'string') return warnOfJsonBytes(task, `${prop}.${name}`, value);
  // `Stack.toJsonString` returns a token, which resolves to a string or joins several.
  const resolved: unknown = Stack.of(task).resolve(value);
  const [, first] = [toMembers(resolved)['Fn::Join']].flat(2);
  if (!/^\s*(?:\{\s*["}]|\[\s*["[\]{\d])/.test(String(first ?? resolved))) return;
  addWarning(
    task,
    'encodedInput',
    `${prop}.${name} is a string of JSON, so the job receives a string and not an object. Pass the object itself.`,
  );
}

interface Upload {
  /** The attributes that change with the files. */
  readonly attributes: RegExp;
  /** The construct's member to recommend. */
  readonly member: string;
}

const UPLOADS: Readonly<Partial<Record<string, Upload>>> = {
  'Custom::CDKBucketDeployment': { attributes: /#SourceObjectKeys$/, member: 'objectKeys' },
  [BUCKET_FOLDER_TYPE]: { attributes: /#revision$/, member: 'revision' },
  [BUCKET_OBJECT_TYPE]: { attributes: /#(?:eTag|versionId|checksumSha256)$/, member: 'checksumSha256' },
};

/** Warns of each upload that the job waits for, unless the job runs again when its files change. */
export function warnOfUploads(task: Construct, resource: CfnResource, job: SentJob, props: DeployTaskProps): void {
  const { after = [], runs = Runs.ON_CHANGE } = props;
  if (runs !== Runs.ON_CHANGE) return;
  const parts = findParts(task, identifyTarget(job));
  const referenced = [resource, ...parts].flatMap((one) =>
    findResourceReferences(one, []).map(({ element }) => element),
  );
  const uploads = [...new Set([...listResources([...after, ...task.node.dependencies]), ...referenced])]
    .filter((one) => CfnResource.isCfnResource(one))
    .filter(({ cfnResourceType }) => cfnResourceType in UPLOADS);
  if (uploads.length === 0) return;
  const references = new Map<string, Reference>();
  const properties = JSON.stringify([resource, ...parts].map((one) => resolveKeepingReferences(one, one, references)));
  for (const upload of uploads) {
    const { attributes, member = '' } = UPLOADS[upload.cfnResourceType] ?? {};
    const other = findRootStack(upload) === findRootStack(task) ? undefined : findRootStack(upload);
    const isRead = [...references].some(([key, { target }]) => target === upload && attributes?.test(key));
    // The app may have passed the hashes of the upload's assets.
    const hashes = JSON.stringify(resolveKeepingReferences(upload, upload, new Map())).match(/[0-9a-f]{64}/g);
    if ((isRead && other === undefined) || hashes?.every((hash) => properties.includes(hash))) continue;
    const owner = upload.node.scopes.filter((scope) => member in scope).pop() ?? upload;
    const fix =
      other === undefined
        ? `Add the upload's ${spellName(member)} to ${spellName('rerunOn')}.`
        : `Move the task to ${other.node.path}, or add FileSystem.fingerprint of the files to ${spellName('rerunOn')} ` +
          'and acknowledge this warning.';
    addWarning(
      task,
      'uploadIsNotWatched',
      `The job waits for ${owner.node.path}, but does not run again when its files change. ${fix} If the job does ` +
        'not read the files, acknowledge this warning.',
    );
  }
}

function identifyTarget(job: SentJob): string {
  if (job.kind === 'execution') return job.functionArn ?? job.stateMachineArn;
  return job.kind === 'build' ? job.projectName : job.taskDefinition;
}

/** A container in the template of a task definition. */
export interface TemplateContainer {
  readonly Name?: unknown;
  readonly Essential?: unknown;
  readonly FirelensConfiguration?: unknown;
  readonly RestartPolicy?: { readonly Enabled?: unknown; readonly IgnoredExitCodes?: unknown };
}

/** Returns nothing for an imported task definition. */
export function listContainers({ node: { defaultChild: resource } }: ecs.ITaskDefinition): TemplateContainer[] {
  if (!(resource instanceof ecs.CfnTaskDefinition)) return [];
  const { ContainerDefinitions: containers } = toMembers(resolveKeepingReferences(resource, resource, new Map()));
  return Array.isArray(containers) ? containers : [];
}

/** Returns the other containers whose end stops the task. */
export function listEssentialSidecars(taskDefinition: ecs.ITaskDefinition, watched: string): TemplateContainer[] {
  return listContainers(taskDefinition).filter(
    ({ Name, Essential }) => typeof Name === 'string' && Name !== watched && Essential !== false,
  );
}

/** `RunTask` can override neither of these settings. */
export function warnOfContainers({ task }: JobScope, taskDefinition: ecs.ITaskDefinition, watched: string): void {
  const { path } = taskDefinition.node;
  // https://docs.aws.amazon.com/AmazonECS/latest/developerguide/container-restart-policy.html
  const policy = listContainers(taskDefinition).find(({ Name }) => Name === watched)?.RestartPolicy;
  if (policy?.Enabled === true && ![policy.IgnoredExitCodes].flat().includes(0)) {
    addWarning(
      task,
      'jobIsRestarted',
      `Container "${watched}" of ${path} has a restart policy, so ECS runs a job of some minutes again and again, ` +
        `even if it succeeds. Give the job a task definition without one, or add 0 to ${spellName('restartIgnoredExitCodes')}.`,
    );
  }
  // A log router is essential by default, and never ends by itself with 0.
  const sidecar = listEssentialSidecars(taskDefinition, watched).find((one) => !one.FirelensConfiguration);
  if (sidecar === undefined) return;
  addWarning(
    task,
    'essentialSidecar',
    `Container "${sidecar.Name}" of ${path} is essential. If it exits with 0 before the job is done, ECS stops ` +
      `"${watched}", and a job that handles SIGTERM by exiting with 0 counts as a success. Set essential to false, or ` +
      'acknowledge this warning if the container runs until it is stopped.',
  );
}
