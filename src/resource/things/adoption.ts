/**
 * Declares that a resource takes an existing thing.
 *
 * | the options | need a handler that           | and declare                                   |
 * |-------------|-------------------------------|-----------------------------------------------|
 * | none        | is named                      | that it may take a thing without another mark |
 * | `handMade`  | is named, and has no marks    | also that no other resource deletes the thing |
 * | `id`        | is not named, and has `read`  | the thing's ID                                |
 */
import { IConstruct } from 'constructs';
import { Declarations, declare, goesById } from './declarations';
import { HandlerForm, isNamed } from '../../packaging/python/handler-form';
import { createAppCache } from '../../packaging/shared/once-per-app';
import { describeValue, misuse, spellName, spellNames } from '../../private/checks';
import { findRootStack } from '../../private/dependencies';
import { retain } from '../../private/removal';
import { addWarning } from '../../private/warnings';
import { ID_SEPARATOR } from '../../wire';
import { ADOPT, OLD_IS_RETAINED, TAKES_ID } from '../../wire/declarations';

interface Options {
  readonly id?: string;
  readonly handMade?: boolean;
}

const IS_RELAYED = spellNames(
  "A relayed function cannot adopt, because nothing could check its thing. Instead, pass the thing's ID as a property, " +
    'and let the function check that thing in its Create, and return its ID. Until that is deployed, keep RETAIN as ' +
    'the removalPolicy, and deploy with rollback on. Otherwise, a rollback deletes the thing.',
);

const getFirstAdopter = createAppCache<IConstruct>();

export function adoptThing(declarations: Declarations, options: Options): void {
  const { resource, scope, forms, isRelayed } = declarations;
  checkOptions(declarations, options);

  const [unfit] = forms.flatMap((form) => findNeed(form, options) ?? []);
  const fix = 'Change the call, or if the handler does fit, acknowledge this.';
  if (isRelayed) addWarning(scope, 'unfitHandler', IS_RELAYED);
  else if (unfit !== undefined) addWarning(scope, 'unfitHandler', `${unfit}, which synthesis does not see. ${fix}`);

  if (options.id !== undefined) rejectSecondAdoption(declarations, options.id);

  declare(declarations, options.id === undefined ? ADOPT : TAKES_ID + options.id);
  if (options.handMade === true) declare(declarations, OLD_IS_RETAINED);
  retain(resource);
}

/** Both would read the thing before either has stored its mark. Another top-level stack may use another server. */
function rejectSecondAdoption({ resource, scope }: Declarations, id: string): void {
  const key = [findRootStack(resource).node.path, resource.cfnResourceType, id];
  const first = getFirstAdopter(scope, key, () => scope);
  const problem = `${first.node.path} adopts the same ID, so removing either would delete the thing of both.`;
  if (first !== scope) addWarning(scope, 'sameThing', `${problem} Pass each the ID of its own thing.`);
}

/** Describes the handler that the options need, unless this is one. */
function findNeed(form: HandlerForm | undefined, { id, handMade }: Options): string | undefined {
  if (id !== undefined) return goesById(form) ? undefined : 'An id needs a handler that has read and is not named';
  if (handMade) return form?.hasMark === false ? undefined : spellNames('handMade needs a named handler without marks');
  return isNamed(form) ? undefined : 'Unless you pass an id, adopt needs a named handler';
}

function checkOptions({ scope }: Declarations, options: Options): void {
  const { id, handMade = false, ...unknown } = options;
  const isObject = typeof options === 'object' && Object.keys(unknown).length === 0;
  if (!isObject || typeof handMade !== 'boolean' || (id !== undefined && handMade)) {
    throw misuse(scope, `adopt takes an object with either id, or true or false as ${spellName('handMade')}.`);
  }

  if (id === undefined || (typeof id === 'string' && id !== '' && !id.includes(ID_SEPARATOR))) return;
  throw misuse(
    scope,
    `The id of adopt must be a string that is not empty and has no "${ID_SEPARATOR}", but it is ${describeValue(id)}. ` +
      'Pass the ID that create would return.',
  );
}
