/** Warns of the props of a `DeployTask` that look as if they configured its job, but configure the shared function. */
import { Construct } from 'constructs';
import { spellName } from '../../private/checks';
import { addWarning } from '../../private/warnings';
import { SharedFunctionProps } from '../../provider/shared-functions';

type Prop = Exclude<
  keyof SharedFunctionProps,
  'vpc' | 'vpcSubnets' | 'securityGroups' | 'functionId' | 'roleHasPermissions'
>;

/** Each such prop, and the option of `Job.fromHandler` that does the same for the job. A new prop must be added here. */
const JOB_OPTIONS: Readonly<Record<Prop, string>> = {
  environmentEncryption: 'functionOptions.environmentEncryption',
  functionName: 'functionOptions.functionName',
  logGroup: 'functionOptions.logGroup',
  logKey: 'functionOptions.logGroup',
  logRemovalPolicy: 'functionOptions.logRemovalPolicy',
  logRetention: 'logRetention',
  memorySize: 'memorySize',
  role: 'functionOptions.role',
};

export function warnOfSharedFunctionProps(task: Construct, props: SharedFunctionProps): void {
  const ifShared = `If you do mean the shared function, pass it to ResourceProvider.${spellName('configureSharedFunctions')}, or acknowledge this warning.`;
  if ((props.vpc ?? props.vpcSubnets ?? props.securityGroups) !== undefined) {
    addWarning(
      task,
      'vpcOfSharedFunction',
      `vpc, ${spellName('vpcSubnets')} and ${spellName('securityGroups')} of a DeployTask do not apply to its job, but ` +
        "to the shared function that starts the job. That function then needs a route to CloudFormation and to the job's " +
        `service. Remove them, and set the network in the job's options, function or project. ${ifShared}`,
    );
  }

  let name: Prop;
  for (name in JOB_OPTIONS) {
    if (props[name] === undefined) continue;

    // A new name is a new service token, which CloudFormation rejects.
    const otherwise =
      name === 'functionName'
        ? 'If you do mean the shared function, or the task is already deployed, keep it and acknowledge this warning.'
        : ifShared;
    addWarning(
      task,
      `${name}OfSharedFunction`,
      `${spellName(name)} of a DeployTask does not apply to its job, but to the shared function that starts the job. ` +
        `Remove it, and set ${spellName(JOB_OPTIONS[name])} in the options of Job.${spellName('fromHandler')}, or configure the ` +
        `job's own function, task definition or project. ${otherwise}`,
    );
  }
}
