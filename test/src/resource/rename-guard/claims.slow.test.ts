/** Which edits of an app the guard rejects, judged by the responder's rule on real templates. */
import * as path from 'node:path';
import {
  aws_sqs as sqs,
  CfnParameter,
  CfnResource,
  Fn,
  NestedStack,
  RemovalPolicy,
  type Stack,
  Token,
} from 'aws-cdk-lib';
import * as z from 'zod';
import { addSetting, addThing, aShop, type Declare, findGuard, getProvider, isRejected, readClaims } from './support';
import * as kit from '../../../../src';
import { defineResource } from '../../../../src/contract';
import { defineConstruct } from '../../../../src/typed';
import { getDefaultChild } from '../../../support/default-child';
import { aFolder, aProject, removeTemporaryFolders } from '../../support';

afterAll(removeTemporaryFolders);

type Name = (stack: Stack) => unknown;

const parameter = (stack: Stack, id = 'Name'): string => new CfnParameter(stack, id).valueAsString;
const custom = (stack: Stack, id: string): string =>
  new CfnResource(stack, id, { type: 'AWS::CloudFormation::CustomResource' }).ref;
const globalTable = (stack: Stack, id: string) =>
  new CfnResource(stack, id, { type: 'AWS::DynamoDB::GlobalTable', properties: { TableName: 'orders' } });
const queue = (stack: Stack, id: string, queueName?: string) => new sqs.CfnQueue(stack, id, { queueName });

const attribute = (stack: Stack, id: string, name: string): string =>
  new CfnResource(stack, id, { type: 'AWS::EC2::Subnet' }).getAtt(name).toString();

function renameQueue(stack: Stack): string {
  const renamed = queue(stack, 'Renamed');
  renamed.overrideLogicalId('Orders');
  return renamed.ref;
}

const DIFFERENT: Record<string, [Name, Name]> = {
  strings: [() => 'bob', () => 'alice'],
  numbers: [() => 1, () => 2],
  'addresses with the same digits': [() => '10.0.1.11', () => '10.0.11.1'],
  'text beside the account': [(stack) => `bob-${stack.account}`, (stack) => `alice-${stack.account}`],
  'text in Fn::Sub': [() => Fn.sub('bob-${AWS::Region}'), () => Fn.sub('alice-${AWS::Region}')],
  'references to two AWS resources': [(stack) => queue(stack, 'Orders').ref, (stack) => queue(stack, 'Bills').ref],
  'references to two named resources': [(stack) => queue(stack, 'A', 'q').ref, (stack) => queue(stack, 'B', 'r').ref],
  'the ARNs of two AWS resources': [(stack) => queue(stack, 'A').attrArn, (stack) => queue(stack, 'B').attrArn],
  'the IDs of two subnets': [
    (stack) => attribute(stack, 'A', 'SubnetId'),
    (stack) => attribute(stack, 'B', 'SubnetId'),
  ],
  'other text before other expressions': [(stack) => `reader-${stack.region}`, () => 'writer-eu-west-1'],
  'other text after other expressions': [
    (stack) => `${parameter(stack)}/r`,
    (stack) => `${parameter(stack, 'Other')}/w`,
  ],
  'objects with one other member': [(stack) => ({ in: stack.region, id: 1 }), (stack) => ({ in: stack.region, id: 2 })],
};

