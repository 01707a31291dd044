/** Runs a build in CodeBuild. */
import type { Build } from '@aws-sdk/client-codebuild';
import { CLIENT_CONFIG, loadSdk, type Job, type JobState } from './job';
import { findConsoleHost, linkLog, quoteJob, readRegion } from './reason';
import { classifyFailedBuild } from './transient-failures';
import type { SentBuild } from '../../src/wire/deploy-task';
import { isNonEmptyString } from '../shared/values';

/** Holds the run ID, because a build has neither a name nor tags. */
const MARK_VARIABLE = 'DEPLOY_TASK_RUN_ID';

export function createBuildJob({ projectName, sourceVersion, environment }: SentBuild): Job {
  const client = new (loadSdk('codebuild').CodeBuild)(CLIENT_CONFIG);

  /** Follows CodeBuild's own retries, each of which is another build. */
  const findLastAttempt = async (id: string): Promise<Build | undefined> => {
    const { builds: [build] = [] } = await client.batchGetBuilds({ ids: [id] });
    const nextArn = build?.autoRetryConfig?.nextAutoRetry;
    return nextArn ? findLastAttempt(nextArn.replace(/^.*:build\//, '')) : build;
  };

  return {
    name: 'The build',
    isStoppable: true,

    // The token is valid for five minutes: https://docs.aws.amazon.com/codebuild/latest/APIReference/API_StartBuild.html
    start: async (runId, idempotencyToken) => {
      const variables = Object.entries({ ...environment, [MARK_VARIABLE]: runId });
      const { build } = await client.startBuild({
        projectName,
        sourceVersion,
        idempotencyToken,
        environmentVariablesOverride: variables.map(([name, value]) => ({ name, value, type: 'PLAINTEXT' })),
      });
      if (build?.id === undefined) throw new Error('CodeBuild returned no ID for the build.');
      return build.id;
    },

    describe: async (id) => {
      const build = await findLastAttempt(id);
      if (build === undefined) return { status: 'missing' };
      return isRetryDue(build) ? { status: 'running', link: linkBuild(build) } : toState(build);
    },

    // The first page has the newest 100 builds. `sortOrder` is not set, because it is an error if there are more.
    // https://docs.aws.amazon.com/codebuild/latest/APIReference/API_ListBuildsForProject.html
    listRunning: async (runId) => {
      const { ids = [] } = await client.listBuildsForProject({ projectName });
      const { builds = [] } = ids.length === 0 ? {} : await client.batchGetBuilds({ ids });

      const isMarked = (build: Build): boolean =>
        build.environment?.environmentVariables?.some(({ name, value }) => name === MARK_VARIABLE && value === runId) ??
        false;
      return builds
        .filter((build) => build.buildStatus === 'IN_PROGRESS' && isMarked(build))
        .flatMap(({ id }) => id ?? []);
    },

    stop: async (id) => {
      const last = await findLastAttempt(id).catch(() => undefined);
      await client.stopBuild({ id: last?.id ?? id });
    },
  };
}

/** AWS does not document how soon a failed build names its retry. */
const MAY_BE_RETRIED_MS = 60_000;

/** @see https://docs.aws.amazon.com/codebuild/latest/userguide/auto-retry-build.html */
function isRetryDue({ buildStatus, endTime, autoRetryConfig = {} }: Build): boolean {
  const { autoRetryNumber = 0, autoRetryLimit = 0 } = autoRetryConfig;
  const isRecent = endTime !== undefined && Date.now() - endTime.getTime() < MAY_BE_RETRIED_MS;
  return buildStatus !== 'SUCCEEDED' && buildStatus !== 'STOPPED' && autoRetryNumber < autoRetryLimit && isRecent;
}

const ENDINGS: Readonly<Record<string, string>> = { TIMED_OUT: 'timed out', STOPPED: 'was stopped' };

/** @see https://docs.aws.amazon.com/codebuild/latest/APIReference/API_Build.html */
function toState(build: Build): JobState {
  const { buildStatus = 'IN_PROGRESS', phases = [], exportedEnvironmentVariables = [] } = build;
  const link = linkBuild(build);
  if (buildStatus === 'IN_PROGRESS') return { status: 'running', link };
  if (buildStatus === 'SUCCEEDED') {
    const result = Object.fromEntries(exportedEnvironmentVariables.map(({ name, value }) => [name, value]));
    return { status: 'succeeded', link, result };
  }

  // POST_BUILD also runs after BUILD has failed, so the first failure is the cause.
  const phase = phases.find(({ phaseStatus }) => phaseStatus !== undefined && phaseStatus !== 'SUCCEEDED');
  const ending = `The build ${ENDINGS[buildStatus] ?? 'failed'}${phase ? ` in phase ${phase.phaseType}` : ''}`;
  const details = (phase?.contexts ?? []).map(({ message, statusCode }) => message || statusCode);
  const cause = [ending, ...details.filter(isNonEmptyString).map(quoteJob)].join(': ');
  return { status: 'failed', link, cause, transientFailure: phase && classifyFailedBuild(build, phase) };
}

/** A build has no log stream before it is provisioned, or if it does not log to CloudWatch Logs. */
function linkBuild({ arn = '', id = '', projectName, logs = {} }: Build): string {
  const region = readRegion(arn);
  if (logs.groupName && logs.streamName) return linkLog(region, logs.groupName, logs.streamName);
  const page = `codesuite/codebuild/projects/${projectName}/build/${encodeURIComponent(id)}`;
  return `https://${findConsoleHost(region)}/${page}?region=${region}`;
}
