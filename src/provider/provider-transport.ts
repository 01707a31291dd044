/** How CloudFormation's requests reach a provider's function. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { protectWhileReferenced } from './private/transport/service-token';
import { bindTopic } from './private/transport/topic';
import { TransportConfig } from './private/transport/transport-config';
import { SnsTopicOptions } from './sns-topic-options';

/** How CloudFormation's requests reach a provider's function. */
export abstract class ProviderTransport {
  /**
   * CloudFormation invokes the function directly.
   *
   * The `ServiceToken` is the function's ARN.
   */
  public static lambdaFunction(): ProviderTransport {
    return new LambdaFunctionTransport();
  }

  /**
   * CloudFormation publishes to an SNS topic that the function subscribes to.
   *
   * The `ServiceToken` is the topic's ARN. Use this transport if other accounts need the provider, or if other
   * subscribers need to see the requests. Handlers, responses and guarantees are the same as with `lambdaFunction`.
   *
   * @param options the topic, its key, and the accounts that may publish
   */
  public static snsTopic(options: SnsTopicOptions = {}): ProviderTransport {
    return new SnsTopicTransport(options);
  }

  /** The service that receives CloudFormation's requests, as it appears in the `ServiceToken`: `lambda` or `sns`. */
  public abstract readonly service: string;

  /** @internal */
  public abstract _bind(scope: Construct, handlerFunction: lambda.Function): TransportConfig;
}

/**
 * Needs no resource policy, because CloudFormation invokes the function as the identity that deploys the stack.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/template-custom-resources-lambda.html
 */
class LambdaFunctionTransport extends ProviderTransport {
  public readonly service = 'lambda';

  public _bind(_scope: Construct, handlerFunction: lambda.Function): TransportConfig {
    protectWhileReferenced(handlerFunction);
    return { serviceToken: handlerFunction.functionArn, tokenOwner: handlerFunction, dependables: [] };
  }
}

/**
 * CloudFormation publishes with the permissions of the identity that deploys the stack.
 *
 * @see https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/template-custom-resources-sns.html
 */
class SnsTopicTransport extends ProviderTransport {
  public readonly service = 'sns';

  constructor(private readonly options: SnsTopicOptions) {
    super();
  }

  public _bind(scope: Construct, handlerFunction: lambda.Function): TransportConfig {
    return bindTopic(scope, handlerFunction, this.options);
  }
}
