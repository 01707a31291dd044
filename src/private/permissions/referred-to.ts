/** Finds the resources and parameters to which a value refers, in any stack of the app. */
import {
  CfnCondition,
  CfnElement,
  CfnResource,
  DefaultTokenResolver,
  IPostProcessor,
  IResolvable,
  IResolveContext,
  Reference,
  StringConcat,
  Tokenization,
} from 'aws-cdk-lib';
import { IConstruct } from 'constructs';

/** A resource or a parameter, and where in the value the reference is. */
export interface Found {
  readonly path: readonly string[];
  readonly element: CfnElement;
}

/** @param conditions if the value depends on one of these, the references of the condition count, too */
export function referencesIn(value: unknown, scope: IConstruct, conditions: readonly CfnCondition[] = []): Found[] {
  const resolver = new ReferenceCollector(conditions);
  Tokenization.resolve(value, { scope, resolver, preparing: true });
  return resolver.found;
}

/** The resources to which a value refers, once each. */
export function referredTo(value: unknown, scope: IConstruct): CfnResource[] {
  const elements = new Set(referencesIn(value, scope).map(({ element }) => element));
  return [...elements].filter((element) => CfnResource.isCfnResource(element));
}

class ReferenceCollector extends DefaultTokenResolver {
  public readonly found: Found[] = [];

  constructor(private readonly conditions: readonly CfnCondition[]) {
    super(new StringConcat());
  }

  public override resolveToken(token: IResolvable, context: IResolveContext, postProcessor: IPostProcessor): unknown {
    if (Reference.isReference(token) && CfnElement.isCfnElement(token.target)) {
      this.found.push({ path: context.documentPath, element: token.target });
    }
    const resolved: unknown = super.resolveToken(token, context, postProcessor);
    const { 'Fn::If': [name] = [], Condition = name } = Object(resolved);
    const condition = this.conditions.find(({ logicalId, stack }) => stack.resolve(logicalId) === Condition);
    if (condition !== undefined) context.resolve(condition.expression);
    return resolved;
  }
}
