/** Checks values that tokens produce during synthesis, because aws-cdk-lib does not check them. */
import {
  DefaultTokenResolver,
  IPostProcessor,
  IResolvable,
  IResolveContext,
  Stack,
  StringConcat,
  Tokenization,
} from 'aws-cdk-lib';
import { IConstruct } from 'constructs';
import { faultsOf } from './transportable';

/** What is wrong with the values that tokens in properties produce. */
export function faultsOfProduced(scope: IConstruct, properties: Record<string, unknown>): string[] {
  const resolver = new ProducedValues();
  Tokenization.resolve(properties, { scope: Stack.of(scope), resolver, preparing: false });
  return resolver.faults;
}

/**
 * Checks each value before it is resolved, because resolving turns instances of classes into plain objects.
 */
class ProducedValues extends DefaultTokenResolver {
  public readonly faults: string[] = [];
  private isInsideToken = false;

  constructor() {
    super(new StringConcat());
  }

  public override resolveToken(token: IResolvable, context: IResolveContext, postProcessor: IPostProcessor): unknown {
    const isInner = this.isInsideToken;
    this.isInsideToken = true;
    const produced = token.resolve(context);
    this.isInsideToken = isInner;

    // A value inside another token may reach the template in another form. For example, JSON text may hold
    // null.
    const faults = isInner ? [] : faultsOf(produced, { scope: context.scope, path: pathOf(context), isProduced: true });
    this.faults.push(...faults);
    // Resolving a wrong value may throw.
    return faults.length > 0 ? undefined : postProcessor.postProcess(context.resolve(produced), context);
  }
}

function pathOf({ documentPath }: IResolveContext): string {
  return documentPath.reduce(
    (path, step) => (/^\d+$/.test(step) ? `${path}[${step}]` : `${path}.${step}`),
    'properties',
  );
}
