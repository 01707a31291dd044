/** After `keepLogicalIds`, each resource is as it was, or has the error `notKept`. */
import * as fs from 'node:fs';
import * as path from 'node:path';
import * as cdk from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { APPS, type Declare, ENV } from './l2-apps';
import { Things } from '../../../../src';
import { toMembers } from '../../../../src/contract/values';
import { anApp } from '../../support';

const NOT_KEPT = 'cdk-custom-resource-kit:notKept';
const HARMLESS_TYPES = ['AWS::Lambda::Permission', 'AWS::ApiGateway::Deployment'];
const TAGS = /^(?:\w*Tags|TagSpecifications)$/;
const REFERENCES = ['Ref', 'Fn::GetAtt', 'Fn::ImportValue', 'Fn::GetStackOutput'];

interface Resource {
  readonly path: string;
  /** Its logical ID, its type and its properties, without tags and references. */
  readonly definition: string;
  readonly error?: string;
}

function synth(declare: (stack: cdk.Stack) => unknown, props: cdk.StackProps = {}): Resource[] {
  const app = anApp();
  declare(new cdk.Stack(app, 'Shop', { env: ENV, ...props }));

  const assembly = app.synth();
  const messages = assembly.stacksRecursively.flatMap((stack) => stack.messages);
  const errors = messages.filter(({ level }) => level === 'error');
  const resources = app.node.findAll().filter((one) => cdk.CfnResource.isCfnResource(one));
  return resources.map((resource) => ({
    path: resource.node.path,
    definition: HARMLESS_TYPES.includes(resource.cfnResourceType) ? 'harmless' : readDefinition(resource),
    error: errors.find(({ id }) => id === `/${resource.node.path}`)?.entry.data?.toString(),
  }));
}

function readDefinition({ stack, logicalId }: cdk.CfnResource): string {
  const file = path.join(cdk.Stage.of(stack)?.outdir ?? '', stack.templateFile);
  const id = String(stack.resolve(logicalId));
  const { Type, Properties } = JSON.parse(fs.readFileSync(file, 'utf8')).Resources[id];

  // A nested stack's properties are the hash of its template, whose resources are compared, and references.
  const properties: unknown = Type === 'AWS::CloudFormation::Stack' ? {} : Properties;
  return JSON.stringify([id, Type, properties], omitHarmless);
}

function omitHarmless(key: string, value: unknown): unknown {
  if (TAGS.test(key)) return undefined;
  // Any change of this is a new version, which replaces instances.
  if (key === 'LaunchTemplateData') return JSON.stringify(value, (inner, one) => omitHarmless(`${inner} counts`, one));
  return REFERENCES.some((name) => toMembers(value)[name] !== undefined) ? 'reference' : value;
}

function keep<Scope extends Construct>(scope: Scope, oldPath: string): Scope {
  Things.of(scope).keepLogicalIds(oldPath);
  return scope;
}

/** Declares constructs in the scope `New`, and then calls `keepLogicalIds`, as the manual does. */
const rename =
  (declare: Declare, oldPath = 'Old') =>
  (stack: cdk.Stack): Construct => {
    const scope = new Construct(stack, 'New');
    declare(scope);
    return keep(scope, oldPath);
  };

const listReported = (resources: Resource[]): string[] => resources.filter((one) => one.error).map((one) => one.path);
const listDefinitions = (resources: Resource[]): string[] => resources.map(({ definition }) => definition).sort();
const aTopic = (scope: Construct, id = 'Events') => new cdk.aws_sns.Topic(scope, id, { fifo: true });
const addReader = (scope: Construct, value: unknown) =>
  new cdk.CfnResource(scope, 'Reader', { type: 'Acme::Any::Reader', properties: { Value: value } });

describe.each([
  ['a rename', 'Old'],
  ['a new parent', ''],
])('after %s, exactly the resources that differ have notKept', (_, oldPath) => {
  test.each(Object.entries(APPS))('%s', (_name, declare) => {
    const before = synth((stack) => declare(oldPath === '' ? stack : new Construct(stack, oldPath)));
    const after = synth(rename(declare, oldPath));

    const deployed = listDefinitions(before);
    const differing = after.filter(({ definition }) => !deployed.includes(definition));
    expect(listReported(after)).toEqual(differing.map((one) => one.path));
    expect(after).toHaveLength(before.length);
  });
});

test('the error names the property, the new path and the old one', () => {
  expect(synth(rename(aTopic)).map(({ error }) => error)).toEqual([
    "keepLogicalIds cannot keep this resource's TopicName, which the new path Shop/New/Events determines, so " +
      'CloudFormation may replace the resource. Declare the construct with its old scope and ID, so that this path is ' +
      'Shop/Old/Events again. If the resource is new, is already deployed with this value, or may be replaced, ' +
      `acknowledge this instead. To deploy it as it is, call acknowledgeWarning("${NOT_KEPT}") on the Annotations of ` +
      'this construct.',
  ]);
});

