/** Determines whether the guard lists the resource of a handler, and by which properties. */
import { CfnResource } from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { guardRenames } from './guard';
import { rejectTakeover, Takeover } from './may-take-over';
import { rejectEqualResources } from './same-thing';
import { findKnownHandlers, selectHandlers } from '../../packaging/node/known-handlers';
import { findReplaceOn } from '../../packaging/node/replace-on';
import { findPythonForm, HandlerForm } from '../../packaging/python/handler-form';
import { checkIs, misuse, spellName, spellNames } from '../../private/checks';
import { stripReservedProperties } from '../../wire/property-types';
import { hasRoutineIdChanges } from '../../wire/routine-ids';
import { BUCKET_EMPTIER_TYPE, BUCKET_FOLDER_TYPE, BUCKET_OBJECT_TYPE } from '../../wire/s3';

/** They test ownership marks. */
const S3_TYPES: readonly string[] = [BUCKET_EMPTIER_TYPE, BUCKET_FOLDER_TYPE, BUCKET_OBJECT_TYPE];

interface Naming {
  readonly provider: IConstruct;
  readonly resourceType: string;
  readonly properties?: object;
  readonly namedBy?: readonly string[];
  readonly neverShared?: boolean;
}

export function checkNaming(path: string, { namedBy, neverShared, properties = {} }: Naming): void {
  if (namedBy === undefined) return;
  checkIs(path, namedBy, { name: 'namedBy', member: 'map', allowed: 'a list of names', fix: 'Wrap it in a list.' });
  if (neverShared === true) {
    const fix = 'If properties name the thing, remove neverShared.';
    throw misuse(path, spellNames(`namedBy cannot be combined with neverShared. ${fix}`));
  }

  // A name may be missing, if the handler has a default for it.
  const fold = (name: string): string => name.toLowerCase().replaceAll('_', '');
  for (const name of namedBy.filter((listed) => !(listed in properties))) {
    const meant = Object.keys(properties).find((given) => fold(given) === fold(name));
    if (meant !== undefined) {
      throw misuse(path, `${spellName('namedBy')} lists "${name}", but the property is "${meant}".`);
    }
  }
}

export function claimHandlersThing(resource: CfnResource, naming: Naming): void {
  const { provider, resourceType, neverShared } = naming;
  // The ready-made resources delete only what they have created.
  if (neverShared === true || hasRoutineIdChanges(resourceType) || S3_TYPES.includes(resourceType)) return;

  const forms = listForms(naming);
  if (forms.every((form) => form?.deletesOnlyOwnThing)) return;

  // Code that synthesis cannot read may have no `delete`.
  const deleting = forms.find((form) => form?.deletesOnlyOwnThing === false);
  if (deleting !== undefined) rejectTakeover(resource.node.scope ?? resource, resource, describeTakeover(deleting));

  // With `update: 'replace'`, a changed value does not show that the thing has another name.
  const replaceOn = findReplaceOn(provider, resourceType);
  const names = naming.namedBy ?? (replaceOn === 'all' ? [] : (replaceOn ?? []));

  guardRenames(resource, (properties) => ({
    kinds: [resourceType],
    isOfProvider: true,
    names: Object.fromEntries(names.map((name) => [name, properties[name]])),
    content: names.some((name) => name in properties) ? undefined : stripReservedProperties(properties),
  }));
  if (names.length > 0) rejectEqualResources(resource, provider);
}

/** Lists the handlers that may get the resource's requests in any environment, with undefined for an unknown one. */
export function listForms({ provider, resourceType }: Naming): (HandlerForm | undefined)[] {
  return findKnownHandlers(provider).flatMap((handlers): readonly (HandlerForm | undefined)[] => {
    const selected = selectHandlers(handlers, resourceType);
    return selected.length > 0 ? selected : [findPythonForm(provider)];
  });
}

/** A named handler without marks would not recognize the ID that a deployed `apply` has given its thing. */
function describeTakeover({ usesApply }: HandlerForm): Takeover {
  const remedy = usesApply
    ? 'If the thing has a generated name, which no property decides, declare neverShared. Otherwise, write a named ' +
      'handler, or if the resource is deployed, follow docs/write/changing-a-handler.md#fail-for-a-name-that-is-taken.'
    : 'If the service assigns its ID, declare neverShared. Otherwise, create must fail for a name that is taken. If it ' +
      'does, acknowledge this.';
  return { creation: `The handler's ${usesApply ? 'apply' : 'create'}`, remedy: spellNames(remedy) };
}
