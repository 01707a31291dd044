/** Words the check's advice in the API that the handler has. Advice names an API only through a `{placeholder}`. */
import { Cause } from './causes';

/** What a handler is written with. `custom_resource_kit` is Python's `Handler`, and `plain` is none of this library. */
export type HandlerApi = 'defineHandler' | 'defineNamedHandler' | 'custom_resource_kit' | 'NamedHandler' | 'plain';

const RETURN_THE_ID = "If it works, return the new thing's ID from Create, and look it up by that ID";

/** A named handler without marks would not recognize the things of a deployed handler. */
const describeDeclarations = (failsIfExists: string): string =>
  `Or fail a Create whose name is taken, declare \`${failsIfExists}\`, and opt out of "late-delete". ` +
  'Only for a setting, declare `overwrite` instead, and opt out of "ownership"';

/** A row lacks the APIs whose handlers never get that advice. */
const PHRASES: Readonly<Record<string, Readonly<Partial<Record<HandlerApi, string>>>>> = {
  'On Create': {
    defineHandler: 'On Create',
    custom_resource_kit: 'On Create (`@handler.create` or `@handler.apply`)',
    plain: 'On Create',
  },
  'On Update': {
    defineHandler: 'On Update',
    custom_resource_kit: 'On Update (`@handler.update` or `@handler.apply`)',
    plain: 'On Update',
    defineNamedHandler: 'In `apply`, even if the thing was found',
    NamedHandler: 'In `apply`, even if the thing was found',
  },
  'On Delete': {
    defineHandler: 'On Delete',
    custom_resource_kit: 'On Delete (`@handler.delete`)',
    plain: 'On Delete',
  },
  // Never advise a new ID here: an `apply` with a `delete` keeps its old ID, which orphans the new thing.
  'replace the thing': {
    defineHandler: 'list the property in replaceOn',
    custom_resource_kit: 'list the property in `Handler(…, replace_on=[…])`',
    plain: 'return a new physical ID when the property changes',
    defineNamedHandler: 'list the property in replaceOn, and use it in `find`',
    NamedHandler: 'list the property in `replace_on`, and use it in `find`',
  },
  'build the mark': {
    defineHandler: 'Store `owner`, and test it with `owns`',
    custom_resource_kit: 'Store `request.owner`, and test it with `request.owns`',
    plain: "Build it from the stack's ID without its final UUID, and the logical ID",
  },
  'do without a mark': {
    defineHandler: `use \`defineNamedHandler\` with \`hasMark: false\`. ${describeDeclarations('failsIfExists')}`,
    custom_resource_kit: `use \`NamedHandler\` with \`has_mark=False\`. ${describeDeclarations('fails_if_exists')}`,
    plain: 'fail a Create whose name is taken, and opt out of "ownership"',
    defineNamedHandler: 'set `hasMark: false`',
    NamedHandler: 'pass `has_mark=False`',
  },
  'a token': {
    defineHandler: "the request's idempotencyToken",
    custom_resource_kit: '`request.idempotency_token`',
    plain: "the event's RequestId",
  },
  'notice the loss': {
    defineHandler: 'Add `read`, and return undefined for a missing thing',
    custom_resource_kit: 'Add `@handler.read`, and return None for a missing thing',
    plain: 'On Update, create a missing thing again',
    defineNamedHandler: 'In `apply`, create the thing whenever `find` has returned undefined',
    NamedHandler: 'In `apply`, create the thing whenever `find` has returned None',
  },
  'remove the orphan': {
    defineHandler: 'Only deleteUnknown can remove it',
    custom_resource_kit: 'Only `@handler.delete_unknown` can remove it',
    plain: 'Adopt it by an ownership mark',
  },
  'match the ID': {
    defineHandler: RETURN_THE_ID,
    custom_resource_kit: RETURN_THE_ID,
    plain: RETURN_THE_ID,
    defineNamedHandler: 'The ID that it gets is the values of replaceOn, joined by slashes',
    NamedHandler: 'The ID that it gets is the values of `replace_on`, joined by slashes',
  },
  'the mark': {
    defineNamedHandler: '`owner` or `shortOwner`',
    NamedHandler: '`request.owner` or `request.short_owner`',
  },
  'return pending': {
    defineNamedHandler: 'return `{ pending }`',
    NamedHandler: 'return `Result(pending=…)`',
  },
  nothing: { defineNamedHandler: 'undefined', NamedHandler: 'None' },
  replaceOn: { defineNamedHandler: 'replaceOn', NamedHandler: '`replace_on`' },
};

const CREATE_IF_MISSING = 'In `apply`, create the thing exactly if `find` has returned {nothing}.';
const FIND_MISSING = 'In `find`, return {nothing} if the thing does not exist.';
const FIND_ANY = 'In `find`, return the thing whoever owns it, with any mark that is stored on it.';
const ONE_THING = 'In `find`, `apply` and `delete`, name the thing by all properties in {replaceOn}, and by no others.';
const DELETE_ALL = `In \`delete\`, remove everything that \`apply\` has created. ${FIND_MISSING}`;
const AWAIT_DELETION = 'If the thing takes time to disappear, {return pending} from `delete`, and wait in `poll`.';

/** The runtime of a named handler chooses IDs and tests marks, so the same harm has other fixes. */
const NAMED_FIXES: Readonly<Partial<Record<Cause, string>>> = {
  'lost-in-update': ONE_THING,
  recreated: CREATE_IF_MISSING,
  'deleted-in-rollback': FIND_ANY,
  'delete-fails': DELETE_ALL,
  'delete-needs-thing': FIND_MISSING,
  'update-fails':
    `${CREATE_IF_MISSING} In {replaceOn}, list only the properties that \`find\` looks up. If users must not make this ` +
    'change, reject it only if it differs from the thing that was found, so that the rollback succeeds. Then move ' +
    'that example to a separate check, which opts out of the rule.',
  'retry-fails': CREATE_IF_MISSING,
  'unnoticed-loss': CREATE_IF_MISSING,
  'second-owner': FIND_ANY,
  'kept-by-delete': `${DELETE_ALL} ${AWAIT_DELETION} If things are meant to stay, skip this rule.`,
  'missed-after-update': ONE_THING,
  'created-twice': CREATE_IF_MISSING,
};

export function isNamed(api: HandlerApi): boolean {
  return api === 'defineNamedHandler' || api === 'NamedHandler';
}

/** @param fix the fix for other handlers */
export function formatFix(cause: Cause, fix: string, api: HandlerApi): string {
  return formatAdvice((isNamed(api) ? NAMED_FIXES[cause] : undefined) ?? fix, api);
}

/** @param advice only the check's own words, never a handler's message or a value */
export function formatAdvice(advice: string, api: HandlerApi): string {
  return advice.replace(/\{([\w ]+)\}/g, (placeholder, name: string) => PHRASES[name]?.[api] ?? placeholder);
}
