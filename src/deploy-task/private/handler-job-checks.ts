/** Checks the options of `Job.fromHandler`. */
import { Duration } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { toMembers } from '../../contract/values';
import { ProviderHandler } from '../../packaging/provider-handler';
import { checkDuration, checkIs, describeValue, misuse, spellName } from '../../private/checks';
import { MAX_FUNCTION_TIMEOUT_SECONDS } from '../../private/quotas';
import { checkProviderProps } from '../../provider/function/checks';
import { HandlerJobOptions } from '../handler-job-options';

/** The options of a job that go to its function as they are. */
export const PASSED_ON = ['architecture', 'environment', 'layers', 'securityGroups', 'vpc', 'vpcSubnets'] as const;

const OWN_OPTIONS = [...PASSED_ON, 'logRetention', 'memorySize', 'timeout'] as const;

/** The options of a function that have no effect on a job, or that would run it outside a deployment. */
export const NOT_FOR_JOBS = [
  'deadLetterQueue',
  'deadLetterQueueEnabled',
  'deadLetterTopic',
  'events',
  'maxEventAge',
  'onFailure',
  'onSuccess',
  'retryAttempts',
  'snapStart',
] as const;

export const WHY_NOT_FOR_JOBS = 'only a deployment invokes the function, synchronously and without a version';

export function checkHandlerJob(scope: Construct, handler: ProviderHandler, options: HandlerJobOptions): void {
  const {
    functionOptions = {},
    secretArns = {},
    connectsTo = [],
    database,
    securityGroupsHaveRules,
    ...others
  } = options;

  checkIs(scope, handler, {
    name: 'handler',
    member: '_bind',
    allowed: 'a ProviderHandler',
    fix: `Use a method of ProviderHandler, or pass your own function to Job.${spellName('lambdaFunction')}.`,
  });
  checkDuration(scope, options.timeout, {
    name: 'timeout',
    min: Duration.seconds(1),
    max: Duration.seconds(MAX_FUNCTION_TIMEOUT_SECONDS),
    fix: `For work that takes longer, use Job.${spellName('ecsTask')} or Job.${spellName('codeBuild')}.`,
  });
  checkSecrets(scope, options);

  if (database !== undefined) {
    const fix = `Wrap it, as in JobDatabase.${spellName('fromInstance')}(database).`;
    checkIs(scope, database, { name: 'database', member: '_bindDatabase', allowed: 'a JobDatabase', fix });
  }
  checkIs(scope, connectsTo, { name: 'connectsTo', member: 'map', allowed: 'a list', fix: 'Wrap it in a list.' });
  if (securityGroupsHaveRules && database === undefined && connectsTo.length === 0) {
    const [option, list] = ['securityGroupsHaveRules', 'connectsTo'].map(spellName);
    throw misuse(scope, `${option} requires database or ${list}, because no other option adds a rule. Remove it.`);
  }

  const environment = { ...options.environment, ...Object.fromEntries(Object.keys(secretArns).map((n) => [n, ''])) };
  checkProviderProps(scope, { ...others, handler, environment });

  const own = OWN_OPTIONS.find((name) => functionOptions[name] !== undefined);
  const unused = NOT_FOR_JOBS.find((name) => functionOptions[name] !== undefined);
  const reject = (name: string, rest: string): Error =>
    misuse(scope, `${spellName('functionOptions')} must not contain ${spellName(name)}${rest}`);
  if (own !== undefined) throw reject(own, '. Set it directly on the job instead.');
  if (unused !== undefined) throw reject(unused, `, because ${WHY_NOT_FOR_JOBS}. Remove it.`);
  if (functionOptions.logGroup !== undefined && (options.logRetention ?? functionOptions.logRemovalPolicy)) {
    const settings = ['logRetention', 'logRemovalPolicy'].map(spellName).join(' or ');
    throw reject('logGroup', ` if you set ${settings}. Configure the log group itself instead.`);
  }
}

function checkSecrets(scope: Construct, { secretArns = {}, environment = {} }: HandlerJobOptions): void {
  for (const [name, secret] of Object.entries(secretArns)) {
    if (toMembers(secret).secretArn === undefined) {
      throw misuse(
        scope,
        `${spellName('secretArns')} must have a secret for ${name}, but it has ${describeValue(secret)}. Pass the ` +
          `construct itself, or import it with Secret.${spellName('fromSecretCompleteArn')}.`,
      );
    }

    if (!Object.hasOwn(environment, name)) continue;
    throw misuse(scope, `${name} is in both environment and ${spellName('secretArns')}. Remove one of them.`);
  }
}
