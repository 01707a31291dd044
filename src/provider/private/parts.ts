/** The parts of a provider that its resources depend on. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Dependable, DependencyGroup, IConstruct, IDependable } from 'constructs';
import { warnOfEnvironmentOnlyValues } from './environment-only-values';
import { findImplicitDependencies } from './implicit-dependencies';
import { whenComplete } from '../../private/when-complete';

export class ProviderParts extends DependencyGroup {
  private handlerFunction?: lambda.IFunction;
  private settings?: IConstruct;

  /**
   * Construct this before the provider's principal, so that `findImplicitDependencies` runs before the per-resource
   * policies exist. Otherwise it would find them, and every resource would depend on the permissions of all the others.
   */
  constructor(provider: IConstruct) {
    super();
    // A dependency on the provider covers only these parts, not everything under its construct.
    Dependable.implement(provider, Dependable.of(this));

    whenComplete(provider, () => {
      const { handlerFunction, settings } = this;
      if (handlerFunction === undefined || settings === undefined) return;
      const known = Dependable.of(this).dependencyRoots.flatMap(({ node }) => node.findAll());
      this.add(...findImplicitDependencies(handlerFunction, settings, known));
      warnOfEnvironmentOnlyValues(provider, handlerFunction, settings);
    });
  }

  /**
   * @param settings the function's asynchronous settings, which refer to the function and, through it, to its role and
   * log group
   */
  public addFunction(handlerFunction: lambda.IFunction, settings: IConstruct, others: readonly IDependable[]): void {
    this.handlerFunction = handlerFunction;
    this.settings = settings;
    this.add(settings, ...others);
  }
}
