/**
 * Warns of a task that deploys, but probably does not do what the app means.
 *
 * None of these is corrected, because such tasks are deployed, and a changed job would run again.
 */
import { Stack } from 'aws-cdk-lib';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import { JobScope } from './bound-job';
import { toMembers } from '../../contract/values';
import { spellName } from '../../private/checks';
import { warnOfJsonBytes } from '../../private/json-bytes';
import { resolveKeepingReferences } from '../../private/template-graph';
import { addWarning } from '../../private/warnings';

/** @param value the `input` of a state machine */
export function warnOfEncodedInput({ task, prop }: JobScope, value: unknown): void {
  if (typeof value !== 'string') return warnOfJsonBytes(task, `${prop}.input`, value);

  // `Stack.toJsonString` returns a token, which resolves to a string or joins several.
  const resolved: unknown = Stack.of(task).resolve(value);
  const [, first] = [toMembers(resolved)['Fn::Join']].flat(2);
  if (!/^\s*(?:\{\s*["}]|\[\s*["[\]{\d])/.test(String(first ?? resolved))) return;

  addWarning(
    task,
    'encodedInput',
    `${prop}.input is a string of JSON, so the job receives a string and not an object. Pass the object itself.`,
  );
}

/** A container in the template of a task definition. */
export interface TemplateContainer {
  readonly Name?: unknown;
  readonly Essential?: unknown;
  readonly FirelensConfiguration?: unknown;
  readonly RestartPolicy?: { readonly Enabled?: unknown; readonly IgnoredExitCodes?: unknown };
}

/** Returns nothing for an imported task definition. */
function listContainers({ node: { defaultChild: resource } }: ecs.ITaskDefinition): TemplateContainer[] {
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
  const sidecar = listEssentialSidecars(taskDefinition, watched).find((container) => !container.FirelensConfiguration);
  if (sidecar === undefined) return;
  addWarning(
    task,
    'essentialSidecar',
    `Container "${sidecar.Name}" of ${path} is essential. If it exits with 0 before the job is done, ECS stops ` +
      `"${watched}", and a job that handles SIGTERM by exiting with 0 counts as a success. Set essential to false, or ` +
      'acknowledge this warning if the container runs until it is stopped.',
  );
}
