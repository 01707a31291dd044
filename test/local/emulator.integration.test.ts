/**
 * What happens to a stack's other resources when the endpoint does not emulate them.
 * test/emulators/ministack/custom-resources.nightly.e2e.ts uses a real emulator.
 */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { writeAssembly } from './support/mini-assembly';
import { LocalCloudFormation, LocalCloudFormationOptions } from '../../local';

const template = {
  Resources: { Bucket: { Type: 'AWS::S3::Bucket' } },
  Outputs: { Arn: { Value: { 'Fn::GetAtt': ['Bucket', 'Arn'] } } },
};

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

/** Starts an emulator that responds to every request with the same body. */
async function startEmulator(body: string): Promise<{ readonly url: string; close(): void }> {
  const server = createServer(async (request, response) => {
    await text(request);
    response.end(body);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  return {
    url: `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`,
    close: () => void server.close().closeAllConnections(),
  };
}

const TAKEN = '<ErrorResponse><Error><Message>the name &quot;a&quot; is taken</Message></Error></ErrorResponse>';

test.each([
  [
    'has no CloudFormation',
    '<Error><Code>NoSuchBucket</Code></Error>',
    'The emulator failed on this resource, or does not emulate CloudFormation.',
  ],
  ['passes on the error of a service', '{"__type":"InUse","message":"It exists."}', 'It exists.'],
  ['rejects a resource', TAKEN, 'the name "a" is taken'],
])('if the emulator %s, the resource is a stand-in and its event gives the reason', async (_, body, why) => {
  const emulator = await startEmulator(body);
  try {
    const { status, outputs, events } = await deploy(emulator.url);

    expect({ status, outputs }).toEqual({
      status: 'CREATE_COMPLETE',
      outputs: { Arn: expect.stringMatching(/^arn:aws:s3:::/) },
    });
    expect(
      events.find(({ logicalId, status: reached }) => logicalId === 'Bucket' && reached === 'CREATE_COMPLETE')?.reason,
    ).toBe(`here: Using a stand-in. The emulator rejected the resource: ${why}`);
  } finally {
    emulator.close();
  }
});

test('with strict, a resource that the emulator rejects fails with its reason', async () => {
  const emulator = await startEmulator(TAKEN);
  try {
    expect(await deploy(emulator.url, { strict: true })).toMatchObject({
      failed: true,
      reason: expect.stringContaining('the name "a" is taken'),
    });
  } finally {
    emulator.close();
  }
});

test('an emulator that does not respond fails the resource at once', async () => {
  const server = createServer().on('connection', (socket) => socket.once('data', () => socket.destroy()));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const url = `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  try {
    expect((await deploy(url)).reason).toBe(`No emulator responds at ${url}. Start it, or omit --endpoint.`);
  } finally {
    server.close().closeAllConnections();
  }
});
