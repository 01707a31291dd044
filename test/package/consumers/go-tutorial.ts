/**
 * Follows docs/start/getting-started-go.md with its commands, after `npm run package:go`. The app is outside the
 * repository, so that npm and npx find only what the page installs.
 */
import { deepStrictEqual, match, ok, rejects } from 'node:assert';
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parseCodeBlocks } from '../../docs/readme/code-blocks';
import { FlagService } from '../../support/fakes/flag-service';

const ROOT = join(__dirname, '../../..');
const EXAMPLE = join(ROOT, 'examples/feature-flag-go');
const PAGE = readFileSync(join(ROOT, 'docs/start/getting-started-go.md'), 'utf8');
const APP = mkdtempSync(join(tmpdir(), 'go-tutorial-'));

const requests: string[] = [];
const service = new FlagService((line) => requests.push(line));

/** Runs the page's first block of commands that contains these words, and returns its output. */
async function follow(words: string): Promise<string> {
  const block = parseCodeBlocks(PAGE).find(({ language, code }) => language === 'sh' && code.includes(words));
  ok(block, `The page has no commands with "${words}".`);

  const commands = block.code.replaceAll('http://127.0.0.1:4003', service.url);
  const offline = { AWS_EC2_METADATA_DISABLED: 'true', CDK_DISABLE_CLI_TELEMETRY: 'true' };
  const env = { ...process.env, ...offline, KIT: ROOT, TEST_SERVICE_URL: service.url };
  const { stdout, stderr } = await promisify(execFile)('bash', ['-ec', commands], { cwd: APP, env });
  return stdout + stderr;
}

function edit(file: string, before: string, after: string): void {
  const code = readFileSync(join(APP, file), 'utf8');
  ok(code.includes(before), `${file} does not contain ${before}`);
  writeFileSync(join(APP, file), code.replace(before, after));
}

async function setUp(): Promise<void> {
  await follow('go mod init');
  // With the example's go.mod, the app has the oldest aws-cdk-go that the manual allows, which is already compiled.
  const replacement = /^replace .*$/m.exec(readFileSync(join(APP, 'go.mod'), 'utf8'))?.[0];
  ok(replacement !== undefined && readFileSync(join(EXAMPLE, 'go.mod'), 'utf8').includes(replacement));
  for (const name of ['go.mod', 'go.sum', 'app.go', 'app_test.go', 'handler']) {
    cpSync(join(EXAMPLE, name), join(APP, name), { recursive: true });
  }
}

async function deployAndRollBack(): Promise<void> {
  match(await follow('go mod tidy'), /CREATE_COMPLETE/);
  deepStrictEqual(service.flags.get('new-checkout')?.enabled, true);

  requests.length = 0;
  edit('app.go', '"Enabled": true', '"Enabled": false');
  match(await follow('--force-rollback').catch(({ stdout }) => String(stdout)), /UPDATE_ROLLBACK_COMPLETE/);
  deepStrictEqual(requests.filter((line) => line.startsWith('PUT')).length, 2);
  deepStrictEqual(service.flags.get('new-checkout')?.enabled, true);

  await follow('destroy');
  deepStrictEqual(service.flags.size, 0);
}

async function passTheCheck(): Promise<void> {
  console.log(await follow('--observe'));
  await follow('go test');
  deepStrictEqual(service.flags.size, 0);
}

async function dropTheOutputOfANilSlice(): Promise<void> {
  edit('app.go', 'kit.OutputType_STRING}', 'kit.OutputType_STRING, "Teams": kit.OutputType_STRING_LIST}');
  const teams = 'awscdk.Fn_Join(jsii.String(","), flag.GetAttStringList(jsii.String("Teams")))';
  edit('app.go', 'flag.GetAttString(jsii.String("Url"))', teams);

  edit('handler/main.go', '{"Url":', '{"Teams": []string(nil), "Url":');
  await rejects(follow('go mod tidy'), { stdout: /Teams/ });
  await follow('destroy');

  edit('handler/main.go', '[]string(nil)', '[]string{}');
  match(await follow('go mod tidy'), /CREATE_COMPLETE/);
  await follow('destroy');
}

async function failTheTestForABug(): Promise<void> {
  edit('handler/main.go', 'found != nil && found.Owner != owner', 'found != nil && false');

  await rejects(follow('go test'), { stdout: /Broken rule "ownership"/ });
}

async function play(): Promise<void> {
  await service.start();
  try {
    await setUp();
    await deployAndRollBack();
    await passTheCheck();
    await dropTheOutputOfANilSlice();
    await failTheTestForABug();
    await follow('GOOS=linux');
  } finally {
    await service.close();
    rmSync(APP, { recursive: true });
  }
}

play().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
