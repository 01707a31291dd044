/**
 * Follows "Retain what holds data" in docs/operate/lost-things.md, with the page's own code. Python's recipe is in
 * test/package/consumers/python/tests/test_retention.py.
 */
import { CfnOutput, RemovalPolicies, RemovalPolicy, NestedStack, Stack } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import {
  aDatabaseProvider,
  aDatabaseService,
  addRetainedOrders,
  AUTHORS_MODULE,
  Database,
  PlainDatabase,
} from './retention-support';
import { LocalCloudFormation, succeeded, type LocalCloudFormationOptions } from '../../../local';
import { AwsCall } from '../../../src';
import { anApp, aProvider, aStack, removeTemporaryFolders } from '../../src/support';
import { compile } from '../../support/compiler';
import { SimulatedAws } from '../../support/fakes/simulated-aws';

const ROWS = 'three orders';
const ROLLED_BACK = { forceRollback: true };

const opened: { close(): Promise<void> }[] = [];
afterEach(async () => Promise.all(opened.splice(0).map(async (one) => one.close())));
afterAll(removeTemporaryFolders);

type Define = (stack: Stack) => unknown;

function synthesize(define: Define) {
  const app = anApp();
  define(new Stack(app, 'Shop'));
  return app.synth();
}

function aCloudFormation(define: Define, options: LocalCloudFormationOptions): LocalCloudFormation {
  const cloudFormation = new LocalCloudFormation(synthesize(define), options);
  opened.push(cloudFormation);
  return cloudFormation;
}

/** Deploys a stack, and fills its database with `ROWS`. */
async function aFilledStack(define: Define, options: LocalCloudFormationOptions = {}) {
  const service = aDatabaseService();
  // It injects no fault, and sees the response to each request.
  const responseFault = jest.fn();
  const cloudFormation = aCloudFormation(define, {
    lambda: { environment: service.environment },
    responseFault,
    ...options,
  });
  succeeded(await cloudFormation.deploy());
  service.fill(ROWS);
  return { cloudFormation, listRows: service.listRows, onResponse: responseFault };
}

function listPolicies(stack: Stack): string[] {
  return Object.values(Template.fromStack(stack).findResources('Custom::Database')).flatMap((resource) => [
    resource.DeletionPolicy,
    resource.UpdateReplacePolicy,
  ]);
}

describe("an author's default", () => {
  test.each([
    ['retains the thing', {}, 'Retain'],
    ['also applies to an explicit undefined', { removalPolicy: undefined }, 'Retain'],
    ["yields to a user's DESTROY", { removalPolicy: RemovalPolicy.DESTROY }, 'Delete'],
  ])('%s', (_name, props, policy) => {
    const stack = aStack();

    new Database(stack, 'Orders', { provider: aProvider(stack), name: 'orders', ...props });

    expect(listPolicies(stack)).toEqual([policy, policy]);
  });

  test('type-checks strictly, and keeps the types of props and outputs', () => {
    const source = `${AUTHORS_MODULE}
      declare const stack: Construct;
      declare const provider: import('cdk-custom-resource-kit').ResourceProvider;
      export const { host, port } = new Database(stack, 'Orders', { provider, name: 'orders' });
      // @ts-expect-error
      new Database(stack, 'Mistyped', { provider, name: 5 });
      // @ts-expect-error
      new Database(stack, 'Misspelled', { provider, nmae: 'orders' });`;

    const { recipe } = compile({ recipe: source.replaceAll("'cdk-custom-resource-kit", "'../../../src") });

    expect(recipe?.errors).toEqual([]);
    expect(recipe?.declarations).toContain('host: string, port: number');
  });
});

