/**
 * Makes one Update really fail, to see the physical ID in its response. If that is another ID, the rollback is a Delete
 * for it, which must spare the thing.
 *
 * The Update has invalid values, and only where a change keeps the ID. So it still names the check's own thing, and an
 * ID that is built from the name stays the same. Missing values would not do, because a default may name a user's thing.
 *
 * | the response                     | the check                                          |
 * |----------------------------------|----------------------------------------------------|
 * | is SUCCESS                       | undoes the Update, and tries the next change       |
 * | is missing or invalid            | blames nothing, as no template has such values     |
 * | is FAILED, with the request's ID | passes                                             |
 * | is FAILED, with another ID       | sends the Delete for that ID, and looks afterwards |
 */
import { Change, listChanges } from './changes';
import { RESERVED_PROPERTIES } from '../../../src/wire';
import { Outcome } from '../../cloudformation/resources/resource-provider';
import { isList, isObject, toMembers, Value, ValueObject } from '../../cloudformation/template/value';
import { FAILED_STEP } from '../../shared/phrases';
import { quote, Thing } from '../model/subject';
import { play, Scenario } from '../play/scenario';
import { Survey } from '../play/survey';

const INVALID = { Invalid: 'sent by the check' };

const FIX = "With FAILED, respond to an Update with the request's physical ID.";

export async function checkRealFailure(survey: Survey): Promise<void> {
  const { findings, skipReason } = survey;
  // This library's runtimes choose the ID of a failure themselves.
  if (findings.api !== 'plain' || skipReason !== undefined || !findings.hasPassed('update')) return;

  for (const change of listChanges(survey)) {
    const hasFailed = await play(survey, async (scenario) => provokeFailure(survey, scenario, change));
    if (hasFailed) return;
  }
}

/** @returns whether the handler has failed */
async function provokeFailure(survey: Survey, scenario: Scenario, [from, to]: Change): Promise<boolean> {
  const invalid = invalidateChanges(from.sent, to.sent);
  if (JSON.stringify(invalid) === JSON.stringify(to.sent)) return false;

  const created = await scenario.given(from);
  const thing = await scenario.deploy(created, to);
  if (!thing.ok || thing.physicalId !== created.physicalId) return false;

  survey.signal?.throwIfAborted();
  const { ok, physicalId = thing.physicalId } = await sendUpdate(survey, thing, to.sent, invalid);
  if (ok) {
    scenario.steps.push(`Update ${quote(thing)} to invalid values, and undo that`);
    await undo(survey, thing, physicalId, invalid);
    return false;
  }
  if (physicalId === thing.physicalId) return true;

  const other = { ...thing, physicalId };
  scenario.steps.push(`Update ${quote(thing)} to invalid values -> ${FAILED_STEP} with the ID ${quote(other)}`);
  await scenario.delete(other, 'rollback, because the ID has changed');
  if ((await scenario.exists(thing)) !== false) return true;
  return scenario.fail('lost-in-update', `The original thing ${quote(thing)} is gone.`, FIX);
}

/** Rolls back as CloudFormation does, and deletes the thing of any further ID. The cleanup deletes the original. */
async function undo(survey: Survey, thing: Thing, newId: string, invalid: ValueObject): Promise<void> {
  const { resource, physicalId, example } = thing;
  const remove = async (PhysicalResourceId: string, ResourceProperties: ValueObject): Promise<Outcome> => {
    const request = { ...resource, RequestType: 'Delete', PhysicalResourceId, ResourceProperties } as const;
    return (await survey.subject.send(request)).outcome;
  };

  const isInPlace = newId === physicalId;
  let outcome = await (isInPlace ? sendUpdate(survey, thing, invalid, example.sent) : remove(newId, invalid));
  if (isInPlace && outcome.ok && outcome.physicalId !== physicalId) {
    outcome = await remove(outcome.physicalId, example.sent);
  }
  if (outcome.ok) return;

  // The thing still has the invalid values, so the cleanup's properties may not lead to it.
  if (isInPlace && (await remove(physicalId, invalid)).ok) return;

  const name = quote({ ...thing, physicalId: newId });
  survey.findings.addCaveat(`The handler accepted invalid values for ${name}, and failed to undo that. It may remain.`);
}

/** It bypasses the scenario, which would blame the handler for a missing response. */
async function sendUpdate({ subject }: Survey, thing: Thing, from: ValueObject, to: ValueObject): Promise<Outcome> {
  const { outcome } = await subject.send({
    ...thing.resource,
    RequestType: 'Update',
    PhysicalResourceId: thing.physicalId,
    ResourceProperties: to,
    OldResourceProperties: from,
  });
  return outcome;
}

function invalidateChanges(from: ValueObject, to: ValueObject): ValueObject {
  const reserved = Object.entries(to).filter(([name]) => RESERVED_PROPERTIES.some((one) => one === name));
  return { ...toMembers(invalidate(from, to)), ...Object.fromEntries(reserved) };
}

/** Replaces each changed scalar with an object. A flag stays, because a handler would read the object as `false`. */
function invalidate(from: Value | undefined, to: Value): Value {
  if (isList(to)) {
    const earlier = from !== undefined && isList(from) ? from : [];
    return to.map((member, index) => invalidate(earlier[index], member));
  }
  if (isObject(to)) {
    const members = Object.entries(to).map(([name, member]) => [name, invalidate(toMembers(from)[name], member)]);
    return Object.fromEntries(members);
  }
  return to === from || /^(true|false)$/i.test(String(to)) ? to : INVALID;
}
