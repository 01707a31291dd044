/**
 * Serves aws-cdk-lib's `AwsCustomResource`s after a migration has taken over their function: those that
 * remain in the stack, and those that the same deployment removes. They behave as before.
 *
 * @see https://docs.aws.amazon.com/cdk/api/v2/docs/aws-cdk-lib.custom_resources.AwsCustomResource.html
 */
import * as v from 'valibot';
import { isSameTypedRequest } from './compare';
import { parseOldCalls } from './properties';
import { createRun, send } from './send';
import { UNPROCESSED_ITEMS } from './unprocessed-items';
import { normalizeAction, normalizeService } from '../../src/aws-call/model/names';
import type { SentCalls, SentCreate } from '../../src/wire/aws-call';
import type { Handlers, ResourceRequest } from '../runtime';
import { pickFields, toOutput } from '../shared/aws/response';
import type { Clock } from '../shared/clock';
import { isPlain, toRecord } from '../shared/values';

const optionalString = v.optional(v.string());

const schema = v.object({
  service: v.string(),
  action: v.string(),
  parameters: v.nullish(v.record(v.string(), v.unknown())),
  region: optionalString,
  assumedRoleArn: optionalString,
  externalId: optionalString,
  ignoreErrorCodesMatching: optionalString,
  physicalResourceId: v.optional(v.object({ id: optionalString, responsePath: optionalString })),
  outputPaths: v.optional(v.array(v.string())),
});

type Call = SentCreate & { readonly outputPaths?: readonly string[] };

/** A migrated `AwsCall` has `Delete` too, next to its own `delete`. */
export function isAwsCustomResource(properties: unknown): boolean {
  const { Create, Update, Delete, delete: own } = toRecord(properties);
  return (Create ?? Update ?? Delete) !== undefined && own === undefined;
}

/** Each call is a JSON string. */
function parseCall(json: unknown): Call | undefined {
  if (json === undefined) return undefined;

  const { physicalResourceId, parameters, ...call } = v.parse(schema, JSON.parse(String(json)));
  const service = normalizeService(call.service);
  return {
    ...call,
    service,
    action: normalizeAction(service, call.action),
    parameters: parameters ?? undefined,
    physicalResourceId: physicalResourceId?.id,
    physicalResourceIdPath: physicalResourceId?.responsePath,
  };
}

function parseAll(properties: unknown): (Call | undefined)[] {
  const { Create, Update, Delete } = toRecord(properties);
  return [Create, Update, Delete].map(parseCall);
}

/** Returns the properties that an `AwsCall` with the same calls would have. */
export function convertProperties(properties: unknown): SentCalls {
  const [create, update, remove] = parseAll(properties);
  return { thing: (create ?? update)?.physicalResourceId, create, update, delete: remove };
}

export function createAwsCustomResourceMethods(clock: Clock): Handlers {
  const execute = async (call: Call | undefined, request: ResourceRequest, fallbackId: string) => {
    const id = call?.physicalResourceId ?? fallbackId;
    if (call === undefined) return { physicalResourceId: id };

    const ignored = ['^FunctionError$', `^${UNPROCESSED_ITEMS}$`, call.ignoreErrorCodesMatching]
      .filter(Boolean)
      .join('|');
    const response = await send({ ...call, ignoreErrorCodesMatching: ignored }, createRun(clock, request, id));

    const { $metadata, ...fields } = toRecord(response);
    const outputs = flatten({ region: call.region ?? process.env.AWS_REGION, ...fields }, '').filter(
      ([path]) => call.outputPaths?.some((prefix) => path.startsWith(prefix)) ?? true,
    );
    const [returnedId = id] = Object.values(pickFields(response, [call.physicalResourceIdPath ?? []].flat()));
    return { physicalResourceId: String(returnedId), outputs: Object.fromEntries(outputs) };
  };

  return {
    create: async (request) => {
      const [create, ...others] = parseAll(request.properties);
      const id = others.find((call) => call?.physicalResourceId)?.physicalResourceId;
      return execute(create, request, id ?? request.logicalResourceId);
    },

    update: async (request) => {
      const call = parseCall(request.properties.Update);
      // The rollback of a migration need not repeat a call, unless the stack reads its response.
      const before = parseOldCalls(request.oldProperties);
      const isUnchanged = isSameTypedRequest(call, before.update, request.stackId) && !before.outputPaths;
      return execute(isUnchanged ? undefined : call, request, request.physicalResourceId);
    },

    delete: async (request) => {
      await execute(parseCall(request.properties.Delete), request, request.physicalResourceId);
    },
  };
}

/** `AwsCustomResource` returns every scalar under its path, except for dates. */
function flatten(value: unknown, path: string): [string, unknown][] {
  if (value === undefined || value === null || value instanceof Date) return [];
  if (!Array.isArray(value) && !isPlain(value)) return [[path, toOutput(value)]];
  return Object.entries(value).flatMap(([name, member]) => flatten(member, path ? `${path}.${name}` : name));
}