describe('with RETAIN', () => {
  const named =
    (name: string | undefined, id = 'Orders'): Define =>
    (stack) => {
      const { host } = new Database(stack, id, { provider: aDatabaseProvider(stack), name });
      new CfnOutput(stack, 'Host', { value: host });
    };

  test("a user's switch to it sends the handler no request, and the thing then outlives its stack", async () => {
    const { cloudFormation, listRows, onResponse } = await aFilledStack(
      (stack) => new PlainDatabase(stack, 'Orders', { provider: aDatabaseProvider(stack), name: 'orders' }),
    );
    expect(onResponse).toHaveBeenCalled();
    onResponse.mockClear();

    succeeded(await cloudFormation.deploy('Shop', { assembly: synthesize(addRetainedOrders) }));
    succeeded(await cloudFormation.destroy());

    // Only the guard against renames gets an Update, because it lists the policy.
    expect(onResponse.mock.calls.filter(([{ body }]) => !body.includes('RenameGuard'))).toEqual([]);
    expect(listRows()).toEqual({ orders: ROWS });
  });

  test('a changed name loses nothing in its rollback, in its retry, or when it is changed back', async () => {
    const { cloudFormation, listRows } = await aFilledStack(named('orders'));
    const deploy = async (name: string, options = {}) => {
      const assembly = synthesize(named(name));
      const { status, outputs } = await cloudFormation.deploy('Shop', { assembly, ...options });
      return [status, outputs.Host, listRows()];
    };
    const both = { orders: ROWS, sales: '' };

    expect(await deploy('sales', ROLLED_BACK)).toEqual(['UPDATE_ROLLBACK_COMPLETE', 'orders', both]);
    expect(await deploy('sales')).toEqual(['UPDATE_COMPLETE', 'sales', both]);
    expect(await deploy('orders')).toEqual(['UPDATE_COMPLETE', 'orders', both]);
  });

  test.each([
    ['at once', false],
    ['after a creation that was rolled back', true],
  ])('a re-created stack adopts its thing with its data %s', async (_name, rollsBack) => {
    const { cloudFormation, listRows } = await aFilledStack(named('orders'));
    succeeded(await cloudFormation.destroy());

    if (rollsBack) expect((await cloudFormation.deploy('Shop', ROLLED_BACK)).status).toBe('ROLLBACK_COMPLETE');
    const { outputs } = succeeded(await cloudFormation.deploy());

    expect([outputs.Host, listRows()]).toEqual(['orders', { orders: ROWS }]);
  });

  describe.each(['create-first', 'delete-first'] as const)('a retry without rollback, %s,', (retriedCreate) => {
    const failing =
      (id?: string): Define =>
      (stack) => {
        const provider = aDatabaseProvider(stack);
        const orders = new Database(stack, 'Orders', { provider, name: 'orders', fails: id === 'Orders' });
        const sales = new Database(stack, 'Sales', { provider, name: 'sales', fails: id === 'Sales' });
        sales.node.addDependency(orders);
        new CfnOutput(stack, 'Host', { value: orders.host });
      };

    test.each([
      ['Orders', 'CREATE_FAILED'],
      ['Orders', 'UPDATE_FAILED'],
      ['Sales', 'CREATE_FAILED'],
      ['Sales', 'UPDATE_FAILED'],
    ])('keeps the thing that Orders adopted before %s left the stack in %s', async (id, status) => {
      const { cloudFormation, listRows } = await aFilledStack(named('orders'), { retriedCreate });
      const deploy = async (define: Define) =>
        cloudFormation.deploy('Shop', { assembly: synthesize(define), rollback: false });
      succeeded(await cloudFormation.destroy());
      if (status === 'UPDATE_FAILED') succeeded(await deploy(aDatabaseProvider));
      expect(await deploy(failing(id))).toMatchObject({ status, reason: expect.stringContaining('The setup failed.') });

      const { outputs } = succeeded(await deploy(failing()));
      succeeded(await cloudFormation.destroy());

      expect([outputs.Host, listRows()]).toEqual(['orders', { orders: ROWS, sales: '' }]);
    });
  });

  const TAKEN = { status: 'UPDATE_ROLLBACK_COMPLETE', reason: expect.stringContaining('belongs to another owner') };

  test.each([
    ['fails on the taken name', 'orders', TAKEN, [ROWS]],
    ['gets an empty thing, if that is named by its default ID', undefined, { status: 'UPDATE_COMPLETE' }, ['', ROWS]],
  ])('a renamed construct %s, and the data outlives the stack', async (_name, name, result, rows) => {
    const { cloudFormation, listRows } = await aFilledStack(named(name));

    const renamed = await cloudFormation.deploy('Shop', { assembly: synthesize(named(name, 'Sales')) });
    succeeded(await cloudFormation.destroy());

    expect(renamed).toMatchObject(result);
    expect(Object.values(listRows()).sort()).toEqual(rows);
  });

  test('a re-created nested stack fails on the taken name, and loses nothing', async () => {
    const { cloudFormation, listRows } = await aFilledStack((stack) => named('orders')(new NestedStack(stack, 'Data')));
    succeeded(await cloudFormation.destroy());

    expect((await cloudFormation.deploy()).status).toBe('ROLLBACK_COMPLETE');

    expect(cloudFormation.events.map(({ reason }) => reason)).toContainEqual(
      expect.stringContaining('The database orders belongs to another owner.'),
    );
    expect(listRows()).toEqual({ orders: ROWS });
  });

  test('a re-created stack gets an empty thing, if that is named by its default ID', async () => {
    const { cloudFormation, listRows } = await aFilledStack(named(undefined));
    const before = listRows();
    succeeded(await cloudFormation.destroy());

    const { outputs } = succeeded(await cloudFormation.deploy());

    expect(Object.values(listRows()).sort()).toEqual(['', ROWS]);
    expect(listRows()).toEqual({ ...before, [String(outputs.Host)]: '' });
  });

  test("RemovalPolicies.of(app).destroy() overrides the author's default, and deletes the thing", async () => {
    const { cloudFormation, listRows } = await aFilledStack((stack) => {
      named('orders')(stack);
      RemovalPolicies.of(stack.node.root).destroy();
    });

    succeeded(await cloudFormation.destroy());

    expect(listRows()).toEqual({});
  });

  test("the retry of an AwsCall's rolled-back creation succeeds once its leftover is deleted", async () => {
    const secrets = new Set<string>();
    const aws = await SimulatedAws.start();
    opened.push(aws);
    aws.respond = ({ action, parameters: { Name, SecretId } }) => {
      if (action === 'DeleteSecret') secrets.delete(SecretId);
      else if (secrets.has(Name)) return { error: 'ResourceExistsException', message: 'It already exists.' };
      else secrets.add(Name);
      return {};
    };
    const addCall: Define = (stack) =>
      new AwsCall(stack, 'Secret', {
        identity: ['orders'],
        onCreate: { service: 'SecretsManager', action: 'createSecret', parameters: { Name: 'orders' } },
        onDelete: { service: 'SecretsManager', action: 'deleteSecret', parameters: { SecretId: 'orders' } },
        resources: ['*'],
        removalPolicy: RemovalPolicy.RETAIN,
      });
    const cloudFormation = aCloudFormation(addCall, { lambda: { environment: { AWS_ENDPOINT_URL: aws.endpoint } } });
    expect((await cloudFormation.deploy('Shop', ROLLED_BACK)).status).toBe('ROLLBACK_COMPLETE');
    expect((await cloudFormation.deploy()).reason).toContain('already exists');

    expect(secrets.delete('orders')).toBe(true);
    succeeded(await cloudFormation.deploy());

    expect([...secrets]).toEqual(['orders']);
  });
});
