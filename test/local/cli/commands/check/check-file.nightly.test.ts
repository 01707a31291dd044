/** Checks Node.js files without an app. test/runtimes/python/check-file.nightly.test.ts checks those in Python. */
import { mkdirSync, mkdtempSync, readdirSync, symlinkSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { checkUpdates } from '../../handler-file/check-files';
import { writeFiles } from '../../handler-file/write-files';
import { runProcess } from '../../support/run-cli';

test('a CommonJS file gets cfn-response, reads the files beside it, and shows its ignored change', async () => {
  const file = writeFiles({
    'index.js': `
      const fs = require('fs');
      const response = require('cfn-response');
      const prefix = fs.readFileSync('prefix.txt', 'utf8');
      exports.handler = (event, context) => {
        const { Name, Config, PropertyTypes } = event.ResourceProperties;
        if (event.ResourceType !== 'Custom::Note' || PropertyTypes) throw new Error('unexpected request');
        if (event.RequestType === 'Create') fs.writeFileSync(process.env.FOLDER + '/' + Name, prefix + Config.Text);
        if (event.RequestType === 'Delete') fs.rmSync(process.env.FOLDER + '/' + Name, { force: true });
        response.send(event, context, response.SUCCESS, {}, Name);
      };`,
    'prefix.txt': 'text ',
  });

  const { code, output, things } = await checkUpdates(file, '--resource-type', 'Custom::Note');

  expect(output).toContain('index.js:handler, which responds to CloudFormation itself');
  expect(output).toMatch(/"update"[^]*text a/);
  expect([code, things]).toEqual([1, []]);
}, 120_000);

test('onEvent in TypeScript and isComplete in an ES module pass behind a Provider', async () => {
  const file = writeFiles({
    'start.ts': 'export const handler = async (event: any) => ({ PhysicalResourceId: event.ResourceProperties.Name });',
    'finish/package.json': '{ "type": "module" }',
    'finish/index.js': `
      const fs = await import('node:fs');
      export async function finish({ RequestType, PhysicalResourceId, ResourceProperties }) {
        const file = process.env.FOLDER + '/' + PhysicalResourceId;
        if (RequestType === 'Delete') fs.rmSync(file, { force: true });
        else fs.writeFileSync(file, ResourceProperties.Config.Text);
        return { IsComplete: true };
      }`,
  });

  const result = await checkUpdates(file, '--is-complete', `${join(dirname(file), 'finish', 'index.js')}:finish`);

  expect(result).toEqual({ code: 0, output: expect.stringContaining("behind aws-cdk-lib's Provider"), things: [] });
}, 120_000);

test('a file with defineHandler passes behind a ResourceProvider', async () => {
  const file = writeFiles({
    'note.handler.ts': `
      import { existsSync, rmSync, writeFileSync } from 'node:fs';
      import { defineHandler } from 'cdk-custom-resource-kit/runtime';
      export const handler = defineHandler({
        async apply({ properties }) {
          writeFileSync(process.env.FOLDER + '/' + properties.Name, properties.Config.Text);
          return { physicalResourceId: properties.Name };
        },
        read: async ({ physicalResourceId }) => (existsSync(process.env.FOLDER + '/' + physicalResourceId) ? {} : undefined),
        delete: async ({ physicalResourceId }) => rmSync(process.env.FOLDER + '/' + physicalResourceId, { force: true }),
      });`,
  });
  mkdirSync(join(dirname(file), 'node_modules'));
  symlinkSync(join(__dirname, '../../../../..'), join(dirname(file), 'node_modules', 'cdk-custom-resource-kit'));

  const result = await checkUpdates(file);

  expect(result).toEqual({ code: 0, output: expect.stringContaining('behind a ResourceProvider'), things: [] });
  expect(result.output).toContain('read: Only checkHandler can call a `read` method');
}, 120_000);

test('a list that spells JSON is checked, although an app would have to acknowledge it', async () => {
  const file = writeFiles({
    'index.js': `
      const fs = require('fs');
      exports.handler = async ({ RequestType, ResourceProperties: { Name, Config } }) => {
        if (RequestType === 'Delete') return fs.rmSync(process.env.FOLDER + '/' + Name, { force: true });
        fs.writeFileSync(process.env.FOLDER + '/' + Name, Config.Text);
        return { PhysicalResourceId: Name };
      };`,
  });
  const example = '{"Name":"note","Config":{"Text":"first"},"Ports":[91,93]}';

  const result = await checkUpdates(file, '--style', 'relay', '--example', example);

  expect(result).toMatchObject({ code: 0, things: [] });
}, 120_000);

test.each([
  ['Ctrl+C', constants.signals.SIGINT, false],
  ['two SIGTERMs', constants.signals.SIGTERM, true],
  ['two SIGHUPs', constants.signals.SIGHUP, true],
])('after %s, the check deletes what it has created', async (_, signal, isImpatient) => {
  const folder = mkdtempSync(join(tmpdir(), 'things-'));
  const file = writeFiles({
    'index.js': `
      const fs = require('fs');
      exports.onEvent = async ({ RequestType, ResourceProperties: { Name } }) => {
        const file = process.env.FOLDER + '/' + Name;
        if (RequestType === 'Delete') return fs.rmSync(file, { force: true });
        fs.writeFileSync(file, 'text');
        console.log('has written');
        await new Promise((resolve) => setTimeout(resolve, 500));
        return { PhysicalResourceId: Name };
      };`,
  });
  const options = ['--logs', '--env', `FOLDER=${folder}`, '--observe', 'cat "$FOLDER/$PHYSICAL_ID"'];

  const { code, stderr } = await runProcess(['check', file, '--example', '{"Name":"note"}', ...options], {
    interruptedAfter: 'has written',
    signal,
    isImpatient,
  });

  expect(stderr).toContain('Deleting what the check created.');
  expect([code, readdirSync(folder)]).toEqual([130, []]);
});

test('a file that gets its requests through SNS passes with the --style that its report names', async () => {
  const file = writeFiles({
    'index.js': `
      const fs = require('fs');
      const response = require('cfn-response');
      exports.handler = (event, context) => {
        const request = require('./unwrap')(event);
        const { Name, Config } = request.ResourceProperties;
        if (request.RequestType === 'Delete') fs.rmSync(process.env.FOLDER + '/' + Name, { force: true });
        else fs.writeFileSync(process.env.FOLDER + '/' + Name, Config.Text);
        response.send(request, context, response.SUCCESS, {}, Name);
      };`,
    'unwrap.js': 'module.exports = (event) => JSON.parse(event.Records[0].Sns.Message);',
  });

  const { output } = await checkUpdates(file);
  const result = await checkUpdates(file, ...(/--style sns/.exec(output)?.[0].split(' ') ?? []));

  expect(result).toEqual({ code: 0, output: expect.stringContaining('behind an SNS topic'), things: [] });
}, 120_000);

test('the report shows the error that a handler behind a topic has thrown', async () => {
  const file = writeFiles({ 'index.js': "exports.handler = async () => { throw new Error('no such team'); };" });

  const { code, output } = await checkUpdates(file, '--style', 'sns');

  expect([code, output]).toEqual([1, expect.stringContaining('ended without a response: Error: no such team')]);
}, 120_000);

describe('a file that mentions cfn-response, and sends no response', () => {
  const writeHandler = (result: string): string =>
    writeFiles({
      'index.js': `
        const fs = require('fs');
        const { FAILED } = require('cfn-response');
        exports.handler = async ({ RequestType, ResourceProperties: { Name, Config } }) => {
          if (RequestType === 'Delete') fs.rmSync(process.env.FOLDER + '/' + Name, { force: true });
          else fs.writeFileSync(process.env.FOLDER + '/' + Name, Config.Text);
          return ${result};
        };`,
    });

  test.each([[[]], [['--timeout', '3']]])(
    'passes with the --style that its report names, also after %j',
    async (words) => {
      const file = writeHandler('{ PhysicalResourceId: Name }');

      const { code, output } = await checkUpdates(file, ...words);
      const hints = [...output.matchAll(/Provider, pass (--style) (\w+)/g)];

      expect([code, hints.length]).toEqual([1, 1]);
      expect(await checkUpdates(file, ...(hints[0]?.slice(1) ?? []))).toMatchObject({ code: 0 });
    },
    120_000,
  );

  test('gets no such hint if its style is given', async () => {
    expect((await checkUpdates(writeHandler('undefined'), '--style', 'direct')).output).not.toContain('--style');
  }, 120_000);
});