const MAYBE_EQUAL: Record<string, [Name, Name]> = {
  'equal strings': [() => 'bob', () => 'bob'],
  spellings: [() => 'www.example.com', () => ' WWW.example.com.'],
  'a number and its string': [() => 5, () => '5'],
  'a value and a default': [() => 'bob', () => undefined],
  'a string and a parameter': [() => 'bob', parameter],
  'an expression and its value': [(stack) => `Bob-${stack.region}-db.`, () => 'bob-eu-west-1-DB'],
  'two parameters': [parameter, (stack) => parameter(stack, 'Other')],
  'two imports': [() => Fn.importValue('one'), () => Fn.importValue('other')],
  'two dynamic references': [() => '{{resolve:ssm:one}}', () => '{{resolve:ssm:other}}'],
  'attributes of two resources': [(stack) => queue(stack, 'A').getAtt('X'), (stack) => queue(stack, 'B').getAtt('X')],
  'the VPCs of two subnets': [(stack) => attribute(stack, 'A', 'VpcId'), (stack) => attribute(stack, 'B', 'VpcId')],
  'an ARN, and its ID behind text': [
    (stack) => attribute(stack, 'A', 'Arn'),
    (stack) => `arn:aws:ec2:eu-west-1:111122223333:subnet/${attribute(stack, 'A', 'Id')}`,
  ],
  'the ARNs of two resources with one name': [
    (stack) => queue(stack, 'A', 'q').attrArn,
    (stack) => queue(stack, 'B', 'q').attrArn,
  ],
  'the ARNs of two global tables with one name': [
    (stack) => globalTable(stack, 'A').getAtt('Arn'),
    (stack) => globalTable(stack, 'B').getAtt('Arn'),
  ],
  'the ARNs of two custom resources': [
    (stack) => [custom(stack, 'One'), Fn.getAtt('One', 'Arn')][1],
    (stack) => [custom(stack, 'Other'), Fn.getAtt('Other', 'Arn')][1],
  ],
  'references to two custom resources': [(stack) => custom(stack, 'One'), (stack) => custom(stack, 'Other')],
  'a reference to a resource that keeps its logical ID': [(stack) => queue(stack, 'Orders').ref, renameQueue],
  'references to two resources with one name': [
    (stack) => queue(stack, 'A', 'q').ref,
    (stack) => queue(stack, 'B', 'q').ref,
  ],
  'references to one resource with two names': [
    (stack) => queue(stack, 'A', 'q').ref,
    (stack) => queue(stack, 'A', 'r').ref,
  ],
  'one expression in two spellings': [(stack) => `bob-${stack.region}`, () => Fn.sub('bob-${AWS::Region}')],
  'lists in another order': [() => ['a', 'b'], () => ['b', 'a']],
  'objects with a further member': [() => ({ id: 1 }), () => ({ id: 1, zone: 'a' })],
};

const swap = ([old, now]: [Name, Name]): boolean =>
  isRejected(
    (stack) => addThing(stack, 'Old', old(stack)),
    (stack) => addThing(stack, 'New', now(stack)),
  );

test.each(Object.entries(DIFFERENT))('a resource can replace another if their names are %s', (_, names) => {
  expect(swap(names)).toBe(false);
});

test.each(Object.entries(MAYBE_EQUAL))('a resource cannot replace another if their names are %s', (_, names) => {
  expect(swap(names)).toBe(true);
});

const RETAIN = { removalPolicy: RemovalPolicy.RETAIN };
const UNNAMED = { namedBy: undefined };
const NO_PROPERTY = { namedBy: ['title'] };

const bob =
  (id: string, props: Partial<kit.TypedCustomResourceProps> = {}): Declare =>
  (stack) =>
    addThing(stack, id, 'bob', props);
const things =
  (names: readonly string[], props: Partial<kit.TypedCustomResourceProps> = {}): Declare =>
  (stack) =>
    names.map((name, index) => addThing(stack, `Item${index}`, name, props));
const arns =
  (...ids: string[]): Declare =>
  (stack) =>
    ids.map((id, index) => addThing(stack, `Item${index}`, queue(stack, id).attrArn));
const settings =
  (names: readonly string[], props: kit.AwsCallProps = {}): Declare =>
  (stack) =>
    names.map((name, index) => addSetting(stack, `Item${index}`, name, props));
const theme =
  (id: string, props: kit.AwsCallProps = {}): Declare =>
  (stack) =>
    addSetting(stack, id, 'theme', props);
const nested =
  (declare: Declare, id = 'Data'): Declare =>
  (stack) => [getProvider(stack), declare(new NestedStack(stack, id))];

const EDITED = { onUpdate: { service: 'SSM', action: 'putParameter', parameters: { Name: 'theme', Value: 'off' } } };
const OTHER_DELETE = { onDelete: { service: 'SSM', action: 'deleteParameters', parameters: { Names: ['theme'] } } };

