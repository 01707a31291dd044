/** Plays one lifecycle with `AwsCall` and with `AwsCustomResource`, and judges it by what exists in the services. */
import type { Exception } from './exceptions';
import { BAD_SETTING, findFamily, listDeclared, type Shape } from './shapes';
import { Side, type Outcome, type Surroundings } from './side';
import type { Construct } from './templates';
import type { Exceptions } from '../../../support/tally';

export interface Step {
  readonly edit: Partial<Shape>;
  readonly siblingFails?: boolean;
}

export interface Lifecycle extends Surroundings {
  readonly first: Shape;
  readonly steps: readonly Step[];
  /** The index of the step that migrates an `AwsCustomResource`. Undefined if the app starts with `AwsCall`. */
  readonly migratesAt?: number;
}

/** How often something has happened, by name. */
export type Counts = Map<string, number>;

/** @throws if `AwsCall` does worse than `AwsCustomResource`, or if its advice does not work */
export async function play(lifecycle: Lifecycle, counts: Counts, exceptions: Exceptions<Exception>): Promise<void> {
  const { first, steps, migratesAt } = lifecycle;
  const [ours, theirs] = [new Side(lifecycle), new Side(lifecycle)];
  const count = (name: string): unknown => counts.set(name, (counts.get(name) ?? 0) + 1);
  const story: string[] = [];
  const expectThat = (isMet: boolean, rule: string): void => {
    if (!isMet) throw new Error([rule, ...story, JSON.stringify(lifecycle)].join('\n'));
  };
  let construct: Construct = migratesAt === undefined ? 'AwsCall' : 'AwsCustomResource';
  /** Set once the peer's things can no longer be compared with ours. */
  let divergence: Exception | undefined;

  const deploy = async (shape: Shape, siblingFails?: boolean): Promise<Outcome | undefined> => {
    const [ourShape, theirShape] = [ours.stack.shape, theirs.stack.shape];
    const hadAll = ourShape && listDeclared(ourShape).every((name) => ours.account.things.has(name));
    const isMigration = construct !== ours.stack.construct;
    const undoesMigration = siblingFails && isMigration;
    const our = await ours.observe(async (stack) => stack.deploy(shape, construct, siblingFails));
    // That rollback runs aws-cdk-lib's code, which sends `onUpdate` as in every Update. So the peer gets one, too.
    const their = await theirs.observe(async (stack) =>
      undoesMigration ? stack.repeatUpdate() : stack.deploy(shape, 'AwsCustomResource', siblingFails),
    );
    story.push(`${construct} ${JSON.stringify({ ...shape, siblingFails })}`);
    for (const [side, outcome] of [
      [ours, our],
      [theirs, their],
    ] as const) {
      story.push(
        `  ${side === ours ? 'ours' : 'theirs'}: ${outcome.status} ${JSON.stringify([...side.account.things])} ${outcome.reason ?? ''}`,
      );
    }
    if (construct !== 'AwsCustomResource') {
      count('deployments');
      if (our.deleted.length > 0) {
        count(
          undoesMigration ? 'the rollback of a migration deletes a declared thing' : 'AwsCall deletes a declared thing',
        );
      }
      if (their.deleted.length > 0) count('AwsCustomResource deletes a declared thing');
      if (our.status === 'stuck') count('AwsCall is stuck');
      if (their.status === 'stuck') count('AwsCustomResource is stuck');
    }

    expectThat(!our.lost.some((name) => their.kept.includes(name)), 'A thing is lost that the peer keeps.');
    exceptions.applyIf(
      undoesMigration ? 'lost-in-migration' : 'lost-like-peer',
      construct !== 'AwsCustomResource' && our.lost.length > 0,
    );
    const isRenamed = theirShape && their.kept.some((name) => !listDeclared(theirShape).includes(name));
    const isComparable = hadAll && our.status === 'deployed' && ourShape.names[0] === theirShape?.names[0];
    if (isRenamed && isComparable && !shape.isDeclared) {
      expectThat(our.kept.length > 0, 'A thing is replaced that the peer renames.');
    }
    if (our.status === 'stuck') {
      const isAccepted =
        exceptions.applyIf('stuck-like-peer', their.status === 'stuck') ||
        isKnownLimit(our, lifecycle, isMigration && !hadAll, exceptions);
      expectThat(isAccepted, 'The stack is stuck, but that of the peer is not.');
      if (their.status !== 'stuck') count('only AwsCall is stuck, within the known limit');
    }
    if (!their.isExact || their.reason !== undefined) divergence ??= 'inexact-like-peer';
    if (siblingFails && shape.deletesBy === undefined && shape.names[0] !== ourShape?.names[0]) {
      divergence ??= 'inexact-without-delete';
    }
    if (!our.isExact) {
      const isAccepted =
        (divergence !== undefined && exceptions.applyIf(divergence, true)) ||
        exceptions.applyIf('inexact-by-luck', shape.idOn === 'onUpdate' && shape.id === 'setting') ||
        exceptions.applyIf('inexact-like-setting', mayLookLikeSetting(shape)) ||
        exceptions.applyIf('inexact-without-access', (lifecycle.access ?? 'granted') !== 'granted');
      expectThat(isAccepted, 'The peer has exactly the declared things, but AwsCall does not.');
    }
    exceptions.applyIf('peer-stuck', their.status === 'stuck' && our.status !== 'stuck');
    return our.status === 'stuck' || their.status === 'stuck' ? undefined : our;
  };

  let shape = first;
  expectThat((await deploy(shape))?.status === 'deployed', 'The first deployment has failed.');
  for (const [index, { edit, siblingFails }] of steps.entries()) {
    const isMigration = migratesAt !== undefined && index >= migratesAt && construct === 'AwsCustomResource';
    const previous: Construct = construct;
    if (isMigration) construct = 'migrated AwsCall';
    const before = ours.stack.shape ?? shape;
    shape = editShape(before, { ...(isMigration ? {} : edit), hour: index + 1 });
    let outcome = await deploy(shape, siblingFails);
    if (outcome?.reason?.includes('allow it to call cloudformation:DescribeStacks')) {
      count('advice: reach CloudFormation');
      ours.account.access = 'granted';
      outcome = await deploy(shape, siblingFails);
    }
    if (outcome === undefined) return;
    if (isMigration && outcome.status === 'deployed') count('migrations');
    else if (isMigration) construct = previous;

    const advice = followAdvice(outcome.reason ?? '', before, shape);
    if (advice === undefined || exceptions.applyIf('advice-with-bad-setting', shape.setting === BAD_SETTING)) continue;
    const [oldNames, newNames] = [listDeclared(before), listDeclared(shape)];
    const overlaps = String(oldNames) !== String(newNames) && newNames.some((name) => oldNames.includes(name));
    if (exceptions.applyIf('advice-for-overlapping-list', overlaps)) continue;
    count(advice.length > 1 ? 'advice: declare the identity' : 'advice: add onUpdate');
    const isUntidy = !outcome.isExact;
    for (const advised of advice) {
      let followed = await deploy(advised);
      if (followed?.reason?.includes(ADD_UPDATE)) followed = await deploy(addUpdate(advised));
      if (followed === undefined) return;
      expectThat(followed.deleted.length === 0, 'Following the advice has deleted a declared thing.');
      const isAccepted = followed.status === 'deployed' || exceptions.applyIf('advice-when-untidy', isUntidy);
      expectThat(isAccepted, 'Following the advice has failed.');
    }
    const hasAll = listDeclared(shape).every((name) => ours.account.things.has(name));
    expectThat(
      hasAll || exceptions.applyIf('advice-when-untidy', isUntidy),
      'After following the advice, a declared thing is missing.',
    );
  }
  const [our, their] = [await ours.destroy(), await theirs.destroy()];
  expectThat(
    our.status !== 'stuck' || exceptions.applyIf('undeletable-like-peer', their.status === 'stuck'),
    `Only our stack cannot be deleted: ${our.reason}`,
  );
}

