/** The parts of a provider, for which its resources wait. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Dependable, DependencyGroup, IConstruct, IDependable } from 'constructs';
import { findReach } from './reach';
import { tellOfUnheardChanges } from './unheard-changes';
import { whenComplete } from '../when-complete';

export class ProviderParts extends DependencyGroup {
  private handlerFunction?: lambda.IFunction;
  private settings?: IConstruct;

  /**
   * Has to come before the provider's principal. So `findReach` runs before there are policies with the
   * rights of single resources. It would find them, and every resource would wait for the rights of all
   * others.
   */
  constructor(provider: IConstruct) {
    super();
    // What depends on the provider waits for these parts only, not for everything below its construct.
    Dependable.implement(provider, Dependable.of(this));
    whenComplete(provider, () => {
      const { handlerFunction, settings } = this;
      if (handlerFunction === undefined || settings === undefined) return;
      this.add(...findReach(handlerFunction, settings));
      tellOfUnheardChanges(provider, handlerFunction, settings);
    });
  }

  /**
   * @param settings the function's asynchronous settings, which refer to the function with its role and log
   * group
   */
  public addFunction(handlerFunction: lambda.IFunction, settings: IConstruct, others: readonly IDependable[]): void {
    this.handlerFunction = handlerFunction;
    this.settings = settings;
    this.add(settings, ...others);
  }
}
