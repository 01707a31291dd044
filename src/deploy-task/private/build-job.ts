/** The job that runs a build in CodeBuild. */
import * as codebuild from 'aws-cdk-lib/aws-codebuild';
import * as iam from 'aws-cdk-lib/aws-iam';
import { BoundJob, checkTarget, JobScope } from './bound-job';
import { hashParts, listNeedsOfParts } from './parts';
import { misuse } from '../../private/checks';
import { CodeBuildJobOptions } from '../job-options';

/** @see https://docs.aws.amazon.com/service-authorization/latest/reference/list_awscodebuild.html */
const ACTIONS = ['BatchGetBuilds', 'ListBuildsForProject', 'StartBuild', 'StopBuild'];

export function bindBuild(where: JobScope, project: codebuild.IProject, options: CodeBuildJobOptions): BoundJob {
  checkTarget(where, project, { name: 'project', member: 'projectArn', allowed: 'a CodeBuild project' });
  if (project instanceof codebuild.PipelineProject) {
    throw misuse(
      where.task,
      `${where.prop} cannot run ${project.node.path}, because only a pipeline can start a PipelineProject. ` +
        'Use a Project.',
    );
  }

  const { environment, sourceVersion, expect } = options;
  const resource = project.node.defaultChild;
  const own = resource instanceof codebuild.CfnProject ? resource : undefined;

  return {
    sent: { kind: 'build', projectName: project.projectName, environment, sourceVersion, expect },
    version: hashParts(where.task, project.projectArn),
    listStatements: () => [
      new iam.PolicyStatement({
        actions: ACTIONS.map((action) => `codebuild:${action}`),
        resources: [project.projectArn],
      }),
    ],
    listNeeds: () => [
      listNeedsOfParts(where.task, project.projectArn),
      // `connections` throws for a project outside a VPC.
      { roles: [project.role], securityGroups: own?.vpcConfig ? project.connections.securityGroups : [] },
    ],
  };
}