/** Two resources of one provider, each with one name. */
const twoTypes =
  (user: unknown, zone: unknown, { id = 'Zone', type = 'Custom::Zone', name = 'zone' } = {}): Declare =>
  (stack) => [
    addThing(stack, 'User', user),
    addThing(stack, id, '', { resourceType: type, properties: { [name]: zone }, namedBy: [name] }),
  ];
const ONE_TYPE = { type: 'Custom::Thing' };

/** Another stack's values, as strong and as weak references write them. */
const STRONG = ['Orders', 'Users'].map((name) => Fn.importValue(name));
const WEAK = ['Orders', 'Users'].map((OutputName) => Token.asString({ 'Fn::GetStackOutput': { OutputName } }));
const apart =
  ([first = '', second = '']: readonly string[]): Declare =>
  (stack) => [addSetting(stack, 'First', first), addSetting(new NestedStack(stack, 'Data'), 'Second', second)];

/** Its identity cannot be compared with another's. */
const conditional =
  (id: string, props: kit.AwsCallProps = {}): Declare =>
  (stack) => {
    const Name = parameter(stack, `${id}Name`);
    const onCreate = { service: 'SSM', action: 'putParameter', parameters: { Name, Value: 'on' } };
    return addSetting(stack, id, Name, { onCreate, overwrite: undefined, ...props });
  };
const UNCONDITIONAL = { onCreate: undefined, overwrite: true };

const REJECTED: Record<string, [Declare, Declare]> = {
  'a rename with a new type': [bob('Old'), bob('New', { resourceType: 'Custom::Other' })],
  'a rename with a new provider': [bob('Old'), (stack) => bob('New', { provider: getProvider(stack, 'New') })(stack)],
  'a move into a nested stack': [bob('Bob'), nested(bob('Bob'))],
  'a renamed nested stack': [nested(bob('Bob')), nested(bob('Bob'), 'Other')],
  'a swap without known names': [bob('Bob', UNNAMED), (stack) => addThing(stack, 'Alice', 'alice', UNNAMED)],
  'a rename in which only the old resource is retained': [bob('Old', RETAIN), bob('New')],
  'a rename whose rollback is not retained': [
    bob('Old', RETAIN),
    bob('New', { removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE }),
  ],
  'a shortened numbered list': [things(['a', 'b']), things(['b'])],
  'a shortened list without known names': [things(['a', 'b'], UNNAMED), things(['b'], UNNAMED)],
  'a reordered list without known names': [things(['a', 'b'], UNNAMED), things(['b', 'a'], UNNAMED)],
  'an insertion into a list without known names': [things(['a'], UNNAMED), things(['z', 'a'], UNNAMED)],
  'a reordered list whose names are no properties': [things(['a', 'b'], NO_PROPERTY), things(['b', 'a'], NO_PROPERTY)],
  'a shortened numbered list of attributes': [arns('A', 'B'), arns('B')],
  'a reordered list that loses its policy': [things(['a', 'b'], RETAIN), things(['b', 'a'])],
  'a renamed call with an edit': [theme('Old'), theme('New', EDITED)],
  'a renamed call with another onDelete': [theme('Old'), theme('New', OTHER_DELETE)],
  'a renamed call with a longer identity': [theme('Old'), theme('New', { identity: ['ssm', 'theme'] })],
  'a call that moves into a nested stack': [theme('Theme'), nested(theme('Theme'))],
  "a handler's resources whose references become weak": [things(STRONG), things(WEAK)],
  'calls in two templates whose references become weak': [apart(STRONG), apart(WEAK)],
  'a shortened list of calls whose references become weak': [settings(STRONG), settings(WEAK.slice(1))],
  "two types, of which one gets the other's name": [twoTypes('bob', 'east'), twoTypes('alice', 'bob')],
  'two types, of which one gets an unknown name': [twoTypes('bob', 'east'), twoTypes('alice', STRONG[0])],
  'two types, of which one is renamed': [twoTypes('bob', 'east'), twoTypes('alice', 'west', { id: 'New' })],
  'one type with two naming properties': [twoTypes('bob', 'east', ONE_TYPE), twoTypes('alice', 'west', ONE_TYPE)],
  'a conditional call for one that overwrites': [conditional('Old'), conditional('New', UNCONDITIONAL)],
  'a swap of conditional calls with deleteUnknown': [conditional('Old'), conditional('New', { deleteUnknown: true })],
};

