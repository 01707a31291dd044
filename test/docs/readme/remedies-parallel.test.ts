/** Follows "Send one request at a time" in docs/providers/providers.md, with dependencies. */
import { setImmediate } from 'node:timers/promises';
import { transformSync } from 'esbuild';
import { parseCodeBlocks } from './code-blocks';
import { InProcessStack, readPage } from './in-process-stack';
import { defineHandler } from '../../../lambda/runtime';
import { ResourceProvider, TypedCustomResource } from '../../../src';
import { TOKEN } from '../../local/support/scripted-cloud';
import { aStack, getResources } from '../../src/support';

const [SAMPLE = ''] = parseCodeBlocks(readPage('providers/providers.md'))
  .filter(({ code }) => code.includes('...earlier'))
  .map(({ code }) => transformSync(code.replace(/^import .*/, ''), { loader: 'ts' }).code);
const CHAIN = SAMPLE.replace('...earlier', '...earlier.slice(-1)');

/** Runs the statements of a sample in a stack, and returns its resources. */
function synthesize(sample: string, readers: readonly string[]) {
  const stack = aStack();
  const provider = ResourceProvider.fromResourceProviderAttributes(stack, 'Provider', { serviceToken: TOKEN });
  const scope = { TypedCustomResource, provider, readers, bucket: { bucketName: 'photos' } };
  new Function(...Object.keys(scope), sample).apply(stack, Object.values(scope));
  return getResources(stack);
}

/** A bucket's policy, of which each resource owns one statement. */
function aPolicyStack({ rejectsParallelWrites = false } = {}) {
  const policy = { readers: new Array<string>(), isLocked: false };
  const edit = async (reader: string, added: readonly string[]) => {
    if (policy.isLocked) throw new Error('OperationAborted');
    policy.isLocked = rejectsParallelWrites;
    const others = policy.readers.filter((each) => each !== reader);
    // Every request that runs in parallel reads before this one writes.
    await setImmediate();
    policy.readers = [...others, ...added].sort();
    policy.isLocked = false;
  };
  const handler = defineHandler({
    apply: async ({ properties: { reader } }) => edit(String(reader), [String(reader)]),
    delete: async ({ properties: { reader } }) => edit(String(reader), []),
  });
  return { policy, stack: new InProcessStack(handler) };
}

describe.each([
  ['all earlier resources leaves no statement', SAMPLE, ['b']],
  ['only the previous resource leaves a statement', CHAIN, ['b', 'c']],
])('a dependency on %s', (_name, sample, left) => {
  test('of two removed resources that are not neighbours', async () => {
    const { policy, stack } = aPolicyStack();
    await stack.deploy(synthesize(sample, ['a', 'b', 'c']));
    expect(policy.readers).toEqual(['a', 'b', 'c']);

    expect(await stack.deploy(synthesize(sample, ['b']))).toBe('UPDATE_COMPLETE');

    expect(policy.readers).toEqual(left);
  });

  test('of two such resources whose addition is rolled back', async () => {
    const { policy, stack } = aPolicyStack();
    await stack.deploy(synthesize(sample, ['b']));

    const status = await stack.deploy(synthesize(sample, ['a', 'b', 'c']), { siblingFails: true });

    expect([status, policy.readers]).toEqual(['UPDATE_ROLLBACK_COMPLETE', left]);
  });
});

test.each([
  ['an earlier deployment', true, ['b']],
  ['the same deployment', false, ['b', 'c']],
])('a removal follows only the dependencies of the old template: added in %s', async (_name, deploysFirst, left) => {
  const { policy, stack } = aPolicyStack();
  await stack.deploy(synthesize(CHAIN, ['a', 'b', 'c']));

  if (deploysFirst) await stack.deploy(synthesize(SAMPLE, ['a', 'b', 'c']));
  await stack.deploy(synthesize(SAMPLE, ['b']));

  expect(policy.readers).toEqual(left);
});

describe('a service that rejects parallel writes', () => {
  test('fails resources without dependencies', async () => {
    const { stack } = aPolicyStack({ rejectsParallelWrites: true });

    await stack.deploy(synthesize(SAMPLE.replace('...earlier', ''), ['a', 'b', 'c']));

    expect(stack.reason).toContain('OperationAborted');
  });

  test('accepts the additions, the rollback and the removals of the sample', async () => {
    const { policy, stack } = aPolicyStack({ rejectsParallelWrites: true });
    const deploy = async (readers: string[], siblingFails = false) => [
      await stack.deploy(synthesize(SAMPLE, readers), { siblingFails }),
      policy.readers.join(''),
    ];

    expect(await deploy(['b', 'd'])).toEqual(['CREATE_COMPLETE', 'bd']);
    expect(await deploy(['a', 'b', 'c', 'd'], true)).toEqual(['UPDATE_ROLLBACK_COMPLETE', 'bd']);
    expect(await deploy(['a', 'b', 'c', 'd'])).toEqual(['UPDATE_COMPLETE', 'abcd']);
    expect(await deploy(['b', 'd'])).toEqual(['UPDATE_COMPLETE', 'bd']);
    expect([(await stack.cloud.destroy()).status, policy.readers]).toEqual(['DELETE_COMPLETE', []]);
  });
});