/** The stuck stacks that docs/internals/aws-call.md lists. exceptions.ts describes them. */
function isKnownLimit(
  { reason = '' }: Outcome,
  { access = 'granted', isCold = false }: Lifecycle,
  migratesMissing: boolean,
  exceptions: Exceptions<Exception>,
): boolean {
  return (
    exceptions.applyIf('stuck-migration', migratesMissing) ||
    exceptions.applyIf('stuck-unrecognized', isCold && /ConditionalCheckFailed/.test(reason)) ||
    exceptions.applyIf('stuck-without-access', isCold && access !== 'granted' && /NotFound|NoSuchEntity/.test(reason))
  );
}

/** If `onDelete` sends the setting, it follows the one of `onCreate`. */
export function editShape(shape: Shape, edit: Partial<Shape>): Shape {
  const { setting = shape.setting } = edit;
  return { ...shape, settingOnDelete: shape.settingOnDelete && setting, ...edit };
}

function mayLookLikeSetting(shape: Shape): boolean {
  return findFamily(shape).isOpaque === true && /hash|time|milliseconds|version|setting/.test(shape.id);
}

const ADD_UPDATE = 'Add an onUpdate that applies the change';

const addUpdate = (shape: Shape): Shape => ({ ...shape, calls: 'create and update' });

/** Returns the deployments that a failure's reason asks for. */
function followAdvice(reason: string, before: Shape, shape: Shape): Shape[] | undefined {
  if (reason.includes('Undo the edit, deploy the AwsCall with the values that name its thing in identity')) {
    return [before, shape].map((one) => ({ ...one, isDeclared: true }));
  }
  if (reason.includes(ADD_UPDATE)) return [addUpdate(shape)];
  if (reason.includes('If it is the same thing, leave identity as it was')) {
    // Lists of tags that overlap. The declared lifecycles count these.
    return undefined;
  }
  if (reason.includes('Nothing was')) throw new Error(`No test follows this advice: ${reason}`);
  return undefined;
}
