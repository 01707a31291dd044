/** Imitates `cdk synth --output FOLDER` for an app that has one handler, `handler/index.js`. */
import { createHash } from 'node:crypto';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { aTemplate } from './app';
import { writeAssembly } from '../../support/mini-assembly';

const folder = process.argv.at(-1) ?? '';
const code = readFileSync('handler/index.js', 'utf8');
if (code.includes('SYNTAX ERROR')) throw new Error('the app has a syntax error');
const hash = createHash('sha256').update(code).digest('hex');
cpSync('handler', join(folder, `asset.${hash}`), { recursive: true });
const template: unknown = JSON.parse(JSON.stringify(aTemplate({}, {})).replace('loud.zip', `${hash}.zip`));
const more = { Queues: { template: { Resources: { Queue: { Type: 'AWS::SQS::Queue' } } } } };
const stacks = { Demo: { template }, ...(code.includes('with queues') ? more : {}) };
writeAssembly({ assets: { [hash]: join(folder, `asset.${hash}`) }, stacks }, folder);
