import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findStack, readStacks } from '../../../../local/cloudformation/assembly/cloud-assembly';
import { writeAssembly } from '../../support/mini-assembly';

const TEMPLATE = { Resources: {} };

test('finds stacks by name, artifact ID and construct path, including in stages', () => {
  const directory = writeAssembly({
    stacks: { One: { template: TEMPLATE, displayName: 'App/One', environment: 'aws://111122223333/eu-west-1' } },
  });
  writeAssembly({ stacks: { Two: { template: TEMPLATE } } }, join(directory, 'assembly-Stage'));
  const manifest = {
    artifacts: {
      One: {
        type: 'aws:cloudformation:stack',
        environment: 'aws://111122223333/eu-west-1',
        displayName: 'App/One',
        properties: { templateFile: 'One.template.json', stackName: 'Named' },
      },
      'assembly-Stage': { type: 'cdk:cloud-assembly', properties: { directoryName: 'assembly-Stage' } },
      Tree: { type: 'cdk:tree', properties: { file: 'tree.json' } },
    },
  };
  writeFileSync(join(directory, 'manifest.json'), JSON.stringify(manifest));

  expect(readStacks(directory).map(({ stackName }) => stackName)).toEqual(['Named', 'Two']);
  expect(findStack({ directory }, 'App/One')).toMatchObject({
    stackName: 'Named',
    region: 'eu-west-1',
    accountId: '111122223333',
  });
  expect(findStack(directory, 'One').stackName).toBe('Named');
  expect(findStack(directory, 'Two')).toEqual({
    stackName: 'Two',
    uniqueName: 'Two',
    aliases: ['Two', 'Two'],
    dependencies: [],
    templateFile: 'Two.template.json',
    directory: join(directory, 'assembly-Stage'),
    region: undefined,
    accountId: undefined,
  });
});

test('the name may be omitted if there is only one stack', () => {
  expect(findStack(writeAssembly({ stacks: { Only: { template: TEMPLATE } } }), undefined).stackName).toBe('Only');
});

describe('findStack rejects', () => {
  const two = writeAssembly({ stacks: { One: { template: TEMPLATE }, Two: { template: TEMPLATE } } });
  const empty = mkdtempSync(join(tmpdir(), 'empty-'));

  test.each<[string, string, string | undefined, string]>([
    [
      'a missing name if there are several stacks',
      two,
      undefined,
      'The cloud assembly contains several stacks. Specify one of [One, Two].',
    ],
    ['an unknown name', two, 'Three', 'The cloud assembly has no stack named "Three". Specify one of [One, Two].'],
    [
      'an assembly without stacks',
      writeAssembly({ stacks: {} }),
      undefined,
      'The cloud assembly contains no stacks. Add a stack to the app.',
    ],
    [
      'a folder that is not an assembly',
      empty,
      undefined,
      `"${empty}" contains no manifest.json. Specify the folder that cdk synth writes. If this is that folder, the synthesis may have failed. If it needs Docker, see docs/test/local-deployments.md#synthesize-without-docker.`,
    ],
  ])('%s', (_, directory, name, message) => {
    expect(() => findStack(directory, name)).toThrow(new Error(message));
  });
});
