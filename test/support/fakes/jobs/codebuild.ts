/** The builds of CodeBuild. */
import { randomUUID } from 'node:crypto';
import type * as codebuild from '@aws-sdk/client-codebuild';
import { ServiceError, type FakeJob, type Ledger, type Place } from './ledger';

/** The most IDs in a page of `ListBuildsForProject`, and in a call of `BatchGetBuilds`. */
const MAX_IDS = 100;

const readRequest = ({ start }: FakeJob): codebuild.StartBuildInput => JSON.parse(start.request);

export function createCodeBuild(ledger: Ledger, { formatArn }: Place) {
  const describeBuild = (job: FakeJob, state: FakeJob['state']): codebuild.Build => {
    const { projectName, sourceVersion, environmentVariablesOverride: environmentVariables } = readRequest(job);
    const { id } = job.start;
    const build: codebuild.Build = {
      id,
      arn: formatArn('codebuild', `build/${id}`),
      projectName,
      sourceVersion,
      environment: { type: 'LINUX_CONTAINER', image: 'app', computeType: 'BUILD_GENERAL1_SMALL', environmentVariables },
      logs: { groupName: `/aws/codebuild/${projectName}`, streamName: id.split(':')[1] },
    };
    if (state === 'ended') return { ...build, buildStatus: 'SUCCEEDED', ...job.course.build };
    return { ...build, buildStatus: state === 'stopped' ? 'STOPPED' : 'IN_PROGRESS' };
  };

  return {
    StartBuild: (input: codebuild.StartBuildInput): codebuild.StartBuildOutput => {
      const [id, request] = [`${input.projectName}:${randomUUID()}`, JSON.stringify(input)];
      const job = ledger.start({ action: 'StartBuild', id, token: input.idempotencyToken, request });
      if (job.start.request !== request) throw new ServiceError('InvalidInputException', 'Parameter mismatch.');
      return { build: describeBuild(job, job.state) };
    },

    BatchGetBuilds: ({ ids = [] }: codebuild.BatchGetBuildsInput): codebuild.BatchGetBuildsOutput => {
      if (ids.length === 0 || ids.length > MAX_IDS) throw new ServiceError('InvalidInputException', 'Invalid IDs.');
      const builds = ids.flatMap((id) => {
        const job = ledger.find(id);
        const state = job?.advance() ?? 'missing';
        return job === undefined || state === 'missing' ? [] : describeBuild(job, state);
      });
      return { builds, buildsNotFound: ids.filter((id) => !builds.some((build) => build.id === id)) };
    },

    ListBuildsForProject: (input: codebuild.ListBuildsForProjectInput): codebuild.ListBuildsForProjectOutput => {
      const jobs = ledger.list('StartBuild').filter((job) => readRequest(job).projectName === input.projectName);
      const ids = jobs.map(({ start }) => start.id).reverse();
      return { ids: ids.slice(0, MAX_IDS), nextToken: ids.length > MAX_IDS ? 'next' : undefined };
    },

    StopBuild: ({ id }: codebuild.StopBuildInput): codebuild.StopBuildOutput => {
      const job = ledger.find(id);
      if (job === undefined) throw new ServiceError('ResourceNotFoundException', `Build not found: ${id}`);
      job.stop();
      return { build: describeBuild(job, job.state) };
    },
  };
}
