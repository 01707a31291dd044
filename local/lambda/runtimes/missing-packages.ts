/**
 * Recognizes a function that has failed because this machine lacks a package that Lambda provides.
 *
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-nodejs.html (runtime-included SDK versions)
 * @see https://docs.aws.amazon.com/lambda/latest/dg/lambda-python.html (runtime-included SDK versions)
 */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ONLY_MISSING_LOCALLY } from '../../../lambda/shared/packaging-fixes';
import { NOT_IN_SDK, UNKNOWN_ACTION, UNKNOWN_WAITER } from '../../../src/wire/aws-call';

export const BOTO3 = 'boto3';
const LAMBDA_CLIENT = '@aws-sdk/client-lambda';

/** Each captures the name of a package. */
const MISSING_PACKAGE = [
  // Node.js, and sdk/missing.cjs.
  /Cannot find (?:module|package) '(@aws-sdk\/[\w-]+)/,
  // Only sdk.cjs knows whether the function's runtime has version 2.
  new RegExp(`Cannot find module '(aws-sdk)'[.] ${ONLY_MISSING_LOCALLY}`),
  // `AwsCustomResource` replaces that error with its own.
  /Package (@aws-sdk\/[\w-]+) does not exist/,
  // The reason of a stand-in.
  new RegExp(describeNeed(String.raw`([\w@/-]+)`)),
];

/** Installing boto3 installs all of these. */
const MISSING_BOTO3 = /No module named '(?:boto3|botocore|s3transfer|jmespath|dateutil|six|urllib3)'/;

/** `AwsCustomResource` and `AwsCall` search a client's exports, so sdk/client-lambda.cjs cannot report what they need. */
const MISSING_LAMBDA_ACTION = new RegExp(
  [
    `in service package ${LAMBDA_CLIENT}`,
    `${UNKNOWN_ACTION} lambda[.]`,
    `${UNKNOWN_WAITER} lambda[.]`,
    String.raw`${NOT_IN_SDK} lambda:\w`,
  ].join('|'),
);

/** @returns the package to install, if the reason of a failure shows one */
export function findMissingPackage(reason: string): string | undefined {
  if (MISSING_BOTO3.test(reason)) return BOTO3;
  // With the real client, the action is misspelled.
  if (MISSING_LAMBDA_ACTION.test(reason)) return isInProject(LAMBDA_CLIENT) ? undefined : LAMBDA_CLIENT;
  return MISSING_PACKAGE.map((pattern) => pattern.exec(reason)?.[1]).find((name) => name !== undefined);
}

/** Returns at most one command for npm, and one for pip. */
export function listInstallCommands(names: readonly string[]): readonly string[] {
  const fromNpm = names.filter((name) => name !== BOTO3).sort();
  const commands: string[] = [];
  if (fromNpm.length > 0) commands.push(`npm install --save-dev ${fromNpm.join(' ')}`);
  if (names.includes(BOTO3)) commands.push(`pip install ${BOTO3}`);
  return commands;
}

/** Explains why a resource is a stand-in. */
export function describeMissingPackage(name: string): string {
  const [command] = listInstallCommands([name]);
  return `${describeNeed(name)}. Locally, run: ${command}`;
}

function describeNeed(name: string): string {
  return `It needs ${name}, which Lambda provides`;
}

function isInProject(name: string): boolean {
  try {
    createRequire(join(process.cwd(), 'index.js')).resolve(name);
    return true;
  } catch {
    return false;
  }
}
