/** Words the check's advice in the API that the handler has. Advice names an API only through a `{placeholder}`. */

/** What a handler is written with: `defineHandler`, the Python module, or neither. */
export type HandlerApi = 'defineHandler' | 'custom_resource_kit' | 'plain';

const PHRASES: Readonly<Record<string, Readonly<Record<HandlerApi, string>>>> = {
  'On Create': {
    defineHandler: 'On Create',
    custom_resource_kit: 'On Create (`@handler.create` or `@handler.apply`)',
    plain: 'On Create',
  },
  'On Update': {
    defineHandler: 'On Update',
    custom_resource_kit: 'On Update (`@handler.update` or `@handler.apply`)',
    plain: 'On Update',
  },
  'On Delete': {
    defineHandler: 'On Delete',
    custom_resource_kit: 'On Delete (`@handler.delete`)',
    plain: 'On Delete',
  },
  'replace the thing': {
    defineHandler: 'list the property in replaceOn, or return a new physical ID',
    custom_resource_kit: 'list the property in `Handler(…, replace_on=[…])`, or return a new physical ID',
    plain: 'return a new physical ID when the property changes',
  },
  'build the mark': {
    defineHandler: 'Store `owner`, and test it with `owns`',
    custom_resource_kit: 'Store `request.owner`, and test it with `request.owns`',
    plain: "Build it from the stack's ID without its final UUID, and the logical ID",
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
  },
  'remove the orphan': {
    defineHandler: 'Only deleteUnknown can remove it',
    custom_resource_kit: 'Only `@handler.delete_unknown` can remove it',
    plain: 'Adopt it by an ownership mark',
  },
};

/** @param advice only the check's own words, never a handler's message or a value */
export function formatAdvice(advice: string, api: HandlerApi): string {
  return advice.replace(/\{([\w ]+)\}/g, (placeholder, name: string) => PHRASES[name]?.[api] ?? placeholder);
}
