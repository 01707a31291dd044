/** Helpers for the construct tests: apps as `cdk init` creates them, and handlers in temporary folders. */
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { App, AppProps, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { ProviderHandler, ResourceProvider, ResourceProviderProps } from '../../src';

export const ROOT = path.join(__dirname, '..', '..');

/** All feature flags that `cdk init` enables. */
export function recommendedFlags(): Record<string, unknown> {
  const folder = path.dirname(require.resolve('aws-cdk-lib/package.json'));
  return JSON.parse(fs.readFileSync(path.join(folder, 'recommended-feature-flags.json'), 'utf8'));
}

const QUIET = {
  '@aws-cdk/core:validateAgainstDefaultRules': false,
  '@aws-cdk/core:annotationsInValidationReport': false,
};

/**
 * An app as `cdk init` creates it, but without the CDK's template validation, which takes seconds and has its own test
 * in test/src/synth.
 */
export function anApp(props: AppProps = {}): App {
  return new App({ ...props, context: { ...recommendedFlags(), ...QUIET, ...props.context } });
}

/** A stack `Stack` in an app of its own. */
export function aStack(): Stack {
  return new Stack(anApp(), 'Stack');
}

const folders: string[] = [];

/** A folder that is removed after the tests of the file. */
export function temporaryFolder(): string {
  const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'handlers-')));
  folders.push(folder);
  return folder;
}

export function removeTemporaryFolders(): void {
  for (const folder of folders.splice(0)) fs.rmSync(folder, { recursive: true, force: true });
}

/** A folder with these files, and nothing else. */
export function aFolder(files: Record<string, string>): string {
  const folder = temporaryFolder();
  for (const [name, contents] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), contents);
  }
  return folder;
}

/** A folder with these files; its `node_modules` is the repository's, so that packages resolve. */
export function aProject(files: Record<string, string>): string {
  const folder = aFolder(files);
  fs.symlinkSync(path.join(ROOT, 'node_modules'), path.join(folder, 'node_modules'));
  return folder;
}

/** A handler that needs no bundling. */
export function aHandler(): ProviderHandler {
  return ProviderHandler.fromAsset(aFolder({ 'index.js': 'exports.handler = async () => {};' }), 'index.handler');
}

/** A provider `Provider`. */
export function aProvider(stack: Stack, props: Partial<ResourceProviderProps> = {}): ResourceProvider {
  return new ResourceProvider(stack, 'Provider', { handler: aHandler(), ...props });
}

interface TemplateResource {
  readonly Type: string;
  readonly Properties: Record<string, unknown>;
  readonly DependsOn?: string[];
  readonly Condition?: string;
}

const synthesized = new WeakMap<Stack, Record<string, TemplateResource>>();

/** All resources of a stack, by logical ID. The first call synthesizes the stack, so finish defining it first. */
export function getResources(stack: Stack): Record<string, TemplateResource> {
  const resources = synthesized.get(stack) ?? Template.fromStack(stack).toJSON().Resources;
  synthesized.set(stack, resources);
  return resources;
}

/** The types of a stack's resources, sorted, as often as they occur. */
export function listTypes(stack: Stack): string[] {
  return Object.values(getResources(stack))
    .map((resource) => resource.Type)
    .sort();
}

/** The logical IDs of the resources that `logicalId` depends on by `DependsOn`. */
export function listDependsOn(stack: Stack, logicalId: string): string[] {
  return getResources(stack)[logicalId]?.DependsOn ?? [];
}

/** The logical IDs of all resources that CloudFormation creates before `logicalId`, and deletes after it. */
export function listCreatedBefore(stack: Stack, logicalId: string): string[] {
  const resources = getResources(stack);
  const found = new Set([logicalId]);
  for (const id of found) {
    // A logical ID in any other string is no dependency, such as that in the tag of an emptier's bucket.
    const referenced = JSON.stringify(resources[id]).match(/(?<="Ref":"|"Fn::GetAtt":\[")\w+/g) ?? [];
    for (const name of [...referenced, ...listDependsOn(stack, id)]) if (name in resources) found.add(name);
  }
  return [...found].slice(1);
}

/** The one resource of a type: its logical ID and properties. */
export function theOne(stack: Stack, type: string, idPattern = /^/): [string, Record<string, any>] {
  const found = Object.entries(getResources(stack)).filter(
    ([id, resource]) => resource.Type === type && idPattern.test(id),
  );
  const [entry] = found;
  if (entry === undefined || found.length > 1) throw new Error(`expected one ${type}, got ${found.length}`);
  return [entry[0], entry[1].Properties];
}

/** Returns the message of the error that a function throws. */
export function captureMessage(fails: () => unknown): string {
  try {
    fails();
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
  throw new Error('expected an error, got none');
}
