/** Recognizes the framework function of aws-cdk-lib's `Provider`. */
import { LambdaHost } from './lambda-host';

/**
 * The variables in which aws-cdk-lib's `Provider` names its handlers. Another ARN in a function's environment may name
 * a function that it never invokes.
 *
 * https://github.com/aws/aws-cdk/blob/main/packages/aws-cdk-lib/custom-resources/lib/provider-framework/runtime/consts.ts
 */
const HANDLER_VARIABLES = ['USER_ON_EVENT_FUNCTION_ARN', 'USER_IS_COMPLETE_FUNCTION_ARN'];

/** Lists the ARNs of the functions that a `Provider` invokes. Any other function has none. */
export function listHandlers(arn: string, lambda: LambdaHost): readonly string[] {
  return HANDLER_VARIABLES.flatMap((name) => lambda.findDefinition(arn)?.environment[name] ?? []);
}
