/**
 * What becomes of a stack's other resources when the endpoint is no emulator of everything.
 * test/e2e/custom-resources.e2e.ts has a real one.
 */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { writeAssembly } from './support/mini-assembly';
import { LocalCloudFormation, LocalCloudFormationOptions } from '../../local';

const template = { Resources: { Bucket: { Type: 'AWS::S3::Bucket' } }, Outputs: { Arn: { Value: { 'Fn::GetAtt': ['Bucket', 'Arn'] } } } };

async function deploy(emulator: string, options: LocalCloudFormationOptions = {}) {
  const cloudFormation = new LocalCloudFormation(writeAssembly({ stacks: { Demo: { template } } }), {
    emulator,
    ...options,
  });
  try {
    return await cloudFormation.deploy();
  } finally {
    await cloudFormation.close();
  }
}

/** An emulator that answers everything alike. */
async function answering(
  body: string, received: string[] = [],
): Promise<{ readonly url: string; close(): void }> {
  const server = createServer(async (request, response) => {
    received.push(await text(request));
    response.end(body);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return { url: `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`, close: () => void server.close().closeAllConnections() };
}

const TAKEN = '<ErrorResponse><Error><Message>the name &quot;a&quot; is taken</Message></Error></ErrorResponse>';

test.each([
  ['plays no CloudFormation', '<Error><Code>NoSuchBucket</Code></Error>', 'it plays no CloudFormation'],
  ['refuses a resource', TAKEN, 'the name "a" is taken'],
])('where the emulator %s, a stand-in takes the place and the event says why', async (_, body, why) => {
  const emulator = await answering(body);
  try {
    const { status, outputs, events } = await deploy(emulator.url);

    expect({ status, outputs }).toEqual({ status: 'CREATE_COMPLETE', outputs: { Arn: expect.stringMatching(/^arn:aws:s3:::/) } });
    expect(events.find(({ logicalId, status: reached }) => logicalId === 'Bucket' && reached === 'CREATE_COMPLETE')?.reason)
      .toBe(`here: a stand-in, because the emulator refuses it: ${why}`);
  } finally {
    emulator.close();
  }
});

test('with strict, what the emulator refuses fails the resource with its reason', async () => {
  const emulator = await answering(TAKEN);
  try {
    expect((await deploy(emulator.url, { strict: true })).reason).toBe('the emulator refuses it: the name "a" is taken');
  } finally {
    emulator.close();
  }
});

test('a tag that an update removes is removed in the emulator, too', async () => {
  const received: string[] = [];
  const emulator = await answering('<CreateStackResponse><StackStatus>CREATE_COMPLETE</StackStatus>', received);
  const tagged = (...keys: string[]) => {
    const Properties = { Tags: keys.map((Key) => ({ Key, Value: 'x' })) };
    const Resources = { Bucket: { Type: 'AWS::S3::Bucket', Properties } };
    return writeAssembly({ stacks: { Demo: { template: { Resources } } } });
  };
  const cloudFormation = new LocalCloudFormation(tagged('kept', 'removed'), { emulator: emulator.url });
  try {
    await cloudFormation.deploy();
    await cloudFormation.deploy('Demo', { assembly: tagged('kept') });

    expect(received.filter((body) => body.includes('TagKeys')).map((body) => JSON.parse(body)))
      .toEqual([{ ResourceARNList: ['arn:aws:s3:::Demo-Bucket'], TagKeys: ['removed'] }]);
  } finally {
    await cloudFormation.close();
    emulator.close();
  }
});

test('an emulator that is not there is told at once', async () => {
  expect((await deploy('http://127.0.0.1:1')).reason).toBe('no emulator answers at http://127.0.0.1:1: start it, or leave --endpoint out');
});
