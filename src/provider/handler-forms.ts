/** What synthesis knows of a provider's handlers, in either language. */
import { IConstruct } from 'constructs';
import { findKnownHandlers, findUnloadedHandler, selectHandlers } from '../packaging/node/known-handlers';
import { findPythonForm, HandlerForm, isNamed } from '../packaging/python/handler-form';
import { Takeover } from '../private/may-take-over';
import { IF_EXISTS, IfExists } from '../wire/if-exists';

/** A named handler without marks would not recognize the ID that a deployed handler has given its thing. */
const WRITE_NAMED =
  'To fail for a name that is taken, write a named handler, or if the resource is deployed, follow ' +
  'docs/write/changing-a-handler.md#fail-for-a-name-that-is-taken.';

const BY_CREATE: Takeover = { creation: "The handler's create", remedy: WRITE_NAMED, offered: IF_EXISTS };

/** It also runs in an Update, so it cannot fail for a thing that exists. */
const BY_APPLY: Takeover = {
  creation: "The handler's apply",
  remedy:
    `${WRITE_NAMED} If every call creates a new thing, apply orphans one in each update: make it create, and add ` +
    `read and update: 'replace', or in Python replace_on="all".`,
  offered: ['neverShared', 'overwrite'],
};

/** The handlers that may get a resource's requests in any environment, with undefined for an unknown one. */
export type Forms = readonly (HandlerForm | undefined)[];

export function listForms(provider: IConstruct, resourceType: string): Forms {
  return findKnownHandlers(provider).flatMap((handlers): Forms => {
    const selected = selectHandlers(handlers, resourceType);
    return selected.length > 0 ? selected : [findPythonForm(provider)];
  });
}

/**
 * Finds a handler that may delete a thing that it has taken over. Code that synthesis cannot read may have no `delete`.
 *
 * @param accepted the declarations that exclude a handler
 */
export function findTakeover(provider: IConstruct, forms: Forms, accepted: readonly IfExists[]): Takeover | undefined {
  const deleting = forms
    .filter(isUnprotected)
    .map((form) => form ?? findUnloadedHandler(provider))
    .find((form) => form !== undefined && !accepted.some((name) => form.declared?.includes(name)));
  return deleting && (deleting.usesApply ? BY_APPLY : BY_CREATE);
}

export function isUnprotected(form: HandlerForm | undefined): boolean {
  return !isNamed(form) && !form?.lacksDelete;
}
