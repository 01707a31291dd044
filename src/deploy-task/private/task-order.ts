/** What a `DeployTask` declares about its place in a deployment. order.ts turns it into dependencies. */
import { CfnResource } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { BoundJob } from './bound-job';
import { DeployTaskProps } from '../deploy-task-props';

export interface JobResource {
  readonly resource: CfnResource;
  readonly job: BoundJob;
  readonly runsOnDestroy: boolean;
}

export interface TaskOrder extends Pick<DeployTaskProps, 'after' | 'before' | 'condition'> {
  readonly task: Construct;
  readonly jobs: readonly JobResource[];
}
