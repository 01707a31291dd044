/**
 * Reports what `keepLogicalIds` cannot keep: a logical ID or a property that a construct derives from a new path.
 *
 * Rewriting such a name would replace the resource wherever the new name is already deployed.
 */
import { CfnResource, Names, Stage, Token } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { toLogicalId } from './logical-ids';
import { spellName } from '../../private/checks';
import { placeAtKeptPath } from '../../private/kept-paths';
import { resolveResource } from '../../private/template-graph';
import { addWarningInValidation } from '../../private/warnings';
import { duringValidation } from '../../private/when-complete';
import { RELAY_ALIAS_PREFIX } from '../../wire';

/** Replacing these loses nothing. */
const HARMLESS_TYPE = /^AWS::(?:Lambda::Permission|ApiGateway(?:V2)?::Deployment)$/;

/** The target of a reference gets its own error. */
const REFERENCE_KEY = /^(?:Ref|Fn::(?:GetAtt|ImportValue|GetStackOutput))$/;

/** Tags change in place, except in a launch template's data. Its new version replaces the instances that follow it. */
const TAGS_KEY = /^(?:\w*Tags|TagSpecifications)$/;

/** The CDK's generated names end in this many digits of the path's hash. */
const HASH_LENGTH = 8;

/** Limits the search within a string that has many slashes, such as one in Base64. */
const MAX_DEPTH = 12;

/** The renamed constructs, by their new path and by each of its hashes. */
type Renamed = ReadonlyMap<string, IConstruct>;

const checkedStages = new WeakSet<IConstruct>();

/** Checks the whole stage, because an event source or a rule in another stack can be named after the construct. */
export function reportNewNames(scope: IConstruct): void {
  const stage = Stage.of(scope) ?? scope.node.root;
  if (checkedStages.has(stage)) return;
  checkedStages.add(stage);

  duringValidation(stage, () => {
    // An inner stage is already synthesized.
    const constructs = stage.node.findAll().filter((one) => Stage.of(one) === stage);
    const renamed = new Map(constructs.flatMap((one) => listTraces(one).map((trace) => [trace, one])));
    for (const one of constructs) {
      if (CfnResource.isCfnResource(one) && !HARMLESS_TYPE.test(one.cfnResourceType)) checkResource(one, renamed);
    }
  });
}

/** Lists what a name may contain of a construct's new path. */
function listTraces(construct: IConstruct): string[] {
  const { path, addr } = construct.node;
  const old = placeAtKeptPath(construct).node;
  // The CDK derives no name from a path with a token.
  if (path === old.path || Token.isUnresolved(path)) return [];
  // The ID `Default` counts in no hash.
  if (addr === old.addr) return [path];

  const names = [Names.uniqueId(construct), Names.uniqueResourceName(construct, {}), addr];
  return [path, addr.slice(0, HASH_LENGTH), ...names.map((name) => name.slice(-HASH_LENGTH).toLowerCase())];
}

function checkResource(resource: CfnResource, renamed: Renamed): void {
  const logicalId = String(resource.stack.resolve(resource.logicalId));
  const { Properties = {} } = resolveResource(resource);
  const parts = Object.entries({ 'logical ID': logicalId, ...Properties });

  const sources = new Map<string, IConstruct>();
  if (renamed.has(resource.node.path) && extendsNewId(resource, logicalId)) sources.set('logical ID', resource);
  for (const [part, value] of parts) {
    const traces = listStrings(value, part, part === 'LaunchTemplateData').flatMap(findTraces);
    const [source] = traces.flatMap((trace) => renamed.get(trace) ?? []);
    if (source !== undefined) sources.set(part, source);
  }

  const [first] = sources.values();
  if (first !== undefined) addWarningInValidation(resource, 'notKept', describeNewName([...sources.keys()], first));
}

/** An instance or a function's version may read its logical ID before the call, and override it with a longer one. */
function extendsNewId(resource: CfnResource, logicalId: string): boolean {
  const { stack } = resource;
  return logicalId.startsWith(toLogicalId(resource, stack, [])) && !logicalId.startsWith(stack.getLogicalId(resource));
}

function listStrings(value: unknown, key: string, countsTags: boolean): string[] {
  if (REFERENCE_KEY.test(key) || (TAGS_KEY.test(key) && !countsTags)) return [];
  // A relay's alias has the hash of the new path only if `aliasName` repeats the deployed name.
  if (typeof value === 'string') return value.startsWith(RELAY_ALIAS_PREFIX) ? [] : [value];
  return Object.entries(value ?? {}).flatMap(([name, member]) => listStrings(member, name, countsTags));
}

/** Lists each piece of a string that may be a path or a hash, so that the time does not grow with the renames. */
function findTraces(text: string): string[] {
  const paths = text.split(/[^\w/-]/).flatMap(listSubpaths);

  // The hash of an asset is long enough to contain another by chance.
  const withoutAssets = text.toLowerCase().replace(/\b[\da-f]{64}\b/g, '');
  const hashes = [...withoutAssets.matchAll(/(?=([\da-f]{8}))/g)].map(([, hash = '']) => hash);
  return [text, ...paths, ...hashes];
}

function listSubpaths(word: string): string[] {
  const ids = word.split('/');
  const tails = ids.map((_, start) => ids.slice(start, start + MAX_DEPTH));
  return tails.flatMap((tail) => tail.map((_, last) => tail.slice(0, last + 1).join('/')));
}

function describeNewName(parts: readonly string[], source: IConstruct): string {
  return (
    `${spellName('keepLogicalIds')} cannot keep this resource's ${parts.join(' and ')}, which the new path ` +
    `${source.node.path} determines, so CloudFormation may replace the resource. Declare the construct with its old ` +
    `scope and ID, so that this path is ${placeAtKeptPath(source).node.path} again. If the resource is new, is ` +
    'already deployed with this value, or may be replaced, acknowledge this instead.'
  );
}
