/**
 * Lists the resources that share nothing: those with `neverShared`, and the tasks that run once. A rename gives them a
 * new, empty thing, or runs their job again. Its only sign is a new resource that equals a removed one.
 */
import { CfnResource } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { digest } from './digest-name';
import { guardRenames } from './guard';
import { isIntrinsic } from '../../private/secrets';
import { findResourceReferences } from '../../private/template-graph';
import { OWN_THING } from '../../wire/rename-guard';

/** The IDs that aws-cdk-lib gives the resource inside a construct. */
const INNER_IDS: readonly string[] = ['Resource', 'Default'];

export interface OwnThing {
  /** Selects what two resources must have in common to be equal, from the properties in the template. */
  readonly select: (properties: Readonly<Record<string, unknown>>) => object;
  /** Set if the harm is in the Create, which no removal policy prevents. */
  readonly ignoresPolicy?: boolean;
}

export function guardOwnThing(resource: CfnResource, { select, ignoresPolicy }: OwnThing): void {
  guardRenames(resource, {
    isOwnThing: true,
    describe: (properties) => {
      const content = nameReferences(resource, select(properties));
      return { kinds: [OWN_THING + digest([resource.cfnResourceType, content])], names: {}, ignoresPolicy };
    },
  });
}

/** Writes each reference as the ID of its construct, which stays when a parent is renamed or added. */
function nameReferences(resource: CfnResource, content: object): unknown {
  const names = new Map<string, string>();
  for (const { reference, element, original } of findResourceReferences(resource, [])) {
    const expression = JSON.stringify(resource.stack.resolve(reference));
    if (original === undefined) names.set(expression, `${findOwnId(element)}.${reference.displayName}`);
  }

  const rename = (_key: string, value: unknown): unknown =>
    isIntrinsic(value) ? (names.get(JSON.stringify(value)) ?? value) : value;
  return JSON.parse(JSON.stringify(content, rename));
}

function findOwnId({ node }: IConstruct): string | undefined {
  return node.path
    .split('/')
    .filter((id) => !INNER_IDS.includes(id))
    .pop();
}