describe.each(['instance', 'database instance', 'backup vault', 'event source in another stack'])('%s', (name) => {
  test.each(['Old', ''])('is as it was with its old scope "%s", while the rest stays renamed', (oldPath) => {
    const declare = APPS[name]!;
    const before = synth((stack) => {
      const old = oldPath === '' ? stack : new Construct(stack, oldPath);
      declare(old);
      new cdk.aws_sqs.Queue(old, 'Rest');
    });

    const remedied = synth((stack) => {
      declare(oldPath === '' ? stack : new Construct(stack, oldPath));
      rename((scope) => new cdk.aws_sqs.Queue(scope, 'Rest'), oldPath)(stack);
    });

    expect(listReported(remedied)).toEqual([]);
    expect(listDefinitions(remedied)).toEqual(listDefinitions(before));
  });
});

test.each<[string, (topic: Construct) => Construct, string[]]>([
  ['the construct', (topic) => topic, ['Shop/New/Alerts/Resource']],
  ['a parent', (topic) => topic.node.scope!, []],
  ['the stack', (topic) => cdk.Stack.of(topic), []],
])('the error can be acknowledged on %s', (_, select, remaining) => {
  const declare: Declare = (scope) => {
    cdk.Annotations.of(select(aTopic(scope))).acknowledgeWarning(NOT_KEPT);
    aTopic(scope, 'Alerts');
  };

  expect(listReported(synth(rename(declare)))).toEqual(remaining);
});

test.each<[string, (scope: Construct) => unknown]>([
  ['the path in a sentence', ({ node }) => `Created by ${node.path}.`],
  ['the path after a prefix', ({ node }) => `/logs/${node.path}`],
  ['the path before a suffix', ({ node }) => `/${node.path}/url`],
  ['the start of the address', ({ node }) => `shop-${node.addr.slice(0, 8)}`],
  ['the end of the address', ({ node }) => [{ name: `shop-${node.addr.slice(-8)}` }]],
  ['the unique ID', (scope) => cdk.Names.uniqueId(scope)],
  ['the unique name', (scope) => cdk.Names.uniqueResourceName(scope, {})],
])('a property with %s is reported', (_, derive) => {
  const resources = synth(
    rename((scope) => addReader(scope, derive(scope))),
    { stackName: 'production' },
  );

  expect(listReported(resources)).toEqual(['Shop/New/Reader']);
});

test('a property that is a path with a space is reported', () => {
  const resources = synth((stack) => addReader(stack, keep(new Construct(stack, 'All users'), 'Old').node.path));

  expect(listReported(resources)).toEqual(['Shop/Reader']);
});

test.each<[string, (stack: cdk.Stack) => unknown]>([
  ['a call with the present path', (stack) => keep(aTopic(stack), 'Events')],
  ['a new parent with the ID Default', (stack) => aTopic(keep(new Construct(stack, 'Default'), ''))],
  ['a sibling whose ID is longer', (stack) => addReader(rename(() => {})(stack), 'Shop/Newsletter')],
  ['an ID that was longer', (stack) => keep(new cdk.aws_sqs.CfnQueue(stack, 'Jobs'), 'JobsOfShop')],
  ['an ID with a token', rename((scope) => new Construct(scope, `For${cdk.Aws.REGION}`))],
  ["an asset's hash", rename((scope) => addReader(scope, `${scope.node.addr.padEnd(64, '0')}.zip`))],
  ['a long run of slashes', rename((scope) => addReader(scope, '/'.repeat(16_000)))],
  ['a version that follows the call', (stack) => APPS['function with an alias']!(rename(() => {})(stack))],
])('%s is not reported', (_, declare) => {
  expect(listReported(synth(declare))).toEqual([]);
});

test('a renamed nested stack has the error on what is named after it', () => {
  const resources = synth((stack) => aTopic(keep(new cdk.NestedStack(stack, 'Storage'), 'Data')));

  expect(resources.flatMap(({ error }) => error ?? [])).toEqual([expect.stringContaining('is Shop/Data/Events again')]);
});

test('a stage that is synthesized early gets the error, and freezes no value outside it', () => {
  let value = 'early';

  const resources = synth((shop) => {
    addReader(shop, cdk.Lazy.string({ produce: () => value }));
    const stage = new cdk.Stage(shop.node.root, 'Production');
    rename(aTopic)(new cdk.Stack(stage, 'Shop'));
    stage.synth();
    value = 'late';
  });

  expect(listReported(resources)).toEqual(['Production/Shop/New/Events/Resource']);
  expect(resources[0]?.definition).toContain('late');
});

test('a lazy value has what the last aspect of a later stack adds', () => {
  let value = 'early';

  const [reader] = synth((shop) => {
    rename((scope) => addReader(scope, cdk.Lazy.string({ produce: () => value })))(shop);
    const later = new cdk.Stack(shop.node.root, 'Later');
    cdk.Aspects.of(later).add({ visit: () => (value = 'late') }, { priority: cdk.AspectPriority.READONLY });
  });

  expect(reader?.definition).toContain('late');
});

test('more calls do not render a resource more often', () => {
  const countRenderings = (calls: number): number => {
    const produce = jest.fn(() => 'a');
    synth((stack) => {
      addReader(stack, cdk.Lazy.uncachedString({ produce }));
      for (let at = 0; at < calls; at++) keep(new Construct(stack, `New${at}`), `Old${at}`);
    });
    return produce.mock.calls.length;
  };

  expect(countRenderings(20)).toBe(countRenderings(1));
});
