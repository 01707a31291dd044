/** What `movedFrom`, `adopt` and `rerunOn` write into the template, and what they reject. */
import * as cdk from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { Construct } from 'constructs';
import { aThing, getProvider, type Kind, synth } from './support';
import * as kit from '../../../../src';
import { findCfnResource } from '../../../../src/resource/typed-custom-resource';
import { parseOutputNames } from '../../../../src/wire/declarations';
import { aFunction } from '../../deploy-task/support';
import { anApp, removeTemporaryFolders } from '../../support';

afterAll(removeTemporaryFolders);

const { Things } = kit;
const RETAIN = { removalPolicy: cdk.RemovalPolicy.RETAIN };
const RETAINED = { DeletionPolicy: 'Retain', UpdateReplacePolicy: 'Retain' };

function aCall(scope: Construct, props: kit.AwsCallProps = {}): kit.AwsCall {
  const call = (action: string) => ({ service: 'SSM', action, parameters: { Name: 'a' } });
  const calls = { onCreate: call('putParameter'), onDelete: call('deleteParameter') };
  return new kit.AwsCall(scope, 'Call', { identity: ['a'], resources: ['*'], ...calls, ...props });
}

const LOOKUP = { service: 'SSM', action: 'getParameter', parameters: { Name: 'a' } };

function aTask(scope: cdk.Stack, props: kit.DeployTaskProps = {}): kit.DeployTask {
  return new kit.DeployTask(scope, 'Task', { job: kit.Job.lambdaFunction(aFunction(scope)), ...props });
}

