/** The error messages of the planner (plan.ts). */
import type { Facts } from './facts';
import type { Thing } from '../things/thing';

const START_OVER = 'remove the resource from the stack, deploy, and add it again';

const IN_A_ROLLBACK = 'If this is a rollback, continue it and skip the resource.';

export function describeMissingThing(thing: Thing | undefined): string {
  return (
    `"${thing?.id}" seems to be gone, because read did not find it. If it exists, fix read. If it was ` +
    `deleted, set recreateIfMissing in the handler, or ${START_OVER}. ${IN_A_ROLLBACK}`
  );
}

export function describeUnknownValues({ current, differences, observed }: Facts): string {
  const isMissing = observed.current?.exists === false && observed.currentAsOld?.exists !== true;
  if (isMissing) return describeMissingThing(current);
  const names = differences.map(({ name }) => name).join(', ');
  const omitted = differences.filter(({ isGiven }) => !isGiven).map(({ name }) => name);
  return [
    `Cannot determine whether "${current?.id}" already has the new ${names}. Nothing was changed.`,
    `Make read look it up by physicalResourceId and return { properties: { ${names} } }.`,
    ...(omitted.length > 0 ? [`Set ${omitted.join(', ')} explicitly, even to a default value.`] : []),
    `To get a new thing instead, ${START_OVER}.`,
    IN_A_ROLLBACK,
  ].join(' ');
}
