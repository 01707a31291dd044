/** Builds the command that runs a Node.js function, with Amazon's runtime client or this package's bootstrap. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, join, resolve } from 'node:path';
import { getOperatingSystem } from '../../../operating-system';
import { FunctionDefinition } from '../../function-definition';
import { Program } from '../../function-process';
import { LambdaHostOptions, RuntimeClientName } from '../../lambda-host-options';

/**
 * Returns the Node.js arguments that start the runtime client.
 *
 * @param requested the client to use. The default is `aws-lambda-ric` if it is installed, or else the bootstrap.
 * @param resolveFrom the files from which `aws-lambda-ric` is resolved
 * @throws if `aws-lambda-ric` is requested but not installed
 */
export function findRuntimeClient(
  requested?: RuntimeClientName,
  resolveFrom: readonly string[] = [join(process.cwd(), 'index.js'), __filename],
): readonly string[] {
  const client = requested === 'bootstrap' ? undefined : tryAwsLambdaRic(resolveFrom);
  if (client === undefined && requested === 'aws-lambda-ric') {
    throw new Error(
      'runtimeClient is "aws-lambda-ric", but that package is not installed. ' +
        'Run npm install --save-dev aws-lambda-ric, or omit runtimeClient.',
    );
  }
  return client ?? bootstrap();
}

function tryAwsLambdaRic(resolveFrom: readonly string[]): readonly string[] | undefined {
  for (const from of resolveFrom) {
    try {
      const entry = createRequire(from).resolve('aws-lambda-ric');
      // The client cannot start without its native module, which `npm --ignore-scripts` does not build.
      if (existsSync(join(dirname(entry), 'rapid-client.node'))) return [entry];
    } catch {
      // The package cannot be resolved from this location.
    }
  }
  return undefined;
}

/**
 * The compiled bootstrap is next to this file. When the package runs from its TypeScript sources, as in its own tests,
 * the bootstrap is compiled here and passed to `node -e`.
 */
function bootstrap(): readonly string[] {
  const file = join(__dirname, `bootstrap${extname(__filename)}`);
  if (file.endsWith('.js')) return [file];
  const { transformSync }: typeof import('esbuild') = createRequire(__filename)('esbuild');
  const target = { loader: 'ts', format: 'cjs', platform: 'node', target: 'node20' } as const;
  return ['-e', transformSync(readFileSync(file, 'utf8'), target).code];
}

/** These files are next to this one, both in the sources and in the compiled package. */
const PRELOADS = ['sdk.cjs', 'network.cjs', 'sdk-v2.cjs', 'missing-service.cjs'].map((file) => join(__dirname, file));

/** The share of the function's memory for V8's old generation. The rest is for memory outside the heap. */
const HEAP_SHARE = 0.9;

/**
 * The Node.js features that Lambda disables, and from which version on. No later runtime is assumed to have them.
 * `NODE_OPTIONS` can enable them again.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html#nodejs-experimental-features
 */
const SWITCHED_OFF = { 'require-module': 20, 'detect-module': 22 };

export function createNodeProgram(
  definition: FunctionDefinition,
  taskRoot: string,
  options: LambdaHostOptions,
): Program {
  const { runtime, environment, memorySizeMb } = definition;
  const version = Number(/\d+/.exec(runtime)?.[0]);
  // Amazon's client dropped callbacks in version 4, but Lambda supports them up to nodejs22.x:
  // https://docs.aws.amazon.com/lambda/latest/dg/nodejs-handler.html
  const hasCallbacks = version <= 22;
  const { node = process.execPath, runtimeClient = hasCallbacks ? 'bootstrap' : undefined } = options;

  const nodeOptions = environment.NODE_OPTIONS?.split(/\s+/) ?? [];
  const switchedOff = Object.entries(SWITCHED_OFF)
    .filter(([name, since]) => version >= since && !nodeOptions.includes(`--experimental-${name}`))
    .map(([name]) => `--no-experimental-${name}`);
  const heap = `--max-old-space-size=${Math.floor(memorySizeMb * HEAP_SHARE)}`;
  const preloads = [...PRELOADS, ...getOperatingSystem().preloads.node].flatMap((file) => ['--require', file]);

  return {
    command: node,
    args: [heap, ...switchedOff, ...preloads, ...findRuntimeClient(runtimeClient)],
    environment: {
      CUSTOM_RESOURCE_KIT_PROJECT: process.cwd(),
      // Lambda's NODE_PATH ends in /var/task. code-copies.ts links the packages of its other folders.
      NODE_PATH: resolve(taskRoot),
    },
  };
}

export function waitForDebugger({ command, args, environment }: Program, port: number): Program {
  return {
    command,
    args: ['--require', join(__dirname, 'inspect.cjs'), ...args],
    environment: { ...environment, CUSTOM_RESOURCE_KIT_INSPECT: String(port) },
  };
}
