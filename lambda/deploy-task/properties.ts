/** Parses the properties of a `DeployTask`. */
import * as v from 'valibot';
import type { SentTask } from '../../src/wire/deploy-task';
import { rejectProperties } from '../shared/reject-properties';
import { toRecord } from '../shared/values';

const optionalString = v.optional(v.string());
const strings = v.array(v.string());
/** JavaScript, or a value from the context, may pass a number or a boolean for a string. */
const scalar = v.pipe(v.union([v.string(), v.number(), v.boolean()]), v.transform(String));
const stringMap = v.optional(v.record(v.string(), scalar));
/** A token of unknown type arrives as a string. */
const number = v.pipe(v.union([v.number(), v.string()]), v.transform(Number));

const check = v.object({
  path: v.string(),
  values: v.optional(v.array(v.unknown())),
  empty: v.optional(v.boolean()),
  reasonPath: optionalString,
});

const execution = v.object({
  kind: v.literal('execution'),
  stateMachineArn: v.string(),
  functionArn: optionalString,
  input: v.optional(v.unknown()),
  expect: v.optional(v.array(check)),
  settings: v.optional(v.object({ logGroup: optionalString })),
});

const container = v.object({
  kind: v.literal('container'),
  taskDefinition: v.string(),
  container: v.string(),
  command: v.optional(v.array(scalar)),
  environment: stringMap,
  settings: v.object({
    cluster: v.string(),
    launchType: v.optional(v.picklist(['FARGATE', 'EXTERNAL'])),
    platformVersion: optionalString,
    capacityProviderStrategy: v.optional(
      v.array(v.object({ capacityProvider: v.string(), weight: v.optional(number), base: v.optional(number) })),
    ),
    network: v.optional(
      v.object({ subnets: strings, securityGroups: strings, assignPublicIp: v.picklist(['ENABLED', 'DISABLED']) }),
    ),
    log: v.optional(
      v.object({ group: v.string(), streamPrefix: v.string(), region: v.string(), lines: v.optional(number) }),
    ),
  }),
});

const build = v.object({
  kind: v.literal('build'),
  projectName: v.string(),
  sourceVersion: optionalString,
  expect: v.optional(v.array(check)),
  environment: stringMap,
});

const schema: v.GenericSchema<unknown, SentTask> = v.object({
  job: v.variant('kind', [execution, container, build]),
  runs: v.picklist(['change', 'once', 'destroy']),
  version: v.optional(v.unknown()),
  rerunOn: v.optional(v.array(v.unknown())),
  runOnRollback: v.optional(v.boolean()),
  timeoutSeconds: number,
  outputTypes: stringMap,
  functions: v.optional(strings),
  essentialSidecars: v.optional(strings),
});

export function isDeployTask(properties: unknown): boolean {
  return 'job' in toRecord(properties) && 'runs' in toRecord(properties);
}

export function parseTask(properties: unknown): SentTask {
  const result = v.safeParse(schema, properties);
  return result.success ? result.output : rejectProperties(result.issues);
}

/** Returns undefined for invalid properties, which cannot have started a job. */
export function parseEarlierTask(properties: unknown): SentTask | undefined {
  const { success, output } = v.safeParse(schema, properties);
  return success ? output : undefined;
}
