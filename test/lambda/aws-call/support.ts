import { createHandler } from '../../../lambda/router/handler';
import { LocalResource, type LocalResourceOptions } from '../../../local';
import { SimulatedAws } from '../../support/fakes/simulated-aws';

/** Points the AWS SDK in this process at a server on loopback, for all tests of a file. */
export function useSimulatedAws(): SimulatedAws {
  const aws = new SimulatedAws();
  const environment = { ...process.env };
  beforeAll(async () => {
    await aws.listen();
    Object.assign(process.env, {
      AWS_REGION: 'eu-west-1',
      AWS_ACCESS_KEY_ID: 'OWN',
      AWS_SECRET_ACCESS_KEY: 'test',
      AWS_ENDPOINT_URL: aws.endpoint,
      AWS_EC2_METADATA_DISABLED: 'true',
    });
  });
  afterAll(async () => {
    process.env = environment;
    await aws.close();
  });
  beforeEach(() => {
    aws.calls.length = 0;
    aws.respond = () => ({});
  });
  return aws;
}

/** Time passes only while the function sleeps. */
export function aResource(options: LocalResourceOptions = {}): LocalResource {
  let slept = 0;
  const deps = { now: () => Date.now() + slept, sleep: async (ms: number) => void (slept += ms) };
  return new LocalResource(createHandler(deps), { timeout: 300, ...options });
}

/** Deletes a resource with this `onDelete`, which an earlier version has deployed without checking it. */
export async function deleteExisting(onDelete: object): ReturnType<LocalResource['delete']> {
  const handler = createHandler({ now: Date.now, sleep: async () => {} });
  const resource = new LocalResource(async (event: { RequestType: string }, context: unknown) =>
    handler(event.RequestType === 'Delete' ? { ...event, ResourceProperties: { delete: onDelete } } : event, context),
  );
  await resource.create({});
  return resource.delete();
}

export function secret(action: string, parameters: object = { SecretId: 'db' }) {
  return { service: 'secrets-manager', action, parameters };
}
