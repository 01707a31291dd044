/** Describes a task that runs once for the guard against renames, because a renamed one would run again. */
import { CfnResource } from 'aws-cdk-lib';
import { findPartsOfJob, hashPart } from './parts';
import { toMembers } from '../../contract/values';
import { guardOwnThing } from '../../resource/rename-guard/own-things';
import { SentJob } from '../../wire/deploy-task';

export function claimRun(resource: CfnResource, sent: SentJob): void {
  guardOwnThing(resource, {
    ignoresPolicy: true,
    select: ({ job, rerunOn }) => {
      const { functionArn, stateMachineArn, projectName, taskDefinition, settings, expect, ...input } = toMembers(job);
      const hashes = findPartsOfJob(resource, sent).map(readHash);
      const imported = functionArn ?? stateMachineArn ?? projectName ?? taskDefinition;
      return { code: hashes.length > 0 ? hashes : imported, input, rerunOn };
    },
  });
}

/** Omits the references that follow the hash, because a rename may change them. */
function readHash(part: CfnResource): string | undefined {
  return /[\da-f]{64}/.exec(JSON.stringify(part.stack.resolve(hashPart(part))))?.[0];
}
