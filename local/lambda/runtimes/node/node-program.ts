/**
 * How Node.js is started to run a function, and what plays the runtime there: Amazon's own client, or the
 * bootstrap of this package.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, join } from 'node:path';
import { FunctionDefinition } from '../../function-definition';
import { Program } from '../../function-process';
import { LambdaHostOptions } from '../../lambda-host-options';

/** Amazon's Node.js runtime client, or a small one of this package's that needs no compiler to install. */
export type RuntimeClientName = 'aws-lambda-ric' | 'bootstrap';

/**
 * The arguments that make Node.js run the client.
 *
 * Without a `wish` it is `aws-lambda-ric` if the working directory or this package finds that, else the
 * bootstrap.
 *
 * @throws when `aws-lambda-ric` is asked for and not installed
 */
export function findRuntimeClient(wish?: RuntimeClientName): readonly string[] {
  const client = wish === 'bootstrap' ? undefined : tryAwsLambdaRic();
  if (client === undefined && wish === 'aws-lambda-ric') {
    throw new Error(
      'runtimeClient: aws-lambda-ric is not installed; ' +
        'install it with npm install --save-dev aws-lambda-ric, or leave the choice to the host',
    );
  }
  return client ?? bootstrap();
}

function tryAwsLambdaRic(): readonly string[] | undefined {
  for (const from of [join(process.cwd(), 'index.js'), __filename]) {
    try {
      const entry = createRequire(from).resolve('aws-lambda-ric');
      // The client cannot start without its native part, which `npm --ignore-scripts` leaves out.
      if (existsSync(join(dirname(entry), 'rapid-client.node'))) return [entry];
    } catch {
      // Not installed as seen from here.
    }
  }
  return undefined;
}

/**
 * The compiled bootstrap lies next to this file. Where this package runs from its TypeScript sources (its
 * own tests) there is none: Node.js gets the text, with the types removed.
 */
function bootstrap(): readonly string[] {
  const file = join(__dirname, `bootstrap${extname(__filename)}`);
  if (file.endsWith('.js')) return [file];
  const { transformSync }: typeof import('esbuild') = createRequire(__filename)('esbuild');
  const target = { loader: 'ts', format: 'cjs', platform: 'node', target: 'node20' } as const;
  return ['-e', transformSync(readFileSync(file, 'utf8'), target).code];
}

/** Next to this file, where it runs from its sources and where it was compiled. */
const PRELOADS = ['sdk.cjs', 'network.cjs'].flatMap((file) => ['--require', join(__dirname, file)]);

/** Part of the memory that V8's old generation may take; the rest is for what lies outside the heap. */
const HEAP_SHARE = 0.9;

/**
 * What Lambda switches off, and in which runtimes. `NODE_OPTIONS` may switch it on again.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html
 */
const SWITCHED_OFF = { 'require-module': ['nodejs20.x', 'nodejs22.x'], 'detect-module': ['nodejs22.x'] };

export function nodeProgram(definition: FunctionDefinition, options: LambdaHostOptions): Program {
  const { runtime, environment, memorySizeMb } = definition;
  // Amazon's client has no callbacks since its version 4. Lambda has them up to nodejs22.x:
  // https://docs.aws.amazon.com/lambda/latest/dg/nodejs-handler.html
  const hasCallbacks = Number(/\d+/.exec(runtime)?.[0]) <= 22;
  const { node = process.execPath, runtimeClient = hasCallbacks ? 'bootstrap' : undefined } = options;
  const wished = environment.NODE_OPTIONS?.split(/\s+/) ?? [];
  const switchedOff = Object.entries(SWITCHED_OFF)
    .filter(([name, runtimes]) => runtimes.includes(runtime) && !wished.includes(`--experimental-${name}`))
    .map(([name]) => `--no-experimental-${name}`);
  const heap = `--max-old-space-size=${Math.floor(memorySizeMb * HEAP_SHARE)}`;
  return {
    command: node,
    args: [heap, ...switchedOff, ...PRELOADS, ...findRuntimeClient(runtimeClient)],
    environment: { CUSTOM_RESOURCE_KIT_PROJECT: process.cwd() },
  };
}
