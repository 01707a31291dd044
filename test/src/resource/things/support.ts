/** Apps with each kind of handler, for the methods of `Things`. */
import * as path from 'node:path';
import { type App, type AppProps, Stack } from 'aws-cdk-lib';
import type { Construct } from 'constructs';
import * as kit from '../../../../src';
import type { ResolvedResource } from '../../../../src/private/template-graph';
import { aFunction } from '../../deploy-task/support';
import { aFolder, anApp } from '../../support';

const define = (call: string): string => `exports.handler = require('cdk-custom-resource-kit/runtime').${call};`;
const named = (more = ''): string =>
  define(`defineNamedHandler({ replaceOn: ['name'], ${more} find() {}, apply() {}, delete() {} })`);
const python = (call: string, ...methods: string[]): string =>
  [
    'from custom_resource_kit import Handler, NamedHandler',
    `handler = ${call}`,
    ...methods.map((method) => `@handler.${method}\ndef ${method}(*arguments): pass`),
  ].join('\n');

const SOURCES = {
  'marked.js': named(),
  'unmarked.js': named('hasMark: false,'),
  'applies.js': define('defineHandler({ apply() {} })'),
  'updates.js': define("defineHandler({ replaceOn: ['name'], create() {}, read() {}, update() {}, delete() {} })"),
  'overwrites.js': define('defineHandler({ apply() {}, delete() {} })'),
  'assigned.js': define('defineHandler({ neverShared: true, create() {}, update() {}, delete() {} })'),
  'replaces.js': define("defineHandler({ neverShared: true, create() {}, update: 'replace', read() {}, delete() {} })"),
  'marked.py': python('NamedHandler(dict, replace_on=["name"])', 'find', 'apply', 'delete'),
  'unmarked.py': python('NamedHandler(dict, replace_on=["name"], has_mark=False)', 'find', 'apply', 'delete'),
  'both.py': python('NamedHandler(dict, replace_on=["name"])\nother = NamedHandler(dict, has_mark=False)', 'delete'),
  'long.py': python('NamedHandler(\n    dict,\n    replace_on=("name",),\n    has_mark=False,\n)', 'delete'),
  'applies.py': python('Handler(dict)', 'apply'),
  'reads.py': python('Handler(dict)', 'create', 'update', 'read', 'delete'),
  'keeps.py': python('Handler(dict)', 'create', 'update'),
  'creates.py': python('Handler(dict)', 'create'),
};

export type Kind = keyof typeof SOURCES | 'imported' | 'relayed';

const entries = new Map<string, string>();

export function getHandler(kind: keyof typeof SOURCES): kit.ProviderHandler {
  const entry = entries.get(kind) ?? path.join(aFolder({ 'package.json': '{}', [kind]: SOURCES[kind] }), kind);
  entries.set(kind, entry);
  return kind.endsWith('.py') ? kit.ProviderHandler.fromPython(entry) : kit.ProviderHandler.fromEntry(entry);
}

export function getProvider(scope: Construct, kind: Kind): kit.IResourceProvider {
  if (kind === 'relayed') {
    return new kit.RelayProvider(scope, 'Relay', { handler: aFunction(Stack.of(scope), 'Relayed') });
  }
  if (kind !== 'imported') return kit.ResourceProvider.getOrCreate(scope, kind, { handler: getHandler(kind) });
  const serviceToken = `arn:aws:lambda:${Stack.of(scope).region}:111122223333:function:things`;
  return kit.ResourceProvider.fromResourceProviderAttributes(scope, 'Imported', { serviceToken });
}

export function aThing(
  scope: Construct,
  id: string,
  kind: Kind = 'marked.js',
  props: Partial<kit.TypedCustomResourceProps> = {},
): kit.TypedCustomResource {
  const provider = props.provider ?? getProvider(scope, kind);
  const required = { provider, resourceType: 'Custom::Thing', properties: { name: 'orders' } };
  return new kit.TypedCustomResource(scope, id, { ...required, ...props });
}

export interface Synthesized {
  /** By the name of the stack that the CLI shows them for, as `Shop: notMoved`. */
  readonly errors: string[];
  readonly warnings: string[];
  readonly dependencies: string[];
  readonly resources: Readonly<Record<string, ResolvedResource>>;
}

/** @param declare gets the stack `Shop`, which the result describes */
export function synth(declare: (shop: Stack, app: App) => unknown, props: AppProps = {}): Synthesized {
  const app = anApp(props);
  declare(new Stack(app, 'Shop'), app);

  const assembly = app.synth();
  const list = (wanted: string): string[] =>
    assembly.stacksRecursively.flatMap(({ stackName, messages }) =>
      messages
        .filter(({ level }) => level === wanted)
        .flatMap(({ entry }) => /cdk-custom-resource-kit:(?!mayTakeOver)(\w+)/.exec(String(entry.data))?.[1] ?? [])
        .map((id) => `${stackName}: ${id}`),
    );

  const shop = assembly.getStackByName('Shop');
  const dependencies = shop.dependencies.map(({ id }) => id).filter((id) => !id.endsWith('.assets'));
  return { errors: list('error'), warnings: list('warning'), dependencies, resources: shop.template.Resources ?? {} };
}
