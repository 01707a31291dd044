/** Plays a lifecycle against the Go sample of docs/providers/relay-provider.md: `tsx go-sample.ts FOLDER_WITH_BOOTSTRAP`. */
import { deepStrictEqual } from 'node:assert';
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { App, CfnOutput, Duration, Stack } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { LocalCloudFormation } from '../../../local';
import { OutputType, RelayProvider, TypedCustomResource } from '../../../src';

const [build = ''] = process.argv.slice(2);
const USERS = mkdtempSync(`${build}-users-`);

function synthesize(Name: string): string {
  const app = new App({ outdir: mkdtempSync(`${build}-assembly-`) });
  const stack = new Stack(app, 'Users');
  const handler = new lambda.Function(stack, 'Function', {
    code: lambda.Code.fromAsset(build),
    handler: 'bootstrap',
    runtime: lambda.Runtime.PROVIDED_AL2023,
    timeout: Duration.seconds(30),
    environment: { USERS },
  });
  const provider = new RelayProvider(stack, 'Provider', { handler });
  const user = new TypedCustomResource(stack, 'User', {
    provider,
    resourceType: 'Custom::User',
    properties: { Name },
    outputs: { Login: OutputType.STRING },
  });
  new CfnOutput(stack, 'Id', { value: user.ref });
  new CfnOutput(stack, 'Login', { value: user.getAttString('Login') });
  return app.synth().directory;
}

async function play(): Promise<void> {
  writeFileSync(join(USERS, 'taken'), 'another owner');
  const cloudFormation = new LocalCloudFormation(synthesize('bob'), { pauseScale: 0.01 });
  try {
    for (const [name, expected, current] of [
      ['bob', 'CREATE_COMPLETE', 'bob'],
      ['ann', 'UPDATE_COMPLETE', 'ann'],
      ['taken', 'UPDATE_ROLLBACK_COMPLETE', 'ann'],
    ] as const) {
      const { status, outputs } = await cloudFormation.deploy('Users', { assembly: synthesize(name) });
      const login = `${current}@example.com`;
      deepStrictEqual(
        [status, outputs, readdirSync(USERS)],
        [expected, { Id: current, Login: login }, [current, 'taken']],
      );
    }
    deepStrictEqual([(await cloudFormation.destroy()).status, readdirSync(USERS)], ['DELETE_COMPLETE', ['taken']]);
  } finally {
    await cloudFormation.close();
  }
}

play().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