const ACCEPTED: Record<string, [Declare, Declare]> = {
  'an addition': [things(['a'], UNNAMED), things(['a', 'b'], UNNAMED)],
  'a removal': [things(['a', 'b'], UNNAMED), things(['a'], UNNAMED)],
  'edits beside an addition': [things(['a', 'b'], UNNAMED), things(['c', 'd', 'e'], UNNAMED)],
  'an edit beside a removal': [things(['a', 'b'], UNNAMED), things(['c'], UNNAMED)],
  'a replacement': [things(['a', 'b']), things(['c', 'd'])],
  'the declaration of names': [things(['a', 'b'], UNNAMED), things(['a', 'b'])],
  'a rename of a retained resource': [bob('Old', RETAIN), bob('New', RETAIN)],
  'a rename that keeps the logical ID': [
    bob('Old'),
    (stack) => getDefaultChild(addThing(stack, 'New', 'bob'), CfnResource).overrideLogicalId('Old'),
  ],
  'a swap with another type and provider': [
    bob('Old'),
    (stack) => bob('New', { provider: getProvider(stack, 'New'), resourceType: 'Custom::Other' })(stack),
  ],
  'a call that is renamed unchanged': [theme('Old'), theme('New')],
  'a renamed call with a new rerunOn': [theme('Old', { rerunOn: ['1'] }), theme('New', { rerunOn: ['2'] })],
  'a renamed call with a further output': [
    theme('Old'),
    (stack) => addSetting(stack, 'New', 'theme').getResponseField('Tier'),
  ],
  'a reordered list of calls': [settings(['a', 'b', 'c']), settings(['c', 'a'])],
  'a swap of calls with other identities': [theme('Theme'), (stack) => addSetting(stack, 'Font', 'font')],
  'calls whose references become weak': [settings(STRONG), settings(WEAK)],
  'new names for two types': [twoTypes('bob', 'east'), twoTypes('alice', 'west')],
  'a swap of conditional calls': [conditional('Old'), conditional('New')],
};

test.each(Object.entries(REJECTED))('the guard rejects %s', (_, [before, after]) => {
  expect(isRejected(before, after)).toBe(true);
});

test.each(Object.entries(ACCEPTED))('the guard accepts %s', (_, [before, after]) => {
  expect(isRejected(before, after)).toBe(false);
});

test('a logical ID or a name that is called Ref does not become a reference', () => {
  const claims = readClaims((stack) =>
    addThing(stack, 'Ref', '', { properties: { Ref: 'a', b: 1 }, namedBy: ['Ref'] }),
  );

  expect([Object.keys(claims), Object.keys(claims['/Ref'].names)]).toEqual([['/Ref'], ['/Ref']]);
});

test('the digests are frozen, because an Update compares those of two versions', () => {
  const claims = readClaims((stack) => [
    addThing(stack, 'Bob', `bob-${stack.account}`),
    bob('Plain', UNNAMED)(stack),
    theme('Theme')(stack),
  ]);

  expect(claims).toMatchInlineSnapshot(`
{
  "/Bob": {
    "kinds": [
      "Custom::Thing",
      "849408e0",
    ],
    "names": {
      "/name": "fe356524:616b7960:616b7960:bob:",
    },
  },
  "/Plain": {
    "content": "91a73e71",
    "kinds": [
      "Custom::Thing",
      "849408e0",
    ],
  },
  "/ThemeBC285A62": {
    "handover": "8c6bea27",
    "kinds": [
      "ssm:putparameter",
      "ssm:deleteparameter",
    ],
    "names": {
      "/1of1": "4f53cda1:c86b39a0:c86b39a0:theme:theme",
    },
  },
}
`);
});

