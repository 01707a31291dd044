/** The services that the ready-made resources of apps.ts call. */
import { appendFileSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { JobServices } from '../../support/fakes/jobs';
import { SimulatedAws, type SimulatedCall } from '../../support/fakes/simulated-aws';

/** @param things the folder of the things */
export async function startServices(things: string): Promise<SimulatedAws> {
  const jobs = new JobServices();
  const aws = await SimulatedAws.start();
  aws.respond = (call) => {
    if (call.action.includes('Secret')) return changeSecret(things, call);
    recordRun(things, call);
    return jobs.respond(call);
  };
  return aws;
}

function changeSecret(things: string, { action, parameters }: SimulatedCall): object {
  const file = join(things, parameters.Name ?? parameters.SecretId);
  if (action === 'CreateSecret' && existsSync(file)) return { error: 'ResourceExistsException' };
  if (action !== 'CreateSecret' && !existsSync(file)) return { error: 'ResourceNotFoundException' };

  if (action === 'DeleteSecret') rmSync(file);
  else writeFileSync(file, parameters.SecretString);
  return {};
}

function recordRun(things: string, { action, parameters }: SimulatedCall): void {
  const record = ([name, value]: unknown[]): void => appendFileSync(join(things, String(name)), JSON.stringify(value));
  if (action === 'RunTask') record(parameters.overrides.containerOverrides[0].command);
  if (action === 'StartBuild') {
    const variable = parameters.environmentVariablesOverride.find(({ name }: { name: string }) => name === 'VALUE');
    record([parameters.projectName, variable.value]);
  }
}
