/**
 * The responder: the function that answers CloudFormation if a provider's function could not.
 *
 * A stack has one. Lambda calls it with the record of every invocation (Lambda destinations).
 */
import * as path from 'path';
import { Aws, Duration, Fn, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { misuse } from './private/checks';
import { nodeRuntime } from './private/node-runtime';
import { decrypt, functionRoleProps, startExecution, writeLogs } from './private/permissions/permissions';
import { ownLogGroup } from './private/provider/logs';
import { RESPONDER_ID, sharedFunctionOptions } from './shared-functions';
import { STATE_MACHINE_VARIABLE } from './wire';

/** Where `projen bundle` puts the responder's code: next to lib/ (published) and src/ (tests). */
const CODE_FOLDER = path.join(__dirname, '..', 'assets', 'responder');

/** The responder waits 2 s for a late answer of the function. Then it tries for a minute to send its own. */
const TIMEOUT = Duration.seconds(90);

/** In MB. The code has a few kilobytes, and a record at most 1 MB. */
const MEMORY_SIZE = 128;

/**
 * Name and ARN of the stack's state machine, which polls functions (private/polling.ts).
 *
 * The responder always knows them and may start the state machine, even if the stack has none. So requests
 * that are pending go on when a deployment adds the first provider with a `totalTimeout`, or removes the last
 * one.
 *
 * @param id the last part of a stack's id, which no other stack ever has
 */
export function stateMachineOf(
  { partition, region, account }: Stack,
  id = Fn.select(2, Fn.split('/', Aws.STACK_ID)),
): { readonly name: string; readonly arn: string } {
  const name = `custom-resource-kit-${id}`;
  return { name, arn: `arn:${partition}:states:${region}:${account}:stateMachine:${name}` };
}

/** A stack's responder. The first call makes it. */
export function responderOf(scope: Construct): lambda.Function {
  const stack = Stack.of(scope);
  const responder = stack.node.tryFindChild(RESPONDER_ID) ?? new Responder(stack);
  const handlerFunction = responder.node.tryFindChild('Function');
  if (handlerFunction instanceof lambda.Function) return handlerFunction;
  throw misuse(
    responder,
    'this id belongs to the responder of cdk-custom-resource-kit, got another construct; rename that one',
  );
}

class Responder extends Construct {
  constructor(stack: Stack) {
    super(stack, RESPONDER_ID);
    const options = sharedFunctionOptions(this);
    const { environmentEncryption } = options;
    const logGroup = options.logGroup ?? ownLogGroup(this, options);
    const { arn } = stateMachineOf(stack);
    const startable = isRoleMadeBefore(this) ? stateMachineOf(stack, '*').arn : arn;
    const statements = [writeLogs(logGroup), startExecution(startable)];
    if (environmentEncryption !== undefined) statements.push(decrypt(environmentEncryption));
    new lambda.Function(this, 'Function', {
      description: 'Answers CloudFormation for custom resources whose function could not (cdk-custom-resource-kit)',
      code: lambda.Code.fromAsset(CODE_FOLDER),
      handler: 'index.handler',
      runtime: nodeRuntime(this),
      role: new iam.Role(this, 'Role', functionRoleProps(new iam.PolicyDocument({ statements }))),
      environment: { [STATE_MACHINE_VARIABLE]: arn },
      environmentEncryption,
      timeout: TIMEOUT,
      memorySize: MEMORY_SIZE,
      logGroup,
    });
  }
}

/** Whether roles are made outside of the app (`Role.customizeRoles`), before the stack has an id. */
function isRoleMadeBefore(scope: Construct): boolean {
  const { preventSynthesis } = Object(scope.node.tryGetContext('@aws-cdk/iam:customizeRoles'));
  return preventSynthesis === true;
}
