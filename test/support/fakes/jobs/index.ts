/**
 * Fakes of the services that run jobs: Amazon ECS with CloudWatch Logs, CodeBuild and Step Functions. Their requests
 * and responses have the types of the AWS SDK, and they honor idempotency tokens. A job runs nothing: a test chooses
 * its course.
 *
 *     aws.respond = (call) => services.respond(call);
 */
import { createCodeBuild } from './codebuild';
import { createEcs } from './ecs';
import { Ledger, ServiceError } from './ledger';
import { createStepFunctions } from './step-functions';
import { findPartition } from '../../../../local/shared/partitions';
import type { RawResponse, SimulatedCall, SimulatedError } from '../simulated-aws';

export type { Course, FakeJob, Start } from './ledger';

/** Lambda's `GetFunctionConfiguration`. */
export const READS_FUNCTION = /^GET \/2015-03-31\/functions\/[^/]+\/configuration/;

export class JobServices extends Ledger {
  constructor(private readonly account = '123456789012') {
    super();
  }

  respond({ action, parameters, region }: SimulatedCall): RawResponse | SimulatedError {
    const prefix = `arn:${findPartition(region)}`;
    const place = {
      formatArn: (service: string, id: string) => `${prefix}:${service}:${region}:${this.account}:${id}`,
    };
    const actions: Readonly<Record<string, (input: never) => object>> = {
      ...createEcs(this, place),
      ...createCodeBuild(this, place),
      ...createStepFunctions(this, place),
    };
    // All functions have their latest code.
    if (READS_FUNCTION.test(action)) {
      return { raw: JSON.stringify({ State: 'Active', LastUpdateStatus: 'Successful' }) };
    }
    const serve = actions[action];
    if (serve === undefined) return { error: 'UnknownOperationException', message: action };
    try {
      // Raw, because the response for a failed execution has a field named `error`.
      return { raw: JSON.stringify(Reflect.apply(serve, undefined, [parameters]), writeTimestamp) };
    } catch (error) {
      if (error instanceof ServiceError) return { error: error.name, message: error.message };
      throw error;
    }
  }
}

/** AWS JSON has timestamps in seconds. */
function writeTimestamp(this: Readonly<Record<string, unknown>>, key: string, value: unknown): unknown {
  const original = this[key];
  return original instanceof Date ? original.getTime() / 1000 : value;
}
