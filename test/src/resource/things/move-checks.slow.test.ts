/** The moves that the templates show to be harmful, and their sound neighbours. */
import { type App, aws_secretsmanager, aws_ssm, NestedStack, RemovalPolicy, Stack } from 'aws-cdk-lib';
import { Construct } from 'constructs';
import { aThing, type Kind, synth } from './support';
import { AwsCall, OutputType, Things } from '../../../../src';
import { removeTemporaryFolders } from '../../support';

afterAll(removeTemporaryFolders);

type Declare = (shop: Stack, app: App) => unknown;

const FROM_OLD = { stackName: 'Old' };

const aSecret = (scope: Construct): string => new aws_secretsmanager.Secret(scope, 'Password').secretArn;
const aUser = (scope: Construct, password: string, kind?: Kind) =>
  aThing(scope, 'Bob', kind, { properties: { name: 'bob', password }, outputs: { login: OutputType.STRING } });

function aRow(scope: Construct, Value: string): AwsCall {
  return new AwsCall(scope, 'Row', {
    identity: ['a'],
    overwrite: true,
    onUpdate: { service: 'SSM', action: 'putParameter', parameters: { Name: 'a', Value, Overwrite: true } },
    onDelete: { service: 'SSM', action: 'deleteParameter', parameters: { Name: 'a' } },
    resources: ['*'],
    removalPolicy: RemovalPolicy.RETAIN,
  });
}

describe('valueNotMoved', () => {
  test.each(
    Object.entries<Declare>({
      'a renamed stack': (shop) => (aUser(shop, aSecret(shop)), Things.of(shop).movedFrom(FROM_OLD)),
      'a renamed stack with an apply': (shop) =>
        Things.of(aUser(shop, aSecret(shop), 'applies.js')).movedFrom(FROM_OLD),
      'a split with a second secret': (shop, app) => {
        const old = new Stack(app, 'Old');
        aUser(old, aSecret(old));
        Things.of(aUser(shop, aSecret(shop))).movedFrom(FROM_OLD);
      },
      'a secret in a nested stack of the new stack': (shop) =>
        Things.of(aUser(shop, aSecret(new NestedStack(shop, 'Secrets')))).movedFrom(FROM_OLD),
      'a split of a call': (shop, app) => {
        const old = new Stack(app, 'Old');
        aRow(old, aSecret(old));
        Things.of(aRow(shop, aSecret(shop))).movedFrom(FROM_OLD);
      },
      'a renamed parent of the secret': (shop) => {
        const parent = new Construct(shop, 'Users');
        aUser(parent, aSecret(parent));
        Things.of(parent).movedFrom({ path: 'People' });
      },
      'a move into a nested stack, along with the secret': (shop) => {
        const nested = new NestedStack(shop, 'Data');
        Things.of(aUser(nested, aSecret(nested))).movedFrom();
      },
      "a nested stack of a renamed stack, with its parent's secret": (shop) =>
        Things.of(aUser(new NestedStack(shop, 'Data'), aSecret(shop))).movedFrom({ stackName: 'Old-Data-1' }),
    }),
  )('is reported for %s', (_, declare) => {
    expect(synth(declare).errors).toEqual(['Shop: valueNotMoved']);
  });

  test.each(
    Object.entries<Declare>({
      "a split that passes the old stack's secret": (shop, app) => {
        const old = new Stack(app, 'Old');
        const password = aSecret(old);
        aUser(old, password);
        Things.of(aUser(shop, password)).movedFrom(FROM_OLD);
      },
      "a move into the secret's stack": (shop, app) => {
        const password = aSecret(shop);
        aUser(new Stack(app, 'Old'), password);
        Things.of(aUser(shop, password)).movedFrom(FROM_OLD);
      },
      'a secret of a third stack': (shop, app) =>
        Things.of(aUser(shop, aSecret(new Stack(app, 'Secrets')))).movedFrom(FROM_OLD),
      'a new path beside the secret': (shop) => Things.of(aUser(shop, aSecret(shop))).movedFrom({ path: 'Robert' }),
      'a secret that keeps its logical ID': (shop) => {
        const parent = new Construct(shop, 'Users');
        aUser(parent, aSecret(parent));
        Things.of(parent.node.findChild('Password')).keepLogicalIds('People/Password');
        Things.of(parent).movedFrom({ path: 'People' });
      },
      'a move into a nested stack': (shop) =>
        Things.of(aUser(new NestedStack(shop, 'Data'), aSecret(shop))).movedFrom(),
      "a move out of a nested stack, to its parent's secret": (shop) => {
        const nested = new NestedStack(shop, 'Data');
        aSecret(nested);
        Things.of(aUser(shop, aSecret(shop))).movedFrom({ stackName: nested.stackName });
      },
      'the output of a resource that moves, too': (shop) => {
        aUser(new Construct(shop, 'Second'), aUser(shop, 'first').getAttString('login'));
        Things.of(shop).movedFrom(FROM_OLD);
      },
    }),
  )('is not reported for %s', (_, declare) => {
    expect(synth(declare).errors).toEqual([]);
  });
});

describe('a nested stack that uses the moved resource', () => {
  const use = (nested: Stack, scope: Construct, stackName = nested.stackName): void => {
    const user = aUser(scope, 'a');
    new aws_ssm.StringParameter(nested, 'Login', { stringValue: user.getAttString('login') });
    Things.of(user).movedFrom({ stackName, path: 'Robert' });
  };

  test.each<[string, (nested: Stack, shop: Stack) => void, string[]]>([
    ['its parent', (nested, shop) => use(nested, shop), ['Shop: notMoved']],
    ['its sibling', (nested, shop) => use(nested, new NestedStack(shop, 'Users')), ['Shop: notMoved']],
    ['its parent, by the generated name', (nested, shop) => use(nested, shop, 'Shop-DataNestedStack-1'), []],
    ['itself', (nested) => use(nested, nested), []],
  ])('and has given it to %s', (_, declare, errors) => {
    expect(synth((shop) => declare(new NestedStack(shop, 'Data'), shop)).errors).toEqual(errors);
  });
});
