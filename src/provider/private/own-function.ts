/** Creates the responder or the front of a relay. Both run this library's code in assets/responder. */
import * as path from 'path';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import { createPrebuiltCode } from '../../packaging/shared/prebuilt-code';
import { acknowledgeDefaultRuntime } from '../../private/default-runtime';
import { acceptConfiguredRuntime, determineNodeRuntime } from '../../private/node-runtime';
import { applyFunctionBlueprint, FUNCTION_ID, OUTSIDE_VPC } from '../function/blueprints';
import { noteOtherLogGroup } from '../logs/log-access';
import { getSharedFunctionOptions } from '../shared-functions';

/** Where `projen bundle` puts the code: next to lib/ (published) and src/ (tests). */
const CODE_FOLDER = path.join(__dirname, '..', '..', '..', 'assets', 'responder');

type OwnProps = Omit<lambda.FunctionProps, 'code' | 'runtime'>;

export function createOwnFunction(scope: Construct, own: OwnProps): lambda.Function {
  const { environmentEncryption } = getSharedFunctionOptions(scope);
  const props = applyFunctionBlueprint(scope, {
    ...own,
    code: createPrebuiltCode(scope, CODE_FOLDER),
    runtime: determineNodeRuntime(scope),
    ...(environmentEncryption && { environmentEncryption }),
    // A blueprint's default name could change, and with it the `ServiceToken` of a relay or the guard against renames.
    functionName: undefined,
    // Both deliver responses, also for functions that cannot reach Amazon S3.
    ...OUTSIDE_VPC,
  });

  const fn = new lambda.Function(scope, FUNCTION_ID, props);
  acceptConfiguredRuntime(fn);
  acknowledgeDefaultRuntime(fn);
  noteOtherLogGroup(fn);
  return fn;
}
