/** Rejects a secret in the properties of a task, because Step Functions stores its requests for 90 days. */
import { Construct } from 'constructs';
import { spellName } from '../../private/checks';
import { findSecrets } from '../../private/secret-attributes';
import { addWarning } from '../../private/warnings';

/** @param inputs by the name of their prop */
export function warnOfSecretInput(task: Construct, inputs: Readonly<Record<string, unknown>>): void {
  for (const [prop, input] of Object.entries(inputs)) {
    for (const path of new Set(findSecrets(input, task).map(({ element }) => element.node.path))) {
      addWarning(
        task,
        'secretInJobInput',
        `${prop} contains a secret of ${path}, which Step Functions would store for 90 days. Store it in a Secret, ` +
          "and pass that secret's ARN. Or put it into the environment of the job's function. To run the job after " +
          `a rotation, increase a number in ${spellName('rerunOn')}. Each of these changes runs the job again. ` +
          'If the task is deployed, rotate the secret afterwards.',
      );
    }
  }
}
