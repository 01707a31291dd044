/** Synthesizes the stack code of docs/ready-made/database-migrations.md as it is printed, and fakes the secret of its database. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Stack } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as rds from 'aws-cdk-lib/aws-rds';
import { transformSync } from 'esbuild';
import { createNodeProject } from './projects';
import { PASSWORD } from './servers';
import { anApp, ROOT, temporaryFolder } from '../../src/support';
import { HttpService, type ServiceResponse } from '../../support/fakes/http-service';
import { parseCodeBlocks } from '../readme/code-blocks';
import type { StackResult } from 'cdk-custom-resource-kit/local';

/** The secret of `manageMasterUserPassword`, which has no host. */
export class Secrets extends HttpService {
  /** Further fields of the secret. */
  public fields: object = {};

  protected respond(): ServiceResponse {
    return {
      status: 200,
      body: { SecretString: JSON.stringify({ username: 'admin', password: PASSWORD, ...this.fields }) },
    };
  }
}

export function findSample(part: string): string {
  const page = 'docs/ready-made/database-migrations.md';
  const blocks = parseCodeBlocks(readFileSync(join(ROOT, page), 'utf8'));
  const block = blocks.find(({ code }) => code.includes(part));
  if (block === undefined) throw new Error(`${page} has no sample with ${part}`);
  return block.code;
}

/** Returns the folder of an app with this handler, and one Knex migration for each statement. */
export function createKnexApp(handler: string, statements: readonly string[]): string {
  const migrations = statements.map((sql, index) => [
    `lib/migrations/${index}_step.js`,
    `exports.up = (knex) => knex.raw(${JSON.stringify(sql)});\nexports.down = async () => {};`,
  ]);
  return createNodeProject(handler, Object.fromEntries(migrations));
}

export type AddTask = (this: Stack, vpc: ec2.IVpc, database: rds.DatabaseInstance, service: ecs.FargateService) => void;

/** Returns the statements of the first sample with this part. They run in the app's folder, and their `declare const` values are the arguments. */
export function loadSample(part: string, folder: string): AddTask {
  const { code } = transformSync(findSample(part), { loader: 'ts', format: 'cjs' });
  return runIn(folder, (...args) =>
    new Function('require', 'exports', 'vpc', 'database', 'service', code)(require, ...args),
  );
}

/** @param sample gets the stack as `exports`, which esbuild writes for a sample's `this` */
function runIn(folder: string, sample: (stack: Stack, ...args: Parameters<AddTask>) => void): AddTask {
  return function (...args) {
    const cwd = process.cwd();
    process.chdir(folder);
    try {
      sample(this, ...args);
    } finally {
      process.chdir(cwd);
    }
  };
}

export function synthesize(addTask: AddTask, props: Partial<rds.DatabaseInstanceProps> = {}): string {
  const app = anApp({ outdir: temporaryFolder() });
  const stack = new Stack(app, 'Shop');
  const vpc = new ec2.Vpc(stack, 'Vpc', { maxAzs: 2 });
  const engine = rds.DatabaseInstanceEngine.POSTGRES;
  const database = new rds.DatabaseInstance(stack, 'Database', {
    engine,
    vpc,
    manageMasterUserPassword: true,
    ...props,
  });
  const taskDefinition = new ecs.FargateTaskDefinition(stack, 'Definition');
  taskDefinition.addContainer('app', { image: ecs.ContainerImage.fromRegistry('shop') });
  const cluster = new ecs.Cluster(stack, 'Cluster', { vpc });
  addTask.call(stack, vpc, database, new ecs.FargateService(stack, 'Service', { cluster, taskDefinition }));
  const { directory, stacks } = app.synth();
  expect(stacks.flatMap(({ messages }) => messages).filter(({ id }) => id.startsWith('/Shop/Migrate/Job'))).toEqual([]);
  return directory;
}

export function findFailure({ events }: StackResult): string | undefined {
  return events.find(({ status }) => status.endsWith('_FAILED'))?.reason;
}
