/** Synthesizes random apps with all of this library's constructs. */
import fc from 'fast-check';
import { FOR_BUCKETS, GRANTEES, RandomApp, STACKS, Step, TARGETS } from './random-app';
import { formatPermission, listPermissions, readTemplates, reverseTokens } from './support';
import { checkNotCircular } from '../../support/circular';
import { SEED } from '../../support/fuzz';
import { anApp, removeTemporaryFolders, temporaryFolder } from '../support';

const APPS = Number(process.env.RANDOM_APPS ?? 20);

/** Shrinking a failed app could take many minutes. */
const TIME_LIMIT_MS = APPS * 3_000;

const index = fc.nat(23);
const optionalIndex = fc.option(index, { nil: undefined, freq: 3 });

function generateStep(kinds: readonly Step['kind'][], stacks: readonly string[]): fc.Arbitrary<Step> {
  const choices = { uses: index, reads: optionalIndex, before: optionalIndex, after: optionalIndex };
  return fc.record({ kind: fc.constantFrom(...kinds), stack: fc.constantFrom(...stacks), ...choices });
}

const anyStep = fc.oneof(
  generateStep(TARGETS, STACKS),
  generateStep([...GRANTEES, ...FOR_BUCKETS], STACKS),
  // Most faults need resources that share a role, and that use other stacks.
  generateStep(['Call', 'Task', 'Resource'], ['Shop']),
  generateStep(['Function', 'LateQueue'], ['Shop/East', 'Shop/West']),
);
const anySteps = fc.array(anyStep, { minLength: 3, maxLength: 16, size: 'max' });
const anyGrants = fc.array(fc.tuple(index, index), { maxLength: 20, size: 'max' });

function synthesize(steps: Step[], grants: [number, number][]) {
  // With this flag, aws-cdk-lib's own policies order a stack's outputs by the numbers of their tokens.
  const app = anApp({ outdir: temporaryFolder(), context: { '@aws-cdk/aws-iam:minimizePolicies': false } });
  const random = new RandomApp(app);
  for (const step of steps) random.add(step);
  for (const [target, grantee] of grants) random.grant(target, grantee);

  return { templates: readTemplates(app), granted: random.grants };
}

test(`no template has a cycle, every grant is in a policy, and two syntheses are equal (seed ${SEED})`, () => {
  const property = fc.property(anySteps, anyGrants, (steps, grants) => {
    const { templates, granted } = synthesize(steps, grants);

    for (const template of Object.values(templates)) checkNotCircular(JSON.parse(template));
    for (const { grantee, action, arn } of granted) {
      expect(listPermissions(grantee)).toContain(formatPermission(grantee, action, arn));
    }
    expect(reverseTokens(() => synthesize(steps, grants).templates)).toEqual(templates);
  });

  fc.assert(property.afterEach(removeTemporaryFolders), {
    seed: SEED,
    numRuns: APPS,
    unbiased: true,
    interruptAfterTimeLimit: TIME_LIMIT_MS,
  });
});
