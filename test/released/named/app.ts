/** Named handlers in each language, with and without a mark, the SNS transport and a relayed function. */
import * as path from 'node:path';
import { Annotations, App, CfnOutput, CfnResource, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import {
  type IResourceProvider,
  ProviderHandler,
  ProviderTransport,
  RelayProvider,
  ResourceProvider,
  Things,
  TypedCustomResource,
} from 'cdk-custom-resource-kit';

export interface Variation {
  readonly zone?: string;
  readonly size?: number;
  readonly last?: string;
  /** 0.11.0 had no front. */
  readonly withoutFront?: boolean;
  /** Nor did it have named handlers without a mark. */
  readonly hasUnmarked?: boolean;
}

const locate = (file: string): string => path.join(__dirname, file);

export function synth(outdir: string, variation: Variation = {}): string {
  const { zone = 'blue', size = 1, last = 'first', withoutFront = false, hasUnmarked = true } = variation;
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Released');
  Annotations.of(stack).acknowledgeWarning('cdk-custom-resource-kit:mayTakeOver');

  const addHost = (name: string, provider: IResourceProvider): void => {
    const properties = { zone, name, size };
    const host = new TypedCustomResource(stack, name, { provider, resourceType: 'Custom::Host', properties });
    new CfnOutput(stack, `${name}Id`, { value: host.ref });
  };

  const handler = ProviderHandler.fromEntry(locate('handler.ts'));
  addHost('Web', new ResourceProvider(stack, 'TypeScript', { handler, transport: ProviderTransport.snsTopic() }));
  addHost(
    'Mail',
    new ResourceProvider(stack, 'Python', { handler: ProviderHandler.fromPython(locate('python/index.py')) }),
  );

  if (hasUnmarked) {
    const inTypeScript = ProviderHandler.fromEntry(locate('unmarked.ts'));
    addHost('Wiki', new ResourceProvider(stack, 'UnmarkedTypeScript', { handler: inTypeScript }));
    const inPython = ProviderHandler.fromPython(locate('python/index.py'), { handlerName: 'unmarked' });
    addHost('News', new ResourceProvider(stack, 'UnmarkedPython', { handler: inPython }));
  }

  const relayed = new lambda.Function(stack, 'Relayed', {
    code: lambda.Code.fromAsset(locate('relayed')),
    handler: 'index.handler',
    runtime: lambda.Runtime.NODEJS_22_X,
    timeout: Duration.seconds(30),
  });
  addHost('Shop', new RelayProvider(stack, 'Relay', { handler: relayed, withoutFront }));

  new CfnResource(stack, 'Last', { type: 'AWS::SNS::Topic', properties: { DisplayName: last } });
  return app.synth().directory;
}

/** Another stack, to which the things with a mark move. */
export function synthSuccessor(outdir: string, isMoving: boolean): string {
  const app = new App({ outdir, stackTraces: false });
  const stack = new Stack(app, 'Successor');

  const handlers = {
    Web: ProviderHandler.fromEntry(locate('handler.ts')),
    Mail: ProviderHandler.fromPython(locate('python/index.py')),
  };
  for (const [name, handler] of Object.entries(handlers)) {
    const provider = new ResourceProvider(stack, `${name}Provider`, { handler });
    const properties = { zone: 'blue', name, size: 1 };
    new TypedCustomResource(stack, name, { provider, resourceType: 'Custom::Host', properties });
  }

  if (isMoving) Things.of(stack).movedFrom({ stackName: 'Released' });
  return app.synth().directory;
}
