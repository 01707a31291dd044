/** Measures the time to import the compiled package and to synthesize a large stack. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { probe } from '../support/child';
import type { Figure, Measure } from '../support/figure';
import { medians } from '../support/median';

const ROOT = join(__dirname, '..', '..');
const COMPILED = join(ROOT, 'lib', 'index.js');
const CDK = 'aws-cdk-lib';

/** The classes of aws-cdk-lib that any provider needs. aws-cdk-lib loads a class on first access. */
const NEEDED = ['#CustomResource', '/aws-lambda#Function', '/aws-iam#Role', '/aws-logs#LogGroup'].map(
  (name) => `${CDK}${name}`,
);
const PROVIDER = `${CDK}/custom-resources#Provider`;

/** CloudFormation allows 500 resources in a stack. */
const RESOURCES = '450';

/** Synthesis takes seconds, and most of that time is the same for every subject. */
const MAX_SYNTH_RUNS = 5;

export const measureImport: Measure = async ({ runs, node }): Promise<readonly Figure[]> => {
  assertCompiled();
  const lists = [[...NEEDED, COMPILED], [...NEEDED, PROVIDER], [CDK, COMPILED], [CDK, PROVIDER], [CDK]];
  const subjects = [
    'this package, after the classes of aws-cdk-lib that any provider needs',
    'CDK Provider, after the classes of aws-cdk-lib that any provider needs',
    'this package, after aws-cdk-lib alone',
    'CDK Provider, after aws-cdk-lib alone',
    'aws-cdk-lib alone',
  ];
  const values = await medians(
    lists.map((list) => async () => probe(node, 'load', ...list.map(resolveModule))),
    runs,
  );
  return [
    {
      name: 'import time',
      unit: 'ms',
      how: `require() in a new process, after loading the other modules; any provider needs ${NEEDED.join(', ')}`,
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
  const measure = async (until: string, times: number) =>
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
    how: `${how} in a new process, excluding imports`,
    rows: kinds.map(({ subject }, index) => ({ subject, value: values[index] })),
  });
  return [
    figure('declare', 'constructs', await measure('constructs', runs)),
    figure(
      'synthesize',
      'constructs and app.synth(), including the validation by aws-cdk-lib,',
      await measure('synth', Math.min(runs, MAX_SYNTH_RUNS)),
    ),
  ];
};

/** What is bundled. `cdk ls` and many unit tests bundle nothing. */
const SELECTIONS = { small: 'a small one', large: 'one with pg and an SDK client', none: 'with bundling off' };

export const measureBundling: Measure = async ({ runs, node, folder }): Promise<readonly Figure[]> => {
  assertCompiled();
  const kinds = [
    { kind: 'ours', subject: 'this package: ResourceProvider, fromEntry' },
    { kind: 'provider', subject: 'NodejsFunction, CDK Provider' },
    { kind: 'plain', subject: 'NodejsFunction alone' },
  ];
  const figures: Figure[] = [];
  for (const [selection, name] of Object.entries(SELECTIONS)) {
    const probes = kinds.map(
      ({ kind }) =>
        async () =>
          probe(node, 'bundling', kind, selection, COMPILED, folder),
    );
    const values = await medians(probes, runs);
    figures.push({
      name: `time to synthesize 10 stacks with one handler, ${name}`,
      unit: 'ms',
      how: 'CPU time of a new process and its children, including imports, without the validation by aws-cdk-lib',
      rows: kinds.map(({ subject }, index) => ({ subject, value: values[index] })),
    });
  }
  return figures;
};

/** Replaces the module in `module#name` with its file path. */
function resolveModule(argument: string): string {
  const [module = '', name] = argument.split('#');
  return [require.resolve(module), ...(name === undefined ? [] : [name])].join('#');
}

function assertCompiled(): void {
  if (!existsSync(COMPILED)) throw new Error('lib/ is missing. Run: npm run build:all');
}