describe('movedFrom', () => {
  test.each<[kit.MovedFromOptions, string]>([
    [{ stackName: 'Old' }, '#from=Old/Orders'],
    [{ path: 'Sales' }, '#from=Shop/Sales'],
    [{ path: 'Users/Bob' }, '#from=Shop/UsersBob'],
    [{ stackName: 'Old', logicalId: 'Pinned' }, '#from=Old/Pinned'],
  ])('with %j names the predecessor', (options, entry) => {
    const { resources, errors } = synth((shop) => Things.of(aThing(shop, 'Orders')).movedFrom(options));

    expect([errors, resources.Orders?.Properties?.OutputNames]).toEqual([[], expect.stringContaining(entry)]);
  });

  test('on a parent names the logical ID that each resource had below the old path', () => {
    const declare = (scope: Construct) => ['Orders', 'Sales'].forEach((id) => aThing(scope, id));
    const before = synth((shop) => declare(new Construct(shop, 'Users')));

    const { resources } = synth((shop) => {
      Things.of(shop).movedFrom({ stackName: 'Old', path: 'Users' });
      declare(shop);
    });

    const oldIds = Object.keys(before.resources).filter((id) => id.startsWith('Users'));
    const entries = [resources.Orders, resources.Sales].map((resource) => resource?.Properties?.OutputNames);
    expect(entries).toEqual(oldIds.map((id) => `#from=Old/${id}`));
  });

  test('on a resource supersedes the call on its stack', () => {
    const { resources } = synth((shop) => {
      Things.of(shop).movedFrom({ stackName: 'Old' });
      Things.of(aThing(shop, 'Orders')).movedFrom({ stackName: 'Other' });
    });

    expect(resources.Orders?.Properties?.OutputNames).toBe('#from=Other/Orders');
  });

  test.each<Kind>(['marked.js', 'marked.py'])(
    'adds no dependency for %s, so that a retained old resource may use the new provider',
    (kind) => {
      const { errors, dependencies, resources } = synth((shop, app) => {
        aThing(new cdk.Stack(app, 'Old'), 'Orders', kind, { ...RETAIN, provider: getProvider(shop, kind) });
        Things.of(aThing(shop, 'Orders', kind)).movedFrom({ stackName: 'Old' });
      });

      expect([errors, dependencies, resources.Orders?.DeletionPolicy]).toEqual([[], [], 'Retain']);
    },
  );

  test('forms no cycle in a command that loads no handler, such as cdk destroy', () => {
    const declare = (shop: cdk.Stack, app: cdk.App): void => {
      aThing(new cdk.Stack(app, 'Old'), 'Orders', 'marked.js', { ...RETAIN, provider: getProvider(shop, 'marked.js') });
      Things.of(aThing(shop, 'Orders')).movedFrom({ stackName: 'Old' });
    };

    expect(synth(declare, { context: { 'aws:cdk:bundling-stacks': [] } }).errors).toEqual([]);
  });

  test.each<Kind>(['unmarked.js', 'unmarked.py', 'overwrites.js', 'imported'])(
    'retains a resource of %s, and deploys it after the retained old one',
    (kind) => {
      const { errors, dependencies, resources } = synth((shop, app) => {
        cdk.RemovalPolicies.of(shop).destroy();
        aThing(new cdk.Stack(app, 'Old'), 'Orders', kind, RETAIN);
        Things.of(aThing(shop, 'Orders', kind)).movedFrom({ stackName: 'Old' });
      });

      expect([errors, dependencies]).toEqual([[], ['Old']]);
      expect(resources.Orders).toMatchObject({
        ...RETAINED,
        Properties: { OutputNames: '#from=Old/Orders,#retained' },
      });
    },
  );

  test.each<[Kind, Record<string, unknown>, string[]]>([
    ['unmarked.js', { name: 'mine' }, ['Shop: wrongPredecessor']],
    ['marked.js', { name: 'mine' }, ['Shop: wrongPredecessor']],
    ['unmarked.py', { name: 'mine' }, ['Shop: wrongPredecessor']],
    ['marked.js', { name: 'orders', size: 2 }, []],
  ])('of %s, from a resource with %j, has the errors %j', (kind, properties, expected) => {
    const { errors } = synth((shop, app) => {
      aThing(new cdk.Stack(app, 'Old'), 'Orders', kind, { ...RETAIN, properties });
      Things.of(aThing(shop, 'Orders', kind)).movedFrom({ stackName: 'Old' });
    });

    expect(errors).toEqual(expected);
  });

  test('is an error if a condition can switch only the old resource off', () => {
    const { errors } = synth((shop, app) => {
      const old = findCfnResource(aThing(new cdk.Stack(app, 'Old'), 'Orders'));
      old.cfnOptions.condition = new cdk.CfnCondition(old.stack, 'Off', { expression: cdk.Fn.conditionEquals(1, 2) });
      Things.of(aThing(shop, 'Orders')).movedFrom({ stackName: 'Old' });
    });

    expect(errors).toEqual(['Shop: wrongPredecessor']);
  });

  test('lets nothing take a thing without a mark from a resource that is not retained, and warns', () => {
    const { errors, warnings, resources } = synth((shop, app) => {
      aThing(new cdk.Stack(app, 'Old'), 'Orders', 'unmarked.js');
      Things.of(aThing(shop, 'Orders', 'unmarked.js')).movedFrom({ stackName: 'Old' });
    });

    expect([errors, warnings]).toEqual([[], ['Shop: notMoved']]);
    expect(resources.Orders?.Properties?.OutputNames).toBe('#from=Old/Orders');
  });

  test.each<[string, (shop: cdk.Stack) => Construct]>([
    ['a handler that is not named', (shop) => aThing(shop, 'Orders', 'updates.js')],
    ['an imported provider', (shop) => aThing(shop, 'Orders', 'imported')],
    ['an AwsCall', aCall],
    ['a task that runs once', (shop) => aTask(shop, { runs: kit.Runs.ONCE })],
    ['a task with onDestroy', (shop) => aTask(shop, { onDestroy: kit.Job.lambdaFunction(aFunction(shop, 'Other')) })],
    ['a call with only onCreate', (shop) => aCall(shop, { onDelete: undefined })],
    ['a call that updates with another action', (shop) => aCall(shop, { onDelete: undefined, onUpdate: LOOKUP })],
    ['a create without delete', (shop) => aThing(shop, 'Orders', 'creates.py')],
    ['a create and an update without delete', (shop) => aThing(shop, 'Orders', 'keeps.py')],
    ['a nested stack below the scope', (shop) => (aThing(new cdk.NestedStack(shop, 'Data'), 'Orders'), shop)],
  ])('is an error for %s', (_, declare) => {
    expect(synth((shop) => Things.of(declare(shop)).movedFrom({ stackName: 'Old' })).errors).toEqual([
      'Shop: notMoved',
    ]);
  });

  test.each<[string, (shop: cdk.Stack) => unknown]>([
    ['a task', aTask],
    ['a task in a nested stack', (shop) => aTask(new cdk.NestedStack(shop, 'Data'))],
    ['a call with only onRead', (shop) => new kit.AwsCall(shop, 'Call', { onRead: LOOKUP, resources: ['*'] })],
    ['a lookup', (shop) => new kit.AwsCall(shop, 'Call', { onUpdate: LOOKUP, resources: ['*'] })],
    [
      'a call that repeats its onCreate',
      (shop) => new kit.AwsCall(shop, 'Call', { onCreate: LOOKUP, onUpdate: LOOKUP, resources: ['*'] }),
    ],
    ['an apply', (shop) => aThing(shop, 'Orders', 'applies.js')],
    ['an apply in Python', (shop) => aThing(shop, 'Orders', 'applies.py')],
  ])('has nothing to move for %s without a deletion, and retains nothing', (_, declare) => {
    const { errors, resources } = synth((shop, app) => {
      getProvider(new cdk.Stack(app, 'Old'), 'marked.js');
      declare(shop);
      Things.of(shop).movedFrom({ stackName: 'Old' });
    });

    const retained = Object.values(resources).filter((resource) => resource.DeletionPolicy === 'Retain');
    expect([errors, retained.filter(({ Properties }) => Properties?.ServiceToken)]).toEqual([[], []]);
  });

  test.each<Kind>(['marked.js', 'unmarked.js', 'marked.py', 'imported'])(
    'retains a resource of %s under any policy, also if the old one is not in the app',
    (kind) => {
      const { resources } = synth((shop) => {
        cdk.RemovalPolicies.of(shop).destroy();
        Things.of(aThing(shop, 'Orders', kind)).movedFrom({ stackName: 'Old' });
      });

      expect(resources.Orders).toMatchObject(RETAINED);
    },
  );

  test.each<[string, (app: cdk.App) => cdk.Stack, string]>([
    ['a stage', (app) => new cdk.Stack(new cdk.Stage(app, 'Prod'), 'Old'), 'Prod-Old'],
    ['a stackName prop', (app) => new cdk.Stack(app, 'Old', { stackName: 'legacy' }), 'legacy'],
  ])('declares the real name of a stack with %s', (_, createOld, name) => {
    let moved: Construct | undefined;
    const { errors } = synth((_shop, app) => {
      const old = createOld(app);
      aThing(old, 'Orders');
      moved = aThing(new cdk.Stack(old.node.scope, 'New'), 'Orders');
      Things.of(moved).movedFrom({ stackName: 'Old' });
    });

    expect(errors).toEqual([]);
    Template.fromStack(cdk.Stack.of(moved!)).hasResourceProperties('Custom::Thing', {
      OutputNames: `#from=${name}/Orders`,
    });
  });

  test.each<Kind>(['updates.js', 'replaces.js', 'reads.py'])("passes %s the retained old resource's ID", (kind) => {
    const { errors, dependencies, resources } = synth((shop, app) => {
      aThing(new cdk.Stack(app, 'Old'), 'Orders', kind, RETAIN);
      const things = Things.of(aThing(shop, 'Orders', kind, { outputs: { url: kit.OutputType.STRING } }));
      if (kind !== 'replaces.js') things.rerunOn([1]);
      things.movedFrom({ stackName: 'Old' });
    });

    expect([errors, dependencies, resources.Orders]).toMatchObject([[], ['Old'], RETAINED]);
    expect(JSON.stringify(resources.Orders?.Properties?.OutputNames)).toMatch(
      /"url,#from=Old\/Orders,#retained,#id=",\{.*OutputRefOrders.*\}(,",#rerun=\w+")?\]/,
    );
  });

  test('leaves the ID that adopt declares', () => {
    const { resources } = synth((shop, app) => {
      aThing(new cdk.Stack(app, 'Old'), 'Orders', 'updates.js', RETAIN);
      const things = Things.of(aThing(shop, 'Orders', 'updates.js'));
      things.movedFrom({ stackName: 'Old' });
      things.adopt({ id: '7' });
    });

    expect(resources.Orders?.Properties?.OutputNames).toBe('#from=Old/Orders,#retained,#id=7');
  });

  test.each(['Old', 'Shop'])('passes the ID if only %s is selected, as with --exclusively', (selected) => {
    const app = anApp({ context: { 'aws:cdk:bundling-stacks': [selected] } });
    const old = aThing(new cdk.Stack(app, 'Old'), 'Orders', 'updates.js', RETAIN);
    Things.of(aThing(new cdk.Stack(app, 'Shop'), 'Orders', 'updates.js')).movedFrom({ stackName: 'Old' });

    Template.fromStack(cdk.Stack.of(old)).hasOutput('*', { Value: { Ref: 'Orders' } });
  });

  test('passes an empty ID, which fails the Create, unless the old resource is retained', () => {
    const { errors, resources } = synth((shop, app) => {
      aThing(new cdk.Stack(app, 'Old'), 'Orders', 'updates.js');
      Things.of(aThing(shop, 'Orders', 'updates.js')).movedFrom({ stackName: 'Old' });
    });

    expect([errors, resources.Orders?.Properties?.OutputNames]).toEqual([['Shop: notMoved'], '#from=Old/Orders,#id=']);
  });

  test('is an error for an assigned ID without read, even if the old resource is retained', () => {
    const { errors } = synth((shop, app) => {
      aThing(new cdk.Stack(app, 'Old'), 'Orders', 'assigned.js', RETAIN);
      Things.of(aThing(shop, 'Orders', 'assigned.js')).movedFrom({ stackName: 'Old' });
    });

    expect(errors).toEqual(['Shop: notMoved']);
  });

  test('sends an AwsCall no declaration', () => {
    const { errors, resources } = synth((shop, app) => {
      aCall(new cdk.Stack(app, 'Old'), RETAIN);
      Things.of(aCall(shop)).movedFrom({ stackName: 'Old' });
    });

    expect(errors).toEqual([]);
    expect(JSON.stringify(resources)).not.toMatch(/#from|#retained/);
  });

  test.each<[string, string]>([
    ['its name', 'Prod-Old'],
    ['its ID', 'Old'],
  ])('is an error of the old stack, given by %s, if that lacks the old resource', (_, stackName) => {
    const { errors } = synth((_shop, app) => {
      const stage = new cdk.Stage(app, 'Prod');
      getProvider(new cdk.Stack(stage, 'Old'), 'marked.js');
      Things.of(aThing(new cdk.Stack(stage, 'New'), 'Orders')).movedFrom({ stackName });
    });

    expect(errors).toEqual(['Prod-Old: notMoved']);
  });

  test.each<[string, (name: string) => [string, cdk.Environment], string[]]>([
    ["production's stack", () => ['ProdOld', {}], ['Dev: wrongPredecessor']],
    ['its own stack', (name) => [`${name}Old`, {}], []],
    ['a stack of its own account', (name) => ['Old', { account: (name === 'Dev' ? '1' : '2').repeat(12) }], []],
  ])('in a second environment that names %s is an error only if both name one resource', (_, locate, expected) => {
    const { errors } = synth((_shop, app) => {
      for (const name of ['Prod', 'Dev']) {
        const [stackName, env] = locate(name);
        Things.of(aThing(new cdk.Stack(app, name, { env }), 'Orders')).movedFrom({ stackName });
      }
    });

    expect(errors).toEqual(expected);
  });

  test('finds an old resource that keeps an earlier logical ID, in a later stack', () => {
    const { errors } = synth((shop, app) => {
      Things.of(aThing(shop, 'Orders')).movedFrom({ stackName: 'Old', path: 'First' });
      Things.of(aThing(new cdk.Stack(app, 'Old'), 'Second')).keepLogicalIds('First');
    });

    expect(errors).toEqual([]);
  });

  test('takes the name of a nested stack as a token', () => {
    const { errors, resources } = synth((shop) => {
      const { stackName } = getProvider(new cdk.NestedStack(shop, 'Data'), 'marked.js').node.scope as cdk.Stack;
      Things.of(aThing(shop, 'Orders')).movedFrom({ stackName });
    });

    expect([errors, JSON.stringify(resources.Orders)]).toEqual([[], expect.stringMatching(/#from=.*DataNestedStack/)]);
  });

  test.each<[string, unknown, string]>([
    ['no other place', {}, 'names this very resource'],
    ['a path and a logical ID', { path: 'A', logicalId: 'B' }, 'either path or logicalId'],
    ['a misspelled option', { stack: 'Old' }, 'either path or logicalId'],
    ['a string', 'Old', 'takes an object'],
    ["a stack's path", { stackName: 'Prod/Old' }, 'stackName must be'],
    ['a path as the logical ID', { logicalId: 'Users/Bob' }, 'logicalId must be'],
  ])('with %s is rejected', (_, options, words) => {
    expect(() => synth((shop) => Things.of(aThing(shop, 'Orders')).movedFrom(options as never))).toThrow(words);
  });

  test('is rejected for a scope without a custom resource, and a logical ID for two', () => {
    const two = (shop: cdk.Stack) => (aThing(shop, 'Orders'), aThing(shop, 'Sales'), shop);

    expect(() => synth((shop) => Things.of(new cdk.aws_sqs.Queue(shop, 'Queue')).movedFrom())).toThrow('finds 0');
    expect(() => synth((shop) => Things.of(two(shop)).movedFrom({ logicalId: 'Old' }))).toThrow('finds 2');
  });
});

describe('adopt', () => {
  test.each<Kind>(['marked.js', 'unmarked.js', 'marked.py'])('retains a resource of %s under any policy', (kind) => {
    const { errors, resources } = synth((shop) => {
      cdk.RemovalPolicies.of(shop).destroy();
      Things.of(aThing(shop, 'Orders', kind)).adopt();
    });

    expect(errors).toEqual([]);
    expect(resources.Orders).toMatchObject({ ...RETAINED, Properties: { OutputNames: '#adopt' } });
  });

  test.each<[Kind, kit.AdoptOptions, string]>([
    ['updates.js', { id: 'eu,7' }, '#id=eu,7'],
    ['reads.py', { id: '7' }, '#id=7'],
    ['unmarked.js', { handMade: true }, '#adopt,#retained'],
    ['unmarked.py', { handMade: true }, '#adopt,#retained'],
    ['unmarked.js', { handMade: false }, '#adopt'],
  ])('on %s with %j declares %s, and retains the resource', (kind, options, OutputNames) => {
    const { errors, resources } = synth((shop) => Things.of(aThing(shop, 'Orders', kind)).adopt(options));

    expect([errors, resources.Orders]).toMatchObject([[], { ...RETAINED, Properties: { OutputNames } }]);
  });

  test.each([
    ['7', ['Shop: sameThing']],
    ['8', []],
  ])('of the ID 7 and the ID %s has the errors %j', (id, expected) => {
    const { errors } = synth((shop, app) => {
      Things.of(aThing(shop, 'First', 'updates.js')).adopt({ id: '7' });
      Things.of(aThing(shop, 'Second', 'updates.js')).adopt({ id });
      Things.of(aThing(new cdk.Stack(app, 'Test'), 'First', 'updates.js')).adopt({ id: '7' });
    });

    expect(errors).toEqual(expected);
  });

  test('takes an ID that is a token', () => {
    const { errors, resources } = synth((shop) =>
      Things.of(aThing(shop, 'Orders', 'updates.js')).adopt({ id: new cdk.CfnParameter(shop, 'Id').valueAsString }),
    );

    expect([errors, resources.Orders?.Properties?.OutputNames]).toEqual([
      [],
      { 'Fn::Join': ['', ['#id=', { Ref: 'Id' }]] },
    ]);
  });

  test.each<[Kind, kit.AdoptOptions]>([
    ['updates.js', {}],
    ['applies.py', {}],
    ['imported', {}],
    ['relayed', {}],
    ['relayed', { id: '7' }],
    ['marked.js', { id: '7' }],
    ['marked.py', { id: '7' }],
    ['assigned.js', { id: '7' }],
    ['keeps.py', { id: '7' }],
    ['marked.js', { handMade: true }],
    ['updates.js', { handMade: true }],
  ])('is an error for %s with %j', (kind, options) => {
    const { errors } = synth((shop) => Things.of(aThing(shop, 'Orders', kind)).adopt(options));

    expect(errors).toEqual(['Shop: unfitHandler']);
  });

  test.each<[unknown, string]>([
    ['7', 'adopt takes an object'],
    [7, 'adopt takes an object'],
    [{ ID: '7' }, 'adopt takes an object'],
    [{ id: '7', handMade: true }, 'either id, or'],
    [{ handMade: 'true' }, 'true or false'],
    [{ id: 7 }, 'must be a string'],
    [{ id: '' }, 'not empty'],
    [{ id: '7~~a' }, 'has no "~~"'],
  ])('rejects %j', (options, words) => {
    expect(() => synth((shop) => Things.of(aThing(shop, 'Orders', 'updates.js')).adopt(options as never))).toThrow(
      words,
    );
  });

  test('is rejected for an AwsCall, and for several resources', () => {
    const two = (shop: cdk.Stack) => (aThing(shop, 'Orders'), aThing(shop, 'Sales'), shop);

    expect(() => synth((shop) => Things.of(aCall(shop)).adopt())).toThrow('finds 0');
    expect(() => synth((shop) => Things.of(two(shop)).adopt())).toThrow('finds 2. Call it on each of them.');
  });
});

describe('rerunOn', () => {
  const rerun = (getValues: (shop: cdk.Stack) => unknown, kind?: Kind) =>
    synth((shop) => Things.of(aThing(shop, 'Orders', kind)).rerunOn(getValues(shop) as never));
  const send = (...values: unknown[]): unknown => rerun(() => values).resources.Orders?.Properties?.OutputNames;

  test('sends another string for each list of values, which does not show them', () => {
    const sent = [send('hunter2'), send('hunter3'), send(1), send('1'), send('a', 'b'), send('a,b')];

    expect(new Set(sent).size).toBe(sent.length);
    expect([sent[0], sent.join()]).toEqual([send('hunter2'), expect.not.stringContaining('hunter')]);
  });

  test('passes a token on, and its value comes last, where it declares nothing', () => {
    const { resources } = synth((shop) => {
      const things = Things.of(aThing(shop, 'Orders', 'marked.js', { outputs: { login: kit.OutputType.STRING } }));
      things.rerunOn([cdk.Lazy.string({ produce: () => ',#adopt,' })]);
      things.movedFrom({ stackName: 'Old' });
    });
    const sent = resources.Orders?.Properties?.OutputNames;

    expect(sent).toBe('login,#from=Old/Orders,#rerun=[",#adopt,"]');
    expect(parseOutputNames(sent)).toEqual({ outputs: ['login'], declared: ['#from=Old/Orders'] });
  });

  test.each<[string, (list: string[]) => unknown]>([
    ['as the list', (list) => list],
    ['in the list', (list) => [1, list]],
  ])('takes a list token %s, and needs no further function for it', (_, wrap) => {
    const { resources } = rerun((shop) =>
      wrap(new cdk.CfnParameter(shop, 'Ids', { type: 'List<Number>' }).valueAsList),
    );

    expect(JSON.stringify(resources.Orders)).toContain('{"Ref":"Ids"}');
    expect(Object.keys(resources)).toEqual(Object.keys(rerun(() => [1]).resources));
  });

  test.each<[Kind, string[]]>([
    ['marked.js', []],
    ['applies.js', []],
    ['updates.js', []],
    ['marked.py', []],
    ['applies.py', []],
    ['relayed', []],
    ['replaces.js', ['Shop: unfitHandler']],
    ['creates.py', ['Shop: unfitHandler']],
    ['imported', ['Shop: unfitHandler']],
  ])('on %s has the errors %j', (kind, errors) => {
    expect(rerun(() => [1], kind).errors).toEqual(errors);
  });

  const aPassword = (shop: cdk.Stack) => new cdk.CfnParameter(shop, 'Password', { noEcho: true });
  const SECRET = cdk.SecretValue.secretsManager('db');

  test.each<[string, (shop: cdk.Stack) => unknown]>([
    ['a SecretValue', () => SECRET],
    ['a dynamic reference', () => `v${SECRET.unsafeUnwrap()}`],
    ['a lazy one', () => cdk.Lazy.string({ produce: () => SECRET.unsafeUnwrap() })],
    ['a NoEcho parameter', (shop) => aPassword(shop).valueAsString],
    ['its logical ID', (shop) => (aPassword(shop), cdk.Fn.sub('${Password}'))],
    ['an attribute', (shop) => new cdk.aws_iam.CfnAccessKey(shop, 'Key', { userName: 'bob' }).attrSecretAccessKey],
  ])('rejects a secret as %s', (_, getSecret) => {
    expect(() => rerun((shop) => [{ nested: getSecret(shop) }])).toThrow('rerunOn must not refer to a secret');
  });

  test("rejects the parent's NoEcho parameter in a nested stack", () => {
    const declare = (shop: cdk.Stack) =>
      Things.of(aThing(new cdk.NestedStack(shop, 'Data'), 'Orders')).rerunOn([aPassword(shop).valueAsString]);

    expect(() => synth(declare)).toThrow('rerunOn must not refer to a secret');
  });

  test("is an error for another stack's value, which would not change the template", () => {
    const { errors } = rerun(({ node }) => [new cdk.aws_sqs.Queue(new cdk.Stack(node.root, 'Other'), 'Q').queueUrl]);

    expect(errors).toEqual(['Shop: rerunOnOtherStack']);
  });

  test.each<[unknown, string]>([
    ['v2', 'rerunOn must be a list'],
    [[new Date(0)], 'rerunOn[0]'],
  ])('rejects %j', (values, words) => {
    expect(() => rerun(() => values)).toThrow(words);
  });

  test('on a stack reaches each later resource that updates in place, and warns of the others', () => {
    const kinds: Kind[] = ['marked.js', 'applies.py', 'replaces.js', 'relayed', 'imported'];
    const { errors, warnings, resources } = synth((shop) => {
      Things.of(shop).rerunOn([2]);
      kinds.forEach((kind, index) => aThing(shop, `Thing${index}`, kind));
      aCall(shop);
    });

    const reached = Object.keys(resources).filter((id) => JSON.stringify(resources[id]).includes('#rerun='));
    expect([errors, reached, warnings]).toEqual([[], ['Thing0', 'Thing1'], Array(4).fill('Shop: notRerun')]);
  });

  test('on a parent is an error if it reaches nothing, and never reaches a relayed function', () => {
    const { errors, resources } = synth((shop) => (aThing(shop, 'Key', 'relayed'), Things.of(shop).rerunOn([2])));

    expect([errors, resources.Key?.Properties?.OutputNames]).toEqual([['Shop: notRerun'], undefined]);
  });

  test("on a parent is an error for another stack's value", () => {
    const { errors } = synth((shop, app) => {
      aThing(shop, 'Orders');
      Things.of(shop).rerunOn([new cdk.aws_sqs.Queue(new cdk.Stack(app, 'Other'), 'Q').queueUrl]);
    });

    expect(errors).toEqual(['Shop: rerunOnOtherStack']);
  });

  test('is rejected outside a stack', () => {
    expect(() => synth((_shop, app) => Things.of(app).rerunOn([1]))).toThrow('Call it on each stack.');
  });

  test('points an AwsCall to its own prop', () => {
    expect(() => synth((shop) => Things.of(aCall(shop)).rerunOn([1]))).toThrow('have their own rerunOn');
  });
});

describe('RETAIN_ON_UPDATE_OR_DELETE', () => {
  const POLICY = { removalPolicy: cdk.RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE };

  test.each<[string, (shop: cdk.Stack) => unknown]>([
    ['in TypeScript', (shop) => aThing(shop, 'Orders', 'marked.js', POLICY)],
    ['in Python', (shop) => aThing(shop, 'Orders', 'marked.py', POLICY)],
    ['beside a handler without marks', (shop) => aThing(shop, 'Orders', 'both.py', POLICY)],
    ['by an aspect', (shop) => (aThing(shop, 'Orders'), cdk.RemovalPolicies.of(shop).retainOnUpdateOrDelete())],
  ])('is an error for a named handler with marks, %s', (_, declare) => {
    expect(synth(declare).errors).toEqual(['Shop: rollbackDeletesRetained']);
  });

  test.each<[string, (shop: cdk.Stack) => unknown]>([
    ['without marks', (shop) => aThing(shop, 'Orders', 'unmarked.js', POLICY)],
    ['without marks, in a call of several lines', (shop) => aThing(shop, 'Orders', 'long.py', POLICY)],
    ['in a nested stack', (shop) => aThing(new cdk.NestedStack(shop, 'Data'), 'Orders', 'marked.js', POLICY)],
    ['with adopt', (shop) => Things.of(aThing(shop, 'Orders', 'marked.js', POLICY)).adopt()],
    [
      'for an object in S3',
      (shop) => {
        const source = kit.ObjectSource.string('a');
        new kit.BucketObject(shop, 'Object', { bucket: new cdk.aws_s3.Bucket(shop, 'B'), key: 'a', source, ...POLICY });
      },
    ],
  ])('is allowed %s', (_, declare) => {
    expect(synth(declare).errors).toEqual([]);
  });
});
