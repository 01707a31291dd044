/** Lets `Tags.of` reach one of a custom resource's properties. */
import { ITaggableV2, Lazy, TagManager, TagType, Token } from 'aws-cdk-lib';
import { Construct, IConstruct } from 'constructs';
import { isPlain } from '../../contract/values';
import { describeValue, misuse, spellName } from '../../private/checks';
import { isIntrinsic } from '../../private/secrets';
import { RESERVED_PROPERTIES } from '../../wire';

const HOLDER_ID = 'Tags';

interface TaggedProps {
  readonly resourceType: string;
  readonly properties?: Readonly<Record<string, unknown>>;
  readonly tagsProperty?: string;
}

export interface ResourceTags {
  readonly manager: TagManager;
  /** Returns the tags so far. */
  readonly render: () => unknown;
  /** The one property that has the tags, once the aspects have run. */
  readonly properties: Readonly<Record<string, unknown>>;
}

/** Returns undefined unless the resource has opted in. */
export function createTags(path: string, props: TaggedProps): ResourceTags | undefined {
  const { resourceType, properties = {}, tagsProperty: name } = props;
  if (name === undefined) return undefined;
  checkName(path, name);
  const own = properties[name];
  checkOwnTags(path, name, own);

  const manager = new TagManager(TagType.MAP, resourceType, own);
  // An empty object stays, because the handler may require the property.
  const render = (): unknown => manager.renderTags() ?? (own === undefined ? undefined : {});
  return { manager, render, properties: { [name]: Lazy.uncachedAny({ produce: render }) } };
}

/**
 * Receives the tags. It is a child of the resource, because a member of the resource would take a name that an output
 * or a subclass may already use.
 */
export class TagHolder extends Construct implements ITaggableV2 {
  /** Returns the tags that a resource has so far, if it has opted in. */
  public static readTags(resource: IConstruct): unknown {
    const holder = resource.node.tryFindChild(HOLDER_ID);
    return holder instanceof TagHolder ? holder.resourceTags.render() : undefined;
  }

  public readonly cdkTagManager: TagManager;

  constructor(
    resource: Construct,
    private readonly resourceTags: ResourceTags,
  ) {
    super(resource, HOLDER_ID);
    this.cdkTagManager = resourceTags.manager;
  }
}

function checkName(path: string, name: unknown): void {
  const taken: readonly unknown[] = ['', ...RESERVED_PROPERTIES];
  if (typeof name === 'string' && !Token.isUnresolved(name) && !taken.includes(name)) return;
  throw misuse(
    path,
    `${spellName('tagsProperty')} must be the name of one of your properties, such as "tags", but it is ` +
      `${describeValue(name)}.`,
  );
}

function checkOwnTags(path: string, name: string, tags: unknown): void {
  if (tags === undefined) return;
  const isMap = isPlain(tags) && !Token.isUnresolved(tags) && !isIntrinsic(tags);
  if (isMap && Object.values(tags).every((value) => typeof value === 'string')) return;
  throw misuse(
    path,
    `properties.${name} receives the tags, so it must be an object whose values are strings, such as ` +
      '{ team: "sales" }. A value can be a token, but the whole object cannot.',
  );
}
