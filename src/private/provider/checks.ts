/** Checks a provider's props at synth, so that mistakes do not wait for the deployment. */
import { Annotations, Duration, Size, Stack, Token } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { IConstruct } from 'constructs';
import { ResourceProviderProps } from '../../resource-provider-props';
import { checkDuration, checkIs, checkPattern, checkWholeNumber, Expected, misuse, nameOf, spelled } from '../checks';
import { isSecret } from '../properties/secrets';
import { bytesSent } from '../properties/size';
import {
  MAX_ENVIRONMENT_BYTES,
  MAX_EPHEMERAL_STORAGE,
  MAX_FUNCTION_DESCRIPTION,
  MAX_FUNCTION_NAME,
  MAX_FUNCTION_TIMEOUT_SECONDS,
  MAX_LAYERS,
  MAX_MEMORY,
  MIN_EPHEMERAL_STORAGE,
  MIN_MEMORY,
} from '../quotas';
import { checkFunctionOptions } from './function-options';

/** Names of environment variables that begin so are for this package. */
const RESERVED_ENVIRONMENT = 'CUSTOM_RESOURCE_KIT_';

const HANDLER: Expected = {
  name: 'handler',
  member: '_bind',
  allowed: 'a ProviderHandler',
  fix: 'pass what ProviderHandler makes of a file or a folder, or make a RelayProvider of a function',
};

/** Props that authors mistake if no compiler checks them. */
const OPTIONAL: readonly Expected[] = [
  {
    name: 'transport',
    member: '_bind',
    allowed: 'a ProviderTransport',
    fix: 'pass ProviderTransport.snsTopic(), or leave it out',
  },
  {
    name: 'runtime',
    member: 'runtimeEquals',
    allowed: 'a Runtime',
    fix: 'pass one of lambda.Runtime, or leave it out',
  },
  {
    name: 'vpc',
    member: 'selectSubnets',
    allowed: 'a VPC',
    fix: 'pass Vpc.fromLookup(…) for one that exists',
  },
  { name: 'ephemeralStorageSize', member: 'toMebibytes', allowed: 'a Size', fix: 'pass Size.mebibytes(…)' },
  { name: 'initialPolicy', member: 'map', allowed: 'a list of statements', fix: 'put it into a list' },
  { name: 'layers', member: 'map', allowed: 'a list of layers', fix: 'put it into a list' },
];

/** Throws for the first prop that cannot work. */
export function checkProviderProps(scope: IConstruct, props: ResourceProviderProps): void {
  checkTypes(scope, Object(props));
  checkLimits(scope, props);
  checkEnvironment(scope, props);
  checkNetwork(scope, props);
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
    fix: 'Lambda counts whole seconds, and work that takes longer needs a poll and a totalTimeout',
  });
  checkWholeNumber(scope, props.memorySize, {
    name: 'memorySize',
    min: MIN_MEMORY,
    max: MAX_MEMORY,
    fix: 'the unit is MB',
  });
  checkWholeNumber(scope, mebibytesIn(props.ephemeralStorageSize), {
    name: 'ephemeralStorageSize',
    unit: 'whole mebibytes',
    min: MIN_EPHEMERAL_STORAGE,
    max: MAX_EPHEMERAL_STORAGE,
    fix: 'keep larger files in a bucket',
  });
  checkWholeNumber(scope, props.reservedConcurrentExecutions, {
    // An account may have any quota, which CloudFormation checks.
    name: 'reservedConcurrentExecutions',
    min: 1,
    max: Number.MAX_SAFE_INTEGER,
    fix: 'with 0 no request would ever run',
  });
  checkPattern(scope, props.functionName, {
    name: 'functionName',
    pattern: new RegExp(`^[A-Za-z0-9_-]{1,${MAX_FUNCTION_NAME}}$`),
    allowed: `1 to ${MAX_FUNCTION_NAME} letters, digits, hyphens and underscores`,
    fix: 'or leave it out: CloudFormation chooses a name',
  });
  checkPattern(scope, props.description, {
    name: 'description',
    pattern: new RegExp(`^.{0,${MAX_FUNCTION_DESCRIPTION}}$`, 'su'),
    allowed: `at most ${MAX_FUNCTION_DESCRIPTION} characters`,
    fix: 'shorten it',
  });
  const { length: layers } = props.layers ?? [];
  if (layers <= MAX_LAYERS) return;
  throw misuse(scope, `layers must be at most ${MAX_LAYERS}, got ${layers}; bundle what they hold`);
}

