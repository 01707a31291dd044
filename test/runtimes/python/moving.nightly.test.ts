/**
 * Moves resources that crhelper, `cfnresponse` and aws-cdk-lib's `Provider` have deployed: behind a `RelayProvider`, and
 * to a new handler in either language.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CustomResource, Duration, Stack } from 'aws-cdk-lib';
import { CfnFunction, Code, Function, LayerVersion, Runtime } from 'aws-cdk-lib/aws-lambda';
import { Provider } from 'aws-cdk-lib/custom-resources';
import { PYTHON } from './support';
import { ProviderHandler, RelayProvider, ResourceProvider, TypedCustomResource } from '../../../src';
import { CRHELPER_LAYER } from '../../local/custom-resources/cases';
import { findProviderLogicalIds, move, synthesize } from '../../local/support/move';

const folder = mkdtempSync(join(tmpdir(), 'moving-'));
afterAll(() => rmSync(folder, { recursive: true }));

const NOTE = `import os
def note(text):
    with open(os.environ["FILE"], "a") as file: file.write(text + "\\n")
`;
const CFN_RESPONSE = `${NOTE}import cfnresponse
def handler(event, context):
    note("old " + event["RequestType"])
    cfnresponse.send(event, context, cfnresponse.SUCCESS, {}, "bob")`;
const CRHELPER = `${NOTE}from crhelper import CfnResource
helper = CfnResource()
@helper.create
@helper.update
@helper.delete
def work(event, context):
    note("old " + event["RequestType"])
    return "bob"
def handler(event, context):
    helper(event, context)`;
const RETURNS = `${NOTE}def handler(event, context):
    note(event["RequestType"] + " " + event["PhysicalResourceId"])
    return {"Status": "SUCCESS"}`;

/** Behind aws-cdk-lib's `Provider`. */
const ON_EVENT = `${NOTE}def handler(event, context):
    note("old " + event["RequestType"])
    return {"PhysicalResourceId": "bob"}`;

const ofUser = { resourceType: 'Custom::User', properties: { Name: 'bob', Size: 5 } };
const itself = (handler: Function) => handler.functionArn;

function aFunction(stack: Stack, id: string, code: string, FILE: string): Function {
  return new Function(stack, id, {
    code: Code.fromInline(code),
    handler: 'index.handler',
    runtime: Runtime.PYTHON_3_13,
    timeout: Duration.seconds(30),
    environment: { FILE },
    layers: [LayerVersion.fromLayerVersionArn(stack, `${id}Layer`, CRHELPER_LAYER)],
  });
}

test.each([
  ['cfn-response', CFN_RESPONSE, itself],
  ['crhelper', CRHELPER, itself],
  [
    'Provider',
    ON_EVENT,
    (onEventHandler: Function) => new Provider(onEventHandler.stack, 'Old', { onEventHandler }).serviceToken,
  ],
])('%s: the thing stays, whether the move succeeds or is rolled back', async (name, code, serviceToken) => {
  const FILE = join(folder, name);
  const before = synthesize((stack) => {
    new CustomResource(stack, 'User', {
      ...ofUser,
      serviceToken: serviceToken(aFunction(stack, 'Handler', code, FILE)),
    });
  }, 'before');
  const after = synthesize((stack) => {
    const handler = aFunction(stack, 'Handler', RETURNS, FILE);
    const { defaultChild } = handler.node;
    if (defaultChild instanceof CfnFunction) {
      defaultChild.overrideLogicalId(String(findProviderLogicalIds(before).User));
    }
    new TypedCustomResource(stack, 'User', {
      ...ofUser,
      provider: new RelayProvider(stack, 'Provider', { handler, withoutAlias: true }),
    });
  }, 'after');

  expect(await move(before, [after], { lambda: { python: PYTHON } })).toEqual([
    'CREATE_COMPLETE',
    'UPDATE_ROLLBACK_COMPLETE',
    'UPDATE_COMPLETE',
    'DELETE_COMPLETE',
  ]);
  expect(readFileSync(FILE, 'utf8').trim().split('\n')).toEqual([
    'old Create',
    'Update bob',
    'old Update',
    'Update bob',
    'Delete bob',
  ]);
});

