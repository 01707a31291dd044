/** Deploys a handler as a user would, beside a service that quotes a secret, and collects all that others can read. */
import { CfnParameter, type Duration, Stack } from 'aws-cdk-lib';
import { Key } from 'aws-cdk-lib/aws-kms';
import { synthesize } from '../../examples/support';
import { acknowledge } from '../../support/acknowledge';
import { HttpService, type ServiceResponse } from '../../support/fakes/http-service';
import { OutputType, type ProviderHandler, ResourceProvider, TypedCustomResource } from 'cdk-custom-resource-kit';
import { LocalCloudFormation } from 'cdk-custom-resource-kit/local';

/** Every contract of the manual accepts it as a name. */
export const SECRET = 'walnut_ferry';

/** Rejects every request, in the JSON protocol of AWS. */
class QuotingService extends HttpService {
  protected respond(): ServiceResponse {
    const message = `${SECRET} is invalid`;
    return { status: 400, statusMessage: message, body: { __type: 'ValidationException', message } };
  }
}

/** The variables that send each client of the manual and of the examples to the service. */
function pointAt({ url }: HttpService): Record<string, string> {
  const names = ['AWS_ENDPOINT_URL', 'AUTH0_URL', 'CLOUDFLARE_URL', 'ETCD_URL', 'FLAG_SERVICE_URL'];
  const secrets = { ADMIN_SECRET: 'admin', AUTH0_SECRET: 'auth0', CLOUDFLARE_SECRET: 'cloudflare' };
  const credentials = { AWS_ACCESS_KEY_ID: 'test', AWS_SECRET_ACCESS_KEY: 'test' };
  return { ...Object.fromEntries(names.map((name) => [name, url])), ...secrets, ...credentials };
}

export interface Observed {
  readonly cloudFormation: LocalCloudFormation;
  /** Returns the reasons of all events so far, and the functions' log. */
  read(): { readonly reasons: string; readonly log: string };
}

export async function withStack(
  declare: (stack: Stack) => unknown,
  service: HttpService,
  test: (observed: Observed) => Promise<void>,
): Promise<void> {
  const environment = pointAt(await service.start());
  const assembly = synthesize((app) => void declare(new Stack(app, 'Shop')));
  const lines: string[] = [];
  const cloudFormation = new LocalCloudFormation(assembly, {
    pauseScale: 0.02,
    lambda: {
      environment,
      python: process.env.TEST_PYTHON,
      log: ({ message }) => void lines.push(message),
    },
  });
  const read = () => ({ reasons: cloudFormation.events.map(({ reason }) => reason).join('\n'), log: lines.join('\n') });

  try {
    await test({ cloudFormation, read });
  } finally {
    await Promise.all([cloudFormation.close(), service.close()]);
  }
}

export interface Receiver {
  readonly handler: ProviderHandler;
  readonly totalTimeout?: Duration;
  readonly resourceType: string;
  /** The property that gets the secret. */
  readonly secret: string;
  readonly others?: object;
}

/** Passes a `NoEcho` parameter to a resource with an output. Its handler fails, and must show `***` for it. */
export async function expectMaskedProperty(receiver: Receiver): Promise<void> {
  const { handler, totalTimeout, resourceType, secret, others } = receiver;
  const declare = (stack: Stack) => {
    acknowledge(stack, 'mayTakeOver');
    const executionKey = totalTimeout && new Key(stack, 'Key');
    return new TypedCustomResource(stack, 'Thing', {
      provider: new ResourceProvider(stack, 'Provider', { handler, totalTimeout, executionKey }),
      resourceType,
      properties: { ...others, [secret]: new CfnParameter(stack, 'Secret', { noEcho: true }).valueAsString },
      outputs: { id: OutputType.STRING },
    });
  };

  await withStack(declare, new QuotingService(), async ({ cloudFormation, read }) => {
    await cloudFormation.deploy('Shop', { parameters: { Secret: SECRET } });
    await cloudFormation.lambda.idle();

    const masked = expect.stringContaining('***');
    expect(read()).toEqual({ reasons: masked, log: masked });
    expect(JSON.stringify([cloudFormation.events, read()])).not.toContain(SECRET);
  });
}
