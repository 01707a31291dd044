/**
 * Refuses options of a Lambda function that this package has to decide, or that are props of the provider.
 */
import { IConstruct } from 'constructs';
import { ResourceProviderProps } from '../../resource-provider-props';
import { misuse } from '../checks';

const TO_RESPONDER =
  'every invocation is reported to the responder, which answers in the place of a function that could not';

/** Options that this package decides, and why. */
const DECIDED: Readonly<Record<string, string>> = {
  onSuccess: TO_RESPONDER,
  onFailure: TO_RESPONDER,
  deadLetterQueue: TO_RESPONDER,
  deadLetterQueueEnabled: TO_RESPONDER,
  deadLetterTopic: TO_RESPONDER,
  retryAttempts: 'nothing is run twice',
  events: 'only CloudFormation may send events',
  snapStart: 'it works for published versions only, and CloudFormation invokes the function itself',
};

/** Options that are props of the provider, with checks and defaults. */
const PROPS = [
  'applicationLogLevel',
  'architecture',
  'allowAllOutbound',
  'description',
  'environment',
  'environmentEncryption',
  'ephemeralStorageSize',
  'functionName',
  'initialPolicy',
  'layers',
  'logGroup',
  'logRemovalPolicy',
  'logRetention',
  'maxEventAge',
  'memorySize',
  'reservedConcurrentExecutions',
  'role',
  'securityGroups',
  'timeout',
  'tracing',
  'vpc',
  'vpcSubnets',
];

/** Throws for options that would have no effect, or that would break what this package promises. */
export function checkFunctionOptions(scope: IConstruct, { functionOptions = {} }: ResourceProviderProps): void {
  for (const [name, value] of Object.entries(functionOptions)) {
    if (value === undefined) continue;
    if (PROPS.includes(name)) {
      throw misuse(scope, `functionOptions must not hold ${name}, which is a prop of the provider; set it there`);
    }
    const reason = DECIDED[name];
    if (reason === undefined) continue;
    throw misuse(scope, `functionOptions must not hold ${name}: ${reason}; leave it out`);
  }
}