describe('a handler that is rewritten, and returns the name from every Update', () => {
  /** Each line of the file is a change to a thing. */
  const SERVICE = `${NOTE}def put(properties): note(properties["Name"] + " has the size " + str(properties["Size"]))
def drop(properties): note(properties["Name"] + " is deleted")
def choose_id(properties): return properties["Name"] if properties["Name"].endswith("named") else None
`;
  const OLD = {
    crhelper: `${SERVICE}from crhelper import CfnResource
helper = CfnResource(sleep_on_delete=0)
@helper.create
@helper.update
def work(event, context):
    put(event["ResourceProperties"])
    return choose_id(event["ResourceProperties"])
helper.delete(lambda event, context: drop(event["ResourceProperties"]))
def handler(event, context):
    helper(event, context)`,
    // It passes on the current ID, as docs/operate/moving-from-aws-cdk-lib.md advises.
    cfnresponse: `${SERVICE}import cfnresponse
def handler(event, context):
    (drop if event["RequestType"] == "Delete" else put)(event["ResourceProperties"])
    cfnresponse.send(event, context, cfnresponse.SUCCESS, {}, choose_id(event["ResourceProperties"]) or event.get("PhysicalResourceId"))`,
    Provider: `${SERVICE}def handler(event, context):
    (drop if event["RequestType"] == "Delete" else put)(event["ResourceProperties"])
    return {"PhysicalResourceId": choose_id(event["ResourceProperties"])}`,
  };
  const IN_PYTHON = (...names: string[]) => `${SERVICE}from custom_resource_kit import Handler, Result
handler = Handler(replace_on=["Name"])
${names.map((name) => `@handler.${name}`).join('\n')}
def work(request):
    put(request.properties)
    return Result(physical_resource_id=request.properties["Name"])
handler.delete(lambda request: drop(request.properties))`;
  const IN_TYPESCRIPT = (...names: string[]) => `import { appendFileSync } from 'node:fs';
import { defineHandler } from ${JSON.stringify(join(__dirname, '../../../lambda/runtime'))};
const note = (text) => appendFileSync(process.env.FILE, text + '\\n');
const work = ({ properties: { Name, Size } }) => (note(Name + ' has the size ' + Size), { physicalResourceId: Name });
export const handler = defineHandler({
  ${names.map((name) => `${name}: work,`).join(' ')}
  replaceOn: ['Name'],
  read: ({ properties }) => ({ properties }),
  delete: ({ properties }) => note(properties.Name + ' is deleted'),
});`;
  const write = (file: string, code: string): string => {
    const entry = join(mkdtempSync(join(folder, 'handler-')), file);
    writeFileSync(entry, code);
    return entry;
  };
  const NEW = Object.entries({
    PythonApply: ProviderHandler.fromPython(write('index.py', IN_PYTHON('apply'))),
    PythonUpdate: ProviderHandler.fromPython(write('index.py', IN_PYTHON('create', 'update'))),
    TypeScriptApply: ProviderHandler.fromEntry(write('index.ts', IN_TYPESCRIPT('apply'))),
    TypeScriptUpdate: ProviderHandler.fromEntry(write('index.ts', IN_TYPESCRIPT('create', 'update'))),
  });
  const listNames = (id: string): string[] => [`${id}generated`, `${id}named`];
  const declare = (Name: string, Size: number) => ({ resourceType: 'Custom::User', properties: { Name, Size } });

  test.each(Object.entries(OLD))('from %s: each thing is only deleted with its stack', async (library, code) => {
    const FILE = join(folder, `rewritten-${library}`);
    const before = synthesize((stack) => {
      for (const [id] of NEW) {
        const handler = aFunction(stack, `${id}Handler`, code, FILE);
        const { serviceToken } =
          library === 'Provider'
            ? new Provider(stack, id, { onEventHandler: handler })
            : { serviceToken: itself(handler) };
        for (const name of listNames(id)) new CustomResource(stack, name, { ...declare(name, 1), serviceToken });
      }
    }, 'before');
    const after = (size: number) =>
      synthesize((stack) => {
        for (const [id, handler] of NEW) {
          const serviceTokenLogicalId = findProviderLogicalIds(before)[`${id}named`];
          const provider = new ResourceProvider(stack, `${id}Provider`, {
            handler,
            environment: { FILE },
            serviceTokenLogicalId,
          });
          for (const name of listNames(id)) new TypedCustomResource(stack, name, { ...declare(name, size), provider });
        }
      }, 'after');

    expect(await move(before, [after(1), after(2)], { lambda: { python: PYTHON } })).toEqual([
      'CREATE_COMPLETE',
      'UPDATE_ROLLBACK_COMPLETE',
      'UPDATE_COMPLETE',
      'UPDATE_COMPLETE',
      'DELETE_COMPLETE',
    ]);
    const changes = readFileSync(FILE, 'utf8').split('\n');
    for (const name of NEW.flatMap(([id]) => listNames(id))) {
      // The Create, the first move, its rollback, the second move, the Update and the Delete.
      expect(changes.filter((change) => change.startsWith(`${name} `))).toEqual([
        ...[1, 1, 1, 1, 2].map((size) => `${name} has the size ${size}`),
        `${name} is deleted`,
      ]);
    }
  });
});
