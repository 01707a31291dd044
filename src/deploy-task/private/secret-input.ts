/** Rejects the secrets that a task cannot have, because Step Functions stores its requests for 90 days. */
import { Construct } from 'constructs';
import { findSecretParameters } from './parts';
import { spellName } from '../../private/checks';
import { findSecrets } from '../../private/secret-attributes';
import { addWarning } from '../../private/warnings';
import { SentJob } from '../../wire/deploy-task';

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

/** For a job that runs when its version changes. */
export function warnOfSecretParameters(task: Construct, job: SentJob): void {
  for (const { node } of new Set(findSecretParameters(task, job))) {
    addWarning(
      task,
      'codeChangeNotDetected',
      `The job depends on the NoEcho parameter ${node.path}, but a new value does not run it. Add a number to ` +
        `${spellName('rerunOn')}, increase it with each new value, and then acknowledge this. Adding it runs the job. ` +
        `For a function's version or alias, also pass the number to ${spellName('invalidateVersionBasedOn')}.`,
    );
  }
}