function mebibytesIn(size?: Size): number | undefined {
  return size === undefined || size.isUnresolved() ? undefined : size.toKibibytes() / 1024;
}

function checkEnvironment(scope: IConstruct, { environment = {} }: ResourceProviderProps): void {
  for (const [name, value] of Object.entries<unknown>(environment)) {
    checkPattern(scope, name, {
      name: 'environment variable',
      pattern: /^[A-Za-z][A-Za-z0-9_]+$/,
      allowed: 'a letter and then at least one letter, digit or underscore',
      fix: 'rename it',
    });
    if (name.startsWith(RESERVED_ENVIRONMENT)) {
      const fault = `must not start with ${RESERVED_ENVIRONMENT}, which is reserved`;
      throw misuse(scope, `environment variable ${name} ${fault}; rename it`);
    }
    if (isSecret(scope, value)) warnOfSecret(scope, name);
    // `process.env.TABLE` may be undefined, for example.
    if (typeof value === 'string' || Token.isUnresolved(value)) continue;
    const fix = 'set what it is taken from, or leave it out';
    throw misuse(scope, `environment variable ${name} must be a text, got ${nameOf(value)}; ${fix}`);
  }
}

/** Checks the size when the template is complete, because this package and aspects add variables, too. */
export function checkEnvironmentSize(handlerFunction: lambda.Function): void {
  handlerFunction.node.addValidation({
    validate: () => {
      const resource = handlerFunction.node.defaultChild;
      if (!(resource instanceof lambda.CfnFunction)) return [];
      const bytes = bytesSent(Stack.of(resource).resolve(resource.environment)?.variables);
      if (bytes <= MAX_ENVIRONMENT_BYTES) return [];
      const most = `${MAX_ENVIRONMENT_BYTES} bytes as JSON`;
      return [`environment must be at most ${most}, got ${bytes}; pass where large values are`];
    },
  });
}

function warnOfSecret(scope: IConstruct, name: string): void {
  Annotations.of(scope).addWarningV2(
    'cdk-custom-resource-kit:secretInEnvironment',
    `environment variable ${name} holds a secret, which everybody sees who may look at the function; ` +
      'pass its name, and read it in the handler',
  );
}

function checkNetwork(scope: IConstruct, props: ResourceProviderProps): void {
  const { vpc, vpcSubnets, securityGroups, allowAllOutbound } = props;
  const [needsVpc] = namesOfGiven({ vpcSubnets, securityGroups, allowAllOutbound });
  if (vpc === undefined && needsVpc !== undefined) {
    throw misuse(scope, `${spelled(needsVpc)} must come with vpc, got no vpc; pass the VPC`);
  }
  if (allowAllOutbound !== undefined && securityGroups !== undefined) {
    const [option, groups] = ['allowAllOutbound', 'securityGroups'].map(spelled);
    const fix = 'set it where they are made';
    throw misuse(scope, `${option} must not come with ${groups}, which decide it themselves; ${fix}`);
  }
}

function checkLogs(
  scope: IConstruct,
  { logGroup, logRetention, logRemovalPolicy, logKey }: ResourceProviderProps,
): void {
  const [ofOwnGroup] = namesOfGiven({ logRetention, logRemovalPolicy, logKey });
  if (logGroup === undefined || ofOwnGroup === undefined) return;
  const fix = 'set it where the log group is made';
  throw misuse(scope, `${spelled(ofOwnGroup)} must not come with ${spelled('logGroup')}, got both; ${fix}`);
}

function namesOfGiven(props: object): string[] {
  return Object.entries(props)
    .filter(([, value]) => value !== undefined)
    .map(([name]) => name);
}
