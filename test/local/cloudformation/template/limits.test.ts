/** A template beyond a limit is rejected before anything is deployed. */
import { LocalCloudFormation, StackEvent } from '../../../../local';
import { writeAssembly } from '../../support/mini-assembly';

const HANDLE = { Type: 'AWS::CloudFormation::WaitConditionHandle' };

const withResources = (length: number) => ({
  Resources: Object.fromEntries(Array.from({ length }, (_, index) => [`R${index}`, HANDLE])),
});

function withBytes(bytes: number): object {
  const base = { ...withResources(1), Metadata: 'é' };
  return { ...base, Metadata: `é${'x'.repeat(bytes - Buffer.byteLength(JSON.stringify(base)))}` };
}

const withLevels = (length: number) => ({
  ...withResources(1),
  Metadata: Array.from({ length: length - 1 }).reduce((inner) => [inner], 'end'),
});

const nest = (hash: string, more = {}) => ({
  Resources: {
    Nested: { Type: 'AWS::CloudFormation::Stack', Properties: { TemplateURL: `https://assets/${hash}.json` }, ...more },
  },
});

async function deploy(template: object, nested = {}): Promise<{ outcome: string; events: StackEvent[] }> {
  const events: StackEvent[] = [];
  const assembly = writeAssembly({ stacks: { Shop: { template } }, nested });
  const cloudFormation = new LocalCloudFormation(assembly, { onEvent: (event) => events.push(event) });
  const outcome = await cloudFormation.deploy().then(({ status }) => status, String);
  await cloudFormation.close();
  return { outcome, events };
}

describe.each([
  ['bytes', withBytes, 1_000_000, 'The template has 1000001 bytes, and CloudFormation allows 1000000'],
  ['resources', withResources, 500, 'Template format error: Number of resources, 501, is greater than maximum'],
  ['levels', withLevels, 500, 'The template is nested more than 500 levels deep'],
])('the limit on %s', (_, aTemplate, limit, message) => {
  test('can be reached', async () => {
    expect((await deploy(aTemplate(limit))).outcome).toBe('CREATE_COMPLETE');
  });

  test('names the file', async () => {
    const outcome = expect.stringContaining(`Shop.template.json: ${message}`);

    expect(await deploy(aTemplate(limit + 1))).toEqual({ outcome, events: [] });
  });

  test('applies to a nested stack at any depth', async () => {
    const outcome = expect.stringContaining(`Nested1.nested.template.json: ${message}`);

    expect(await deploy(nest('a'), { a: nest('b'), b: aTemplate(limit + 1) })).toEqual({ outcome, events: [] });
  });
});

test('a nested stack whose condition is false may exceed a limit', async () => {
  const template = { ...nest('a', { Condition: 'Never' }), Conditions: { Never: { 'Fn::Equals': ['a', 'b'] } } };

  expect((await deploy(template, { a: withResources(501) })).outcome).toBe('CREATE_COMPLETE');
});
