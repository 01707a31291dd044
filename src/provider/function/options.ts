/** Rejects Lambda function options that this library controls, or that are props of the provider. */
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { CONTROLLED } from './controlled-options';
import { misuse, spellNames } from '../../private/checks';
import type { ResourceProviderProps } from '../resource-provider-props';

/** The props of a provider that go to its function as they are. */
export const PASSED_ON = [
  'allowAllOutbound',
  'architecture',
  'environment',
  'environmentEncryption',
  'ephemeralStorageSize',
  'layers',
  'reservedConcurrentExecutions',
  'securityGroups',
  'tracing',
  'vpc',
  'vpcSubnets',
] as const satisfies readonly (keyof ResourceProviderProps & keyof lambda.FunctionProps)[];

/** The options that are props of the provider, which validates them and supplies defaults. */
const PROPS = [
  ...PASSED_ON,
  'applicationLogLevel',
  'description',
  'functionName',
  'initialPolicy',
  'logGroup',
  'logRemovalPolicy',
  'logRetention',
  'maxEventAge',
  'memorySize',
  'role',
  'timeout',
];

/** Throws for options that would have no effect, or that would break this library's guarantees. */
export function checkFunctionOptions(scope: IConstruct, { functionOptions = {} }: ResourceProviderProps): void {
  for (const [name, value] of Object.entries(functionOptions)) {
    if (value === undefined) continue;

    const problem = spellNames(`functionOptions must not contain ${name}`);
    if (PROPS.includes(name)) throw misuse(scope, `${problem}. Set it directly on the provider instead.`);

    const reason = CONTROLLED[name];
    if (reason === undefined) continue;
    throw misuse(scope, `${problem}, because ${reason}. Remove it.`);
  }
}
