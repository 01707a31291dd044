/** Reads what the templates of an app with several stacks contain, and allow. */
import * as fs from 'fs';
import * as path from 'path';
import { runInThisContext } from 'vm';
import { App, CustomResource, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as sqs from 'aws-cdk-lib/aws-sqs';
import { Construct, IConstruct } from 'constructs';
import { toRecord } from '../../../lambda/shared/values';
import { AwsCall, OutputType } from '../../../src';
import { isCustomResource, listResources } from '../../../src/private/dependencies';
import { getResources, listCreatedBefore } from '../support';

export type Grantee = IConstruct & iam.IGrantable;

interface CallOptions {
  readonly input?: string;
  readonly functionId?: string;
}

/** A call with the output `NextToken`. */
export function aCall(scope: Construct, id: string, { input = 'shop', functionId }: CallOptions = {}): AwsCall {
  const onUpdate = { service: 'SQS', action: 'listQueues', parameters: { QueueNamePrefix: input } };
  return new AwsCall(scope, id, { onUpdate, resources: ['*'], outputs: { NextToken: OutputType.STRING }, functionId });
}

/** A queue that waits for a custom resource, so that a grant on it gets its own policy. */
export function aLateQueue(scope: Construct, id = 'Queue'): sqs.Queue {
  const serviceToken = 'arn:aws:lambda:us-east-1:111122223333:function:setup';
  const queue = new sqs.Queue(scope, id);
  queue.node.addDependency(new CustomResource(scope, `${id}Setup`, { serviceToken }));
  return queue;
}

/** Synthesizes the app, and returns the content of each template by its file's name. */
export function readTemplates(app: App): Record<string, string> {
  const { directory } = app.synth();
  const names = fs.readdirSync(directory).filter((name) => name.endsWith('.template.json'));
  return Object.fromEntries(names.map((name) => [name, fs.readFileSync(path.join(directory, name), 'utf8')]));
}

/**
 * Lists each action and resource that the policies in a grantee's stack allow its role. For a custom resource, only
 * the policies that it waits for count.
 */
export function listPermissions(grantee: Grantee): string[] {
  const stack = Stack.of(grantee);
  const resources = getResources(stack);
  const custom = listResources([grantee]).find(isCustomResource);
  const ids = custom ? listCreatedBefore(stack, stack.resolve(custom.logicalId)) : Object.keys(resources);
  const roles = JSON.stringify([stack.resolve(findRole(grantee)?.roleName)]);

  return ids
    .map((id) => resources[id]?.Properties ?? {})
    .filter(({ Roles }) => JSON.stringify(Roles) === roles)
    .flatMap(({ PolicyDocument }) => toRecord(PolicyDocument).Statement)
    .flatMap(splitStatement);
}

/** Returns what `listPermissions` has for an action on an ARN. Call it after synthesis. */
export function formatPermission(grantee: Grantee, action: string, arn: string, condition?: object): string {
  return JSON.stringify([action, Stack.of(grantee).resolve(arn), Stack.of(grantee).resolve(condition)]);
}

function findRole({ node, grantPrincipal }: Grantee): iam.Role | undefined {
  const arns = grantPrincipal.policyFragment.principalJson.AWS ?? [];
  const roles = node.root.node.findAll().filter((construct) => construct instanceof iam.Role);
  return roles.find(({ roleArn }) => arns.includes(roleArn));
}

function splitStatement(statement: unknown): string[] {
  const { Action, Resource, Condition } = toRecord(statement);
  const arns = [Resource].flat().filter((arn) => toRecord(arn).Ref !== 'AWS::NoValue');
  return [Action].flat().flatMap((action) => arns.map((arn) => JSON.stringify([action, arn, Condition])));
}

/**
 * Runs a function while aws-cdk-lib numbers its tokens downwards.
 *
 * The numbers have a random start, and sort as strings, so any two tokens swap places if 999 is between them. Counting
 * downwards swaps all of them at once.
 */
export function reverseTokens<Result>(run: () => Result): Result {
  // aws-cdk-lib runs outside Jest's sandbox.
  const tokens = runInThisContext('__cdkTokenMap');
  const highest = tokens.tokenCounter + 100_000;

  let next = highest;
  Object.defineProperty(tokens, 'tokenCounter', { get: () => next, set: () => (next -= 1) });
  try {
    return run();
  } finally {
    Object.defineProperty(tokens, 'tokenCounter', { value: highest + 1, writable: true });
  }
}
