/** Builds functions for the tests of the Lambda host. Their code is in real folders, which are removed afterwards. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { FunctionDefinition } from '../../../local/lambda/function-definition';
import { InvocationRecord } from '../../../local/lambda/invocation';
import { LambdaHost } from '../../../local/lambda/lambda-host';
import { LambdaHostOptions } from '../../../local/lambda/lambda-host-options';

const root = mkdtempSync(join(tmpdir(), 'lambda-host-'));
const hosts: LambdaHost[] = [];
let functions = 0;

/** Builds a definition whose `index.js` is `code`. `files` adds more files, by relative path. */
export function aFunction(
  code: string,
  overrides: Partial<FunctionDefinition> = {},
  files: Record<string, string> = {},
): FunctionDefinition {
  functions += 1;
  const functionName = overrides.functionName ?? `function-${functions}`;
  const codePath = join(root, `${functions}`);
  for (const [path, content] of Object.entries({ 'index.js': code, ...files })) {
    mkdirSync(dirname(join(codePath, path)), { recursive: true });
    writeFileSync(join(codePath, path), content);
  }
  return {
    functionName,
    functionArn: `arn:aws:lambda:eu-west-1:111122223333:function:${functionName}`,
    codePath,
    handler: 'index.handler',
    runtime: 'nodejs24.x',
    environment: {},
    timeoutSeconds: 10,
    memorySizeMb: 256,
    logGroupName: `/aws/lambda/${functionName}`,
    ...overrides,
  };
}

/** Builds a host that records its invocations and its own messages. It is closed after the test file. */
export function aHost(options: LambdaHostOptions = {}): {
  host: LambdaHost;
  seen: InvocationRecord[];
  messages: string[];
} {
  const seen: InvocationRecord[] = [];
  const messages: string[] = [];
  const host = new LambdaHost({
    // Set FUNCTION_NODE=/path/to/node to run functions with another Node.js, such as one of Lambda's.
    node: process.env.FUNCTION_NODE,
    observe: (record) => seen.push(record),
    log: (line) => {
      if (!('stream' in line)) messages.push(line.message);
    },
    ...options,
  });
  hosts.push(host);
  return { host, seen, messages };
}

afterAll(async () => {
  await Promise.all(hosts.map(async (host) => host.close()));
  rmSync(root, { recursive: true });
});
