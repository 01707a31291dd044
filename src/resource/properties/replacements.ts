/**
 * Makes `cdk diff` show that a change replaces a thing. The template's `Metadata` section gets an entry for each
 * `replaceOn` property, so a rename prints:
 *
 *     [~] Metadata Bob-is-replaced-if-name-changes: bob to alice
 *
 * The resource's own `Metadata` would not do, because `cdk diff` hides it whenever it uses a change set. The section
 * also leaves the resource as it is, so no entry can cause an Update.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/metadata-section-structure.html
 */
import { Aspects, CfnElement, CfnResource, Lazy, Stack } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { toMembers } from '../../contract/values';
import type { ReplaceOn } from '../../packaging/node/replace-on';
import { resolveResource } from '../../private/template-graph';
import { canonicalJson, sha256 } from '../../wire/hash';
import { stripReservedProperties } from '../../wire/property-types';

/** A value whose change replaces the thing. */
export interface Trigger {
  /** What the app calls it. */
  readonly name: string;
  /** Where it is in the resource's properties. An empty path stands for all of them. */
  readonly path: readonly string[];
  /** Whether only the function can determine that a change is a replacement. */
  readonly isUncertain?: boolean;
}

export interface Replacements {
  readonly triggers: readonly Trigger[];
  /** Lists the properties that the app sets to their default value, which is the same as omitting them. */
  readonly listDefaults?: () => readonly string[];
}

const replacementsByResource = new WeakMap<CfnResource, Replacements>();

export function toTriggers(replaceOn: ReplaceOn = []): Trigger[] {
  return replaceOn === 'all' ? [{ name: 'anything', path: [] }] : replaceOn.map((name) => ({ name, path: [name] }));
}

/** Adds the entries for a resource. A later call for the same resource supersedes an earlier one. */
export function showReplacements(resource: CfnResource, replacements: Replacements): void {
  const hasAspect = replacementsByResource.has(resource);
  if (!hasAspect && replacements.triggers.length === 0) return;
  replacementsByResource.set(resource, replacements);
  if (hasAspect) return;
  // An aspect runs after the app has assigned its own metadata. This one comes first, because the CDK rejects an
  // aspect that is added after one with a higher number has run.
  const visit = (node: IConstruct): void => (node === resource ? addEntries(resource) : undefined);
  Aspects.of(resource).add({ visit }, { priority: 0 });
}

function addEntries(resource: CfnResource): void {
  const { triggers = [], listDefaults } = replacementsByResource.get(resource) ?? {};
  let properties: unknown;
  const entries = triggers.map(({ name, path, isUncertain }) => {
    const produce = (): string => {
      properties ??= readProperties(resource, listDefaults?.() ?? []);
      return formatValue(path.reduce(readMember, properties));
    };
    const key = `${resource.logicalId}-${isUncertain ? 'may-be' : 'is'}-replaced-if-${name}-changes`;
    return [key, Lazy.string({ produce })];
  });

  // Copied, because the app may have given the same object to several stacks.
  const { templateOptions } = resource.stack;
  templateOptions.metadata = { ...templateOptions.metadata, ...Object.fromEntries(entries) };
  protectFromIncludes(resource.stack);
}

const inspectedStacks = new WeakSet<Stack>();

/**
 * aws-cdk-lib merges the metadata of a `CfnInclude` into the stack's own object, and rejects the keys as duplicates
 * when it renders the stack again (https://github.com/aws/aws-cdk/issues/29853). So it gets a copy each time.
 */
function protectFromIncludes(stack: Stack): void {
  if (inspectedStacks.has(stack)) return;
  inspectedStacks.add(stack);
  if (!stack.node.findAll().some((construct) => CfnElement.isCfnElement(construct) && 'getResource' in construct)) {
    return;
  }

  let { metadata } = stack.templateOptions;
  Object.defineProperty(stack.templateOptions, 'metadata', {
    enumerable: true,
    get: () => ({ ...metadata }),
    set: (value: typeof metadata) => (metadata = value),
  });
}

/** Reads the properties from the template, so that overrides count, and an entry reveals nothing new. */
function readProperties(resource: CfnResource, defaults: readonly string[]): unknown {
  const properties = Object.entries(stripReservedProperties(resolveResource(resource).Properties));
  return Object.fromEntries(properties.filter(([name]) => !defaults.includes(name)));
}

function readMember(value: unknown, key: string): unknown {
  const members = toMembers(value);
  return Object.hasOwn(members, key) ? members[key] : undefined;
}

/**
 * Matches a value that is shown as it is. It has no braces, so it is no dynamic reference. It is ASCII, because
 * `GetTemplate` returns other characters as "?", which would hide their changes.
 */
const READABLE = /^[\w.,:/@+=*-][\w .,:/@+=*-]{0,63}$/;

/**
 * Returns a string that CloudFormation cannot evaluate. A reference is hashed as it is written, so an entry never
 * contains the value of a `NoEcho` parameter or a secret output, and adds no dependency or import.
 */
function formatValue(value: unknown): string {
  if (value === undefined) return '(default)';
  // CloudFormation sends scalars as strings, so 5 and "5" are the same value.
  const sent: unknown = JSON.parse(
    JSON.stringify(value, (_name, member: unknown) => (typeof member === 'object' ? member : String(member))),
  );
  return typeof sent === 'string' && READABLE.test(sent) ? sent : `(hash ${sha256(canonicalJson(sent)).slice(0, 8)})`;
}
