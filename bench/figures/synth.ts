/**
 * What constructs cost on the author's machine: importing the package, synthesizing a large stack. Of what is
 * compiled, as users have it.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { probe } from '../support/child';
import type { Figure, Measure } from '../support/figure';
import { medians } from '../support/median';

const ROOT = join(__dirname, '..', '..');
const COMPILED = join(ROOT, 'lib', 'index.js');
const CDK = 'aws-cdk-lib';

/** What any provider needs of aws-cdk-lib, which loads a class when it is first read. */
const NEEDED = ['#CustomResource', '/aws-lambda#Function', '/aws-iam#Role', '/aws-logs#LogGroup'].map(
  (name) => `${CDK}${name}`,
);
const PROVIDER = `${CDK}/custom-resources#Provider`;

/** What an app with a provider and a resource reads of this package. */
const USED = `${COMPILED}#ProviderHandler,ResourceProvider,TypedCustomResource`;

/** CloudFormation takes 500 resources a stack. */
const RESOURCES = '450';

/** A synthesis takes seconds, most of them the same for all. */
const MOST_SYNTH_RUNS = 5;

export const measureImport: Measure = async ({ runs, node }): Promise<readonly Figure[]> => {
  assertCompiled();
  const lists = [[...NEEDED, COMPILED], [...NEEDED, USED], [...NEEDED, PROVIDER], [CDK, USED], [CDK, PROVIDER], [CDK]];
  const subjects = [
    'this package, of which nothing is read yet, after what any provider needs of aws-cdk-lib',
    'ResourceProvider, ProviderHandler and TypedCustomResource, after what any provider needs of aws-cdk-lib',
    'CDK Provider, after what any provider needs of aws-cdk-lib',
    'ResourceProvider, ProviderHandler and TypedCustomResource, after aws-cdk-lib alone',
    'CDK Provider, after aws-cdk-lib alone',
    'aws-cdk-lib alone',
  ];
  const values = await medians(
    lists.map((list) => async () => probe(node, 'load', ...list.map(resolved))),
    runs,
  );
  return [
    {
      name: 'import time',
      unit: 'ms',
      how: `require() in a new process, after others were loaded; any provider needs ${NEEDED.join(', ')}`,
      rows: subjects.map((subject, index) => ({ subject, value: values[index] })),
    },
  ];
};

export const measureSynth: Measure = async ({ runs, node, folder }): Promise<readonly Figure[]> => {
  assertCompiled();
  const kinds = [
    { kind: 'ours', subject: 'this package: ResourceProvider, TypedCustomResource' },
    { kind: 'plain', subject: 'Function, CustomResource' },
    { kind: 'provider', subject: 'CDK Provider, CustomResource' },
  ];
  const timed = async (until: string, times: number) =>
    medians(
      kinds.map(
        ({ kind }) =>
          async () =>
            probe(node, 'synth', kind, until, RESOURCES, COMPILED, folder),
      ),
      times,
    );
  const figure = (name: string, how: string, values: readonly number[]): Figure => ({
    name: `time to ${name} 1 provider and ${RESOURCES} resources`,
    unit: 'ms',
    how: `${how} in a new process, the imports untimed`,
    rows: kinds.map(({ subject }, index) => ({ subject, value: values[index] })),
  });
  return [
    figure('declare', 'constructs', await timed('constructs', runs)),
    figure(
      'synthesize',
      'constructs and app.synth(), with what aws-cdk-lib itself validates,',
      await timed('synth', Math.min(runs, MOST_SYNTH_RUNS)),
    ),
  ];
};

/** `module#name`, with the file in the place of the module. */
function resolved(argument: string): string {
  const [module = '', name] = argument.split('#');
  return [require.resolve(module), ...(name === undefined ? [] : [name])].join('#');
}

function assertCompiled(): void {
  if (!existsSync(COMPILED)) throw new Error('lib/ is missing; run npx projen build:all');
}
