/**
 * Stores a state file with an emulator, and the stacks in that emulator. CLI is the `main.js` of the version:
 *
 *     npx tsx test/emulators/ministack/support/with-emulator.ts npx tsx test/released/emulator/store.ts VERSION CLI
 *
 * With a VERSION that ends in `-takeovers`, the stack has failed after it took over the tables of an earlier one.
 * test/emulators/ministack/released-state.e2e.ts restores and upgrades both.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { pathToFileURL } from 'node:url';
import { CloudFormationClient, DescribeStacksCommand, GetTemplateCommand } from '@aws-sdk/client-cloudformation';
import { synth, synthTakeovers } from './app';

async function readTemplates(endpoint: string): Promise<Record<string, unknown>> {
  const credentials = { accessKeyId: 'test', secretAccessKey: 'test' };
  const client = new CloudFormationClient({ endpoint, credentials, region: 'us-east-1' });
  const { Stacks = [] } = await client.send(new DescribeStacksCommand());

  const templates: Record<string, unknown> = {};
  for (const { StackName = '' } of Stacks) {
    const { TemplateBody = '' } = await client.send(new GetTemplateCommand({ StackName }));
    templates[StackName] = JSON.parse(TemplateBody);
  }
  return templates;
}

async function main([version = '', cli = '']: string[]): Promise<void> {
  const endpoint = process.env.AWS_ENDPOINT_URL;
  if (endpoint === undefined) throw new Error('No emulator is running. Use the command at the top of this file.');

  const deployed = path.join(__dirname, 'deployed', version);
  const state = path.join(deployed, 'state.json');
  const assembly = path.join(deployed, 'assembly');
  const deploy = [cli, 'deploy', assembly, '--endpoint', endpoint];
  if (version.endsWith('-takeovers')) {
    synthTakeovers(assembly);
    execFileSync(process.execPath, deploy);
    synthTakeovers(assembly, true);
    spawnSync(process.execPath, [...deploy, '--state', state, '--no-rollback'], { stdio: 'inherit' });
  } else {
    synth(assembly, 'blue');
    execFileSync(process.execPath, [...deploy, '--state', state]);
  }
  rmSync(assembly, { recursive: true });

  const templates = JSON.stringify(await readTemplates(endpoint), undefined, 1);
  writeFileSync(path.join(deployed, 'emulator.json'), templates.replaceAll(pathToFileURL(state).href, 'STATE_FILE'));
  writeFileSync(state, readFileSync(state, 'utf8').replaceAll(endpoint, 'ENDPOINT'));
}

void main(process.argv.slice(2));
