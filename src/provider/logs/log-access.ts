/**
 * Reports a function that an aspect, a mixin or an override has pointed at another log group than the one that this
 * library has allowed it to write to. Unless the app grants that permission, Lambda runs it, but its logs are lost.
 */
import { CfnResource } from 'aws-cdk-lib';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import { toMembers } from '../../contract/values';
import { spellName } from '../../private/checks';
import { mayHaveOverride, resolveKeepingReferences } from '../../private/template-graph';
import { addNote } from '../../private/warnings';
import { duringValidation } from '../../private/when-complete';

/** Checks the function's log group in the final template. */
export function noteOtherLogGroup(fn: lambda.Function): void {
  const resource = fn.node.defaultChild;
  if (!(resource instanceof lambda.CfnFunction)) return;
  duringValidation(resource, () => {
    const isChanged = hasOtherLogGroup(resource, fn.logGroup.logGroupName);
    if (isChanged) addNote(fn, 'logGroupNotChecked', describeOtherLogGroup());
  });
}

function hasOtherLogGroup(resource: lambda.CfnFunction, ownName: string): boolean {
  const isUnchanged = toMembers(resource.loggingConfig).logGroup === ownName;
  if (isUnchanged && !mayHaveOverride(resource, 'LoggingConfig')) return false;
  const resolve = (value: CfnResource | string): unknown => resolveKeepingReferences(value, resource, new Map());
  const { LogGroup } = toMembers(toMembers(resolve(resource)).LoggingConfig);
  return JSON.stringify(LogGroup) !== JSON.stringify(resolve(ownName));
}

function describeOtherLogGroup(): string {
  return (
    'An aspect, a mixin or an override has changed the log group of this function, whose logs are lost unless its ' +
    `role can write there. Pass that log group as ${spellName('logGroup')} to ` +
    `${spellName('configureSharedFunctions')}, to your providers and in the ${spellName('functionOptions')} of your ` +
    'jobs. To keep the log group, override only what you need, such as LoggingConfig.LogFormat.'
  );
}
