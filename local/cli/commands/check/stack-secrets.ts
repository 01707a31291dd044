/** Lists the secrets that a stack gives its handler, and that no property's name reveals as such. */
import { isSecretName } from '../../../check/values/shown-values';
import { AssemblyStack, readTemplate } from '../../../cloudformation/assembly/cloud-assembly';
import { toRecord } from '../../../shared/json';
import { CheckCommand } from '../../arguments/command-line';

/** Lists the values of `NoEcho` parameters, and of variables with names such as `DB_PASSWORD`. */
export function listStackSecrets(stack: AssemblyStack, { parameters, settings }: CheckCommand): readonly string[] {
  const { Parameters, Resources } = toRecord(readTemplate(stack));
  const hidden = Object.entries(toRecord(Parameters)).filter(
    ([, parameter]) => String(toRecord(parameter).NoEcho) === 'true',
  );
  const given = Object.entries(parameters).filter(([key]) => hidden.some(([name]) => name === key.split(':').at(-1)));

  const variables = Object.values(toRecord(Resources))
    .map((resource) => toRecord(toRecord(toRecord(resource).Properties).Environment).Variables)
    .concat(settings.lambda.environment)
    .flatMap((environment) => Object.entries(toRecord(environment)))
    // A small number or an emulator's credentials would mask ordinary words of the report.
    .filter(([name, value]) => isSecretName(name) && !/^(?:test|\d{1,5})$/i.test(String(value)));

  return [
    ...hidden.map(([, parameter]) => toRecord(parameter).Default),
    ...[...given, ...variables].map(([, value]) => value),
  ].filter((value) => typeof value === 'string');
}
