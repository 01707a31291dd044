/**
 * The scenarios in which two resources meet. Each looks for the harm, a thing that is gone while its resource exists,
 * because equal IDs alone do not show that two resources share a thing.
 */
import { Change, listChanges } from './changes';
import { Run, Runs, SECOND_OWNER_FIX, WITHOUT_MARK } from '../model/rule-book';
import { quote, Resource, Thing } from '../model/subject';
import { play, Scenario } from '../play/scenario';
import { inOtherAccount, inOtherStack } from '../play/stacks';
import { Survey, thingsStay } from '../play/survey';

const ROLLBACK_FIX =
  'CloudFormation sends a Delete after a failed Create. {On Create}, fail with a physical ID that no thing has. ' +
  '{On Delete}, succeed without deleting anything for that ID, or if the thing has another ownership mark.';

export function checkOwnership(survey: Survey): Runs {
  const { skipReason } = survey;
  if (skipReason !== undefined && thingsStay(survey)) return skipReason;

  const rejected: Run = { play: async () => checkRejectedCreate(survey) };
  if (skipReason !== undefined) return [rejected, { play: async () => Promise.reject(skipReason) }];

  const [example] = survey.examples;
  const rename = (resource: Resource): Resource => ({ ...resource, LogicalResourceId: 'OtherResource' });

  const meet = (note: string, locate: (resource: Resource) => Resource): Run => ({
    play: async () =>
      play(survey, async (scenario) => {
        const first = await scenario.given(example);
        const second = await scenario.create(example, note, locate(scenario.resource));
        const isRenamed = second.ok && locate === rename;
        if (isRenamed) await scenario.delete(first, 'for the old logical ID');
        else await scenario.delete(second, second.ok ? 'the second resource' : 'rollback');
        await expectKept(scenario, isRenamed ? second : first, isRenamed ? 'The renamed construct' : undefined);
      }),
  });

  const updateOnto = ([from, to]: Change): Run => ({
    play: async () =>
      play(survey, async (scenario) => {
        const other = await scenario.given(to, 'in another stack', inOtherStack(scenario.resource));
        const created = await scenario.create(from);
        // Both examples name the same thing, which the runs above cover.
        if (!created.ok) return;

        const updated = await scenario.update(created, to);
        // Whether the Update has failed or another resource fails later, the rollback depends only on the ID.
        if (updated.physicalId === created.physicalId) await scenario.deploy(updated, from, 'rollback');
        else await scenario.delete(updated, 'rollback');
        await expectKept(scenario, other);
      }),
  });

  return [
    rejected,
    // The report shows the first run that fails, and this is the everyday case of a second owner.
    meet('the construct is renamed, so it has a new logical ID', rename),
    meet('in another stack', inOtherStack),
    meet('in a stack of the same name in another account', inOtherAccount),
    ...listChanges(survey).map(updateOnto),
  ];
}

/** The other resource stands in for any existing thing, so this harm needs only one first deployment. */
async function checkRejectedCreate(survey: Survey): Promise<void> {
  const [example] = survey.examples;
  await play(survey, async (scenario) => {
    const existing = await scenario.given(example, 'stands in for an existing thing');
    const other = inOtherStack(scenario.resource);
    const rejected = await scenario.create(example, 'in another stack', other);
    if (rejected.ok) return;

    await scenario.delete(rejected, 'rollback');
    // Without visibility, the handler itself shows whether the name is still taken.
    const isKept = (await scenario.exists(existing)) ?? !(await scenario.create(example, 'once more', other)).ok;
    if (!isKept) scenario.fail('deleted-in-rollback', `The existing thing ${quote(existing)} is gone.`, ROLLBACK_FIX);
  });
}

/** A Delete is delivered again, or a stack is deleted long after its thing was deleted manually. */
export async function checkLateDelete(survey: Survey): Promise<void> {
  if (survey.findings.lacksMark) throw WITHOUT_MARK;
  if (survey.skipReason !== undefined) throw survey.skipReason;
  const [example] = survey.examples;
  await play(survey, async (scenario) => {
    const old = await scenario.given(example);
    await scenario.givenDeleted(old, 'stands in for a manual deletion');
    const newer = await scenario.given(example, 'in another stack', inOtherStack(scenario.resource));
    await scenario.delete(old, 'the first stack is deleted');
    await expectKept(scenario, newer);
  });
}

export async function expectKept(scenario: Scenario, thing: Thing, owner = 'The other resource'): Promise<void> {
  if ((await scenario.exists(thing)) !== false) return;
  scenario.fail('second-owner', `${owner} has lost its thing ${quote(thing)}.`, SECOND_OWNER_FIX);
}