test('a second digest and a conditional creation are new members, which earlier responders do not read', () => {
  const claims = readClaims((stack) => [
    addThing(stack, 'Bob', queue(stack, 'Fast').attrArn),
    conditional('Call')(stack),
  ]);

  expect(Object.values(claims)).toMatchInlineSnapshot(`
[
  {
    "byAttribute": {
      "/name": "2b5b2383:82b22a60:82b22a60::",
    },
    "kinds": [
      "Custom::Thing",
      "849408e0",
    ],
    "names": {
      "/name": "722688f8:82b22a60:82b22a60::",
    },
  },
  {
    "creation": "Conditional",
    "handover": "0f02036f",
    "kinds": [
      "ssm:putparameter",
      "ssm:deleteparameter",
    ],
    "names": {
      "/1of1": "71de60e2:de793b45:de793b45::",
    },
  },
]
`);
});

describe('the list', () => {
  const withHandler =
    (handler: () => kit.ProviderHandler): Declare =>
    (stack) => {
      const provider = new kit.ResourceProvider(stack, 'Provider', { handler: handler() });
      addThing(stack, 'Bob', 'bob', { provider, ...UNNAMED });
    };
  const inNode = (call: string): Declare =>
    withHandler(() => {
      const code = `import * as kit from 'cdk-custom-resource-kit/runtime'; const f = () => {};
        export const handler = kit.${call};`;
      return kit.ProviderHandler.fromEntry(path.join(aProject({ 'main.js': code }), 'main.js'));
    });
  const inPython = (code: string, others: Record<string, string> = {}): Declare =>
    withHandler(() => kit.ProviderHandler.fromPython(path.join(aFolder({ 'index.py': code, ...others }), 'index.py')));
  const withContract =
    (more: { readonly neverShared?: boolean }): Declare =>
    (stack) => {
      const properties = z.object({ name: z.string() });
      const User = defineConstruct(
        defineResource({ resourceType: 'Custom::U', properties, replaceOn: ['name'], ...more }),
      );
      new User(stack, 'Bob', { provider: getProvider(stack), name: 'bob' });
    };

  test.each(
    Object.entries<[Declare, string[]]>({
      'a handler with replaceOn': [
        inNode("defineHandler({ apply: f, delete: f, read: f, replaceOn: ['name'] })"),
        ['name'],
      ],
      'a handler that every change replaces': [
        inNode("defineHandler({ create: f, update: 'replace', delete: f, read: f })"),
        [],
      ],
      'a handler with neverShared': [inNode('defineHandler({ apply: f, delete: f, neverShared: true })'), []],
      'a contract with neverShared': [withContract({ neverShared: true }), []],
      'a contract with a prebuilt handler': [withContract({}), ['name']],
      'a Python handler': [inPython('handler = Handler()\n@handler.delete\ndef remove(request): pass'), []],
      'a Python handler whose delete is in another file': [
        inPython('handler = Handler()', { 'x.py': 'h.delete(f)' }),
        [],
      ],
      'a Python function beside a named handler': [inPython('other = NamedHandler()\ndef handler(e, c): pass'), []],
      'a Python handler that is named only sometimes': [
        inPython('if A:\n    handler = NamedHandler()\nelse:\n    handler = wrap(other)'),
        [],
      ],
    }),
  )('has %s', (_, [declare, names]) => {
    expect(Object.keys(readClaims(declare)['/Bob'].names ?? {})).toEqual(names.map((name) => `/${name}`));
  });

  test.each(
    Object.entries<Declare>({
      'a named handler': inNode("defineNamedHandler({ find: f, apply: f, delete: f, replaceOn: ['name'] })"),
      'a handler without delete': inNode('defineHandler({ apply: f })'),
      'a handler with neverShared, but without delete': inNode('defineHandler({ apply: f, neverShared: true })'),
      'a named Python handler, with a BOM and CRLF': inPython('\ufeffhandler: H = kit.NamedHandler[P](\r\n)\r\n'),
      'a Python handler without delete': inPython('handler = Handler()'),
      'a call without onDelete': theme('Theme', { onDelete: undefined }),
      'a call with neverShared, but without onDelete': theme('Theme', {
        overwrite: false,
        neverShared: true,
        onDelete: undefined,
      }),
    }),
  )('omits %s, so the stack has no guard', (_, declare) => {
    expect(findGuard(aShop(declare))).toBeUndefined();
  });
});
