/** Validates a provider's props during synthesis, so that mistakes are caught before deployment. */
import { Duration, Stack, Token } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { checkFunctionOptions } from './options';
import { toMembers } from '../../contract/values';
import {
  checkDuration,
  checkIs,
  checkPattern,
  checkWholeNumber,
  Expected,
  misuse,
  describeValue,
  spellNames,
} from '../../private/checks';
import { MAX_ENVIRONMENT_BYTES, MAX_FUNCTION_TIMEOUT_SECONDS, MAX_MEMORY, MIN_MEMORY } from '../../private/quotas';
import { measureSentBytes } from '../../private/request-size';
import { isSecret } from '../../private/secrets';
import { addWarning } from '../../private/warnings';
import { ResourceProviderProps } from '../resource-provider-props';

/** Environment variables with this prefix are reserved for this library. */
const RESERVED_PREFIX = 'CUSTOM_RESOURCE_KIT_';

const LOG_SETTINGS = ['logRetention', 'logRemovalPolicy', 'logKey'] as const;

const HANDLER: Expected = {
  name: 'handler',
  member: '_bind',
  allowed: 'a ProviderHandler',
  fix: 'Use a method of ProviderHandler to load a file or folder. To use your own function, create a RelayProvider.',
};

/** Props that are easy to get wrong in a language without a compiler. */
const OPTIONAL: readonly Expected[] = [
  {
    name: 'transport',
    member: '_bind',
    allowed: 'a ProviderTransport',
    fix: 'Pass ProviderTransport.snsTopic(), or omit it.',
  },
  {
    name: 'runtime',
    member: 'runtimeEquals',
    allowed: 'a Runtime',
    fix: 'Pass a lambda.Runtime, or omit it.',
  },
  {
    name: 'vpc',
    member: 'selectSubnets',
    allowed: 'a VPC',
    fix: 'To use an existing VPC, pass Vpc.fromLookup(…).',
  },
  { name: 'ephemeralStorageSize', member: 'toMebibytes', allowed: 'a Size', fix: 'Pass Size.mebibytes(…).' },
  { name: 'initialPolicy', member: 'map', allowed: 'a list of statements', fix: 'Wrap it in a list.' },
  { name: 'layers', member: 'map', allowed: 'a list of layers', fix: 'Wrap it in a list.' },
];

/** Throws for the first invalid prop, except for those that `lambda.Function` rejects itself. */
export function checkProviderProps(scope: IConstruct, props: ResourceProviderProps): void {
  checkTypes(scope, toMembers(props));
  checkLimits(scope, props);
  checkEnvironment(scope, props);
  checkLogs(scope, props);
  checkFunctionOptions(scope, props);
}

function checkTypes(scope: IConstruct, props: Readonly<Record<string, unknown>>): void {
  const given = OPTIONAL.filter(({ name }) => props[name] !== undefined);
  for (const expected of [HANDLER, ...given]) checkIs(scope, props[expected.name], expected);
}

function checkLimits(scope: IConstruct, props: ResourceProviderProps): void {
  checkDuration(scope, props.timeout, {
    name: 'timeout',
    min: Duration.seconds(1),
    max: Duration.seconds(MAX_FUNCTION_TIMEOUT_SECONDS),
    fix: 'For work that takes longer, add a poll method and set totalTimeout.',
  });
  checkWholeNumber(scope, props.memorySize, {
    name: 'memorySize',
    min: MIN_MEMORY,
    max: MAX_MEMORY,
    fix: 'Pass the size in MB.',
  });
  checkWholeNumber(scope, props.reservedConcurrentExecutions, {
    // Accounts have different quotas, so the upper limit is left to CloudFormation.
    name: 'reservedConcurrentExecutions',
    min: 1,
    max: Number.MAX_SAFE_INTEGER,
    fix: 'With 0, no request would ever run. Pass at least 1, or omit it.',
  });

  if (props.functionName !== '') return;
  throw misuse(scope, spellNames('functionName is empty. Omit it to let CloudFormation generate a name.'));
}

function checkEnvironment(scope: IConstruct, { environment = {} }: ResourceProviderProps): void {
  for (const [name, value] of Object.entries<unknown>(environment)) {
    checkPattern(scope, name, {
      name: 'Each environment variable name',
      pattern: /^[A-Za-z][A-Za-z0-9_]+$/,
      allowed: 'a letter followed by one or more letters, digits and underscores',
      fix: 'Rename it.',
    });
    if (name.startsWith(RESERVED_PREFIX)) {
      throw misuse(scope, `The environment variable ${name} uses the reserved prefix ${RESERVED_PREFIX}. Rename it.`);
    }

    if (isSecret(scope, value)) warnOfSecret(scope, name);
    // `process.env.TABLE` may be undefined, for example.
    if (typeof value === 'string' || Token.isUnresolved(value)) continue;
    throw misuse(
      scope,
      `The environment variable ${name} must be a string, but it is ${describeValue(value)}. Give it a value, or omit ` +
        'it.',
    );
  }
}

/** Checks the size once the template is complete, because this library and aspects also add variables. */
export function checkEnvironmentSize(handlerFunction: lambda.Function): void {
  handlerFunction.node.addValidation({
    validate: () => {
      const resource = handlerFunction.node.defaultChild;
      if (!(resource instanceof lambda.CfnFunction)) return [];

      const bytes = measureSentBytes(Stack.of(resource).resolve(resource.environment)?.variables);
      if (bytes <= MAX_ENVIRONMENT_BYTES) return [];
      return [
        `The environment variables are ${bytes} bytes as JSON, but the limit is ${MAX_ENVIRONMENT_BYTES}. Store ` +
          'large values in S3 or SSM, and pass their location.',
      ];
    },
  });
}

function warnOfSecret(scope: IConstruct, name: string): void {
  addWarning(
    scope,
    'secretInEnvironment',
    `The environment variable ${name} contains a secret, which anyone who can view the function can read. ` +
      "Pass the secret's name instead, and read it in the handler.",
  );
}

function checkLogs(scope: IConstruct, props: ResourceProviderProps): void {
  const conflicting = LOG_SETTINGS.find((name) => props[name] !== undefined);
  if (props.logGroup === undefined || conflicting === undefined) return;
  throw misuse(
    scope,
    spellNames(`${conflicting} cannot be combined with logGroup. Configure the log group itself instead.`),
  );
}
